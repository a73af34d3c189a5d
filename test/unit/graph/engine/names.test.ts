/** What names mean in a field whose classics are known only from references. */
import { beforeAll, describe, expect, it } from 'vitest';
import { type Engine, openEngine } from '../../../../graph/index.ts';
import { sayQuestion } from '../../../../graph/questions/say-question.ts';
import { storedPaper } from '../../../support/store-fixtures.ts';
import { temporaryStoreForAll } from '../../../support/temporary-store.ts';

const work = (id: string, title: string, author: string, year: number, more = {}) =>
  storedPaper(`x:${id}`, { title, year, authors: [{ name: author }], ...more });
const book = { status: 'stub', type: 'book', titleStatus: 'shortened' };
const untitled = { status: 'stub', titleStatus: 'missing' };
const series = (id: string, count: number, title: string) =>
  Array.from({ length: count }, (_, at) => work(`${id}${at}`, `${title} on plot${at}`, `Ann Writer${at}`, 2010 + at));

const papers = [
  work('commons', 'Governing Commons Ev', 'E. Ostrom', 1990, book),
  work('logic', 'Logic Collective Act', 'M. Olson', 1965, book),
  work('notice', 'Governing the Commons: a book review', 'Bo Critic', 1992),
  work('cage', 'DiMaggio 1983, Am Sociol Rev 48', 'P. DiMaggio', 1983, untitled),
  work('culture', 'DiMaggio 1997, Annu Rev Sociol 23', 'P. DiMaggio', 1997, untitled),
  work('titled', 'Collective efficacy', 'Cy Minor', 2015),
  work('begun', 'Sensemaking: an essay', 'Cy Minor', 2016),
  work('lonely', 'Nonlocal minimal surfaces', 'Cy Minor', 2001),
  work('a-twin', 'Notes from the orchard floor', 'Di Early', 2000),
  work('b-twin', 'Notes from the orchard floor', 'Ed Later', 2001),
  ...[
    ['pair', 'Chandler', 'Royle'],
    ['crowd', 'Royle', 'Chandler', 'Sun'],
  ].map(([id, ...names]) => work(id, `Counting a ${id}`, '', 2013, { authors: names.map((name) => ({ name })) })),
  work('prison', 'Discipline and punish', 'Michel Foucault', 1975),
  ...series('iso', 4, 'Isomorphism'),
  ...series('cog', 5, 'Cognition'),
  ...series('eff', 5, 'Collective efficacy'),
  ...series('sense', 5, 'Sensemaking'),
  ...series('fou', 4, 'Reading Foucault'),
  ...series('non', 2, 'Nonlocal minimal surfaces'),
];
const cites = { iso: ['cage', 'commons'], cog: ['culture', 'b-twin'], eff: ['logic', 'eff0'], fou: ['a-twin'] };

let engine: Engine;
beforeAll(async () => {
  const store = await temporaryStoreForAll();
  const citations = papers.flatMap(({ id }) =>
    (cites[id.slice(2, -1)] ?? [])
      .map((cited) => ({ citing: id, cited: `x:${cited}`, sources: ['test'] }))
      .filter(({ cited }) => cited !== id),
  );
  await store.apply({ papers, citations });
  engine = openEngine({ store });
});

const understand = (text: string) => engine.understand(text, { thisYear: 2020 });
const meant = ({ kind, papers: [id] }) => (kind === 'paper' ? id.slice(2) : kind);

describe('a name in a question', () => {
  it.each([
    ['what did Governing the Commons influence', 'commons'],
    ['what builds on the logic of collective action', 'logic'],
    ['what builds on Governing the Commons: The Evolution of Institutions for Collective Action', 'commons'],
    ["what did Ostrom's Governing the Commons lead to", 'commons'],
    ["what builds on Olson's book", 'logic'],
    ['what builds on DiMaggio and Powell 1983', 'cage'],
    ['what should I read before Chandler and Royle 2013', 'pair'],
    ['what builds on DiMaggio et al. (1997)', 'culture'],
    ["what came out of DiMaggio and Powell's isomorphism paper", 'cage'],
    ["what came out of DiMaggio's paper on cognition", 'culture'],
    ['what builds on collective efficacy', 'topic'],
    ['what is collective efficacy', 'topic'],
    ['what builds on the collective efficacy paper', 'titled'],
    ['where do I start with sensemaking', 'topic'],
    ['recent work on nonlocal minimal surfaces', 'topic'],
    ['papers on Foucault', 'topic'],
    ['study plan for Foucault', 'topic'],
    ['what did Foucault write', 'author'],
  ])('"%s" means %s, also when it is said back', async (text, expected) => {
    const understood = await understand(text);
    expect(meant(understood.question.of)).toBe(expected);
    expect((await understand(sayQuestion(understood.question))).question).toEqual(understood.question);
  });

  it('leaves the words of the question out of a topic', async () => {
    expect((await understand('who are the leading authors on isomorphism')).question.of.text).toBe('isomorphism');
  });

  it('gives namesakes as choices, the most cited first', async () => {
    const { choices } = await understand('what builds on Notes from the orchard floor');
    expect(choices.map(({ of }) => of.text)).toEqual(['Later 2001', 'Early 2000']);
  });

  it("only offers an author's works when nothing says which one is described", async () => {
    const understood = await understand("what builds on DiMaggio's gardening paper");
    expect(understood.is).toBe('not-understood');
  });
});

it.each([
  ['collective efficacy', ['topic', 'titled']],
  ['Governing the Commons', ['commons', 'notice']],
  ['nonlocal minimal surfaces (topic)', ['topic']],
  ['Foucault', ['topic', 'author']],
])('gives the name "%s" alone the meanings %s', async (name, expected) => {
  expect((await engine.subjects(name)).map(meant)).toEqual(expected);
});
