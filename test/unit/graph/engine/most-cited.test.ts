import { beforeAll, expect, it } from 'vitest';
import { exportSelection } from '../../../../graph/export/export-selection.ts';
import { ask, type Engine, openEngine } from '../../../../graph/index.ts';
import { storedPaper } from '../../../support/store-fixtures.ts';
import { temporaryStoreForAll } from '../../../support/temporary-store.ts';

const stub = (id: string, year: number | null, more = {}) =>
  storedPaper(`x:${id}`, { title: id, year, status: 'stub', ...more });
const record = (id: string, title: string, topic: string) =>
  storedPaper(`x:${id}`, { title, year: 2020, notes: { topics: [topic] } });
const references = {
  g1: ['graft', 'book', 'statistics'],
  g2: ['graft', 'book', 'undated'],
  g3: ['graft', 'g1'],
  s1: ['statistics', 'book'],
  s2: ['statistics'],
  s3: ['statistics'],
  s4: ['statistics'],
};

let engine: Engine;
beforeAll(async () => {
  const store = await temporaryStoreForAll();
  const authors = [{ name: 'Ann Lee' }];
  await store.apply({
    papers: [
      stub('graft', 1990, { authors }),
      stub('book', 1970, { type: 'book', authors }),
      stub('statistics', 2000),
      stub('undated', null),
      record('g1', 'Pears on quince', 'grafting'),
      record('g2', 'Apples on thorn', 'grafting'),
      record('g3', 'A survey of rootstocks', 'grafting'),
      ...['s1', 's2', 's3', 's4'].map((id) => record(id, `Loam ${id}`, 'soil')),
    ],
    citations: Object.entries(references).flatMap(([citing, all]) =>
      all.map((cited) => ({ citing: `x:${citing}`, cited: `x:${cited}`, sources: ['test'] })),
    ),
  });
  engine = openEngine({ store });
});

const inShort = ({ items }) => items.map(({ paper, citedBy }) => `${paper.id.slice(2)} ${citedBy}`).join(', ');

it.each([
  ['what are the most cited papers', 'statistics 5, book 3, graft 3, g1 1, undated 1'],
  ['the 2 most cited works on grafting', 'graft 3, book 2'],
  ['most cited papers on soil', 'statistics 4, book 1'],
  ['most cited papers from 1980 to 2010', 'statistics 5, graft 3'],
  ['is there a textbook on grafting', 'book 2'],
  ['any reviews of grafting?', 'g3 0'],
  ["Lee's most cited papers", 'book 3, graft 3'],
  ['most cited papers on soil by Lee', 'book 1'],
])('answers "%s" with %s', async (text, expected) => {
  expect(inShort((await ask(engine, text, { thisYear: 2026 })).answer)).toBe(expected);
});

it('lists only the papers of a topic that have the words which narrow it', async () => {
  const { question, answer } = await ask(engine, 'papers on grafting, only about quince', { thisYear: 2026 });
  expect(question).toMatchObject({ ask: 'paper', about: 'quince' });
  expect(answer.items.map(({ id }) => id)).toEqual(['x:g1']);
});

it('chooses by citations when it sorts by year', async () => {
  expect(inShort(await engine.mostCited({ limit: 3, sort: 'year' }))).toBe('book 3, graft 3, statistics 5');
});

it('counts a paper together with those that cite it', async () => {
  const answer = await engine.mostCited({ of: (await engine.subjects('x:g1'))[0], limit: 1 });
  expect([answer.counted, inShort(answer)]).toEqual([2, 'graft 2']);
});

it('exports a ranking as BibTeX', async () => {
  const selection = { question: 'the 2 most cited works on grafting', thisYear: 2026 };
  expect((await exportSelection(engine, selection, 'bibtex')).match(/^@\w+/gm)).toHaveLength(2);
});
