import { describe, expect, it, vi } from 'vitest';
import { answerNotes, namedTexts } from '../../../../cli/text/answer-text.ts';
import { answerOf, ask, openEngine } from '../../../../graph/index.ts';
import { pictureLabel, pictureTitle } from '../../../../graph/layout/picture-labels.ts';
import { citation, storedPaper } from '../../../support/store-fixtures.ts';
import { directions, themedField } from '../../../support/themed-field.ts';
import { storeWith } from './small-graph.ts';

const treeOf = async (field = themedField(), more = {}) =>
  openEngine({ store: await storeWith(field) }).stemma({ ids: ['x:root'], direction: 'descendants', ...more });

describe('the themes of a tree', () => {
  it('are its directions, each with a phrase, its years and its founding paper', async () => {
    const { themes } = await treeOf();
    for (const [key, phrase] of Object.entries(directions)) {
      const theme = themes.find(({ first }) => first === `x:${key}0`);
      expect(theme).toMatchObject({ size: 8, years: { from: 1995, to: 2002 } });
      expect(theme.name).toBe(phrase[0].toUpperCase() + phrase.slice(1));
      expect([...theme.papers].sort()).toEqual(Array.from({ length: 8 }, (_, at) => `x:${key}${at}`));
    }
  });

  it('rank last what descends only through a paper that merely uses the root', async () => {
    expect((await treeOf()).themes.at(-1).name).toBe('Camera traps');
    const { papers } = await treeOf(themedField(), { limit: 25 });
    expect(papers.filter(({ paper }) => paper.id.startsWith('x:cat'))).toEqual([]);
  });

  it('take a paper by its title from the group that it cites', async () => {
    const field = themedField();
    field.papers.push(storedPaper('x:moved', { title: 'Remarks on traffic congestion', year: 2005 }));
    field.citations.push(
      ...['root', 'flow0', 'flow3', 'flow5', 'flow7'].map((cited) => citation('x:moved', `x:${cited}`)),
    );
    const { themes } = await treeOf(field);
    expect(themes.find(({ papers }) => papers.includes('x:moved')).name).toBe('Traffic congestion');
  });

  it('are not named by a phrase whose papers lie in all directions', async () => {
    const field = themedField();
    const papers = field.papers.map((paper) =>
      /[a-z][25]$/.test(paper.id) ? { ...paper, title: `${paper.title}: risk factors` } : paper,
    );
    const sizes = ({ themes }) => themes.map(({ name, size }) => [name, size]);
    expect(sizes(await treeOf({ ...field, papers }))).toEqual(sizes(await treeOf()));
  });

  it('take a paper without the name only if it is close to their papers', async () => {
    const field = themedField();
    const cites = { 'x:near': ['root', 'flow0', 'flow3', 'flow5', 'flow7'], 'x:far': ['root', 'old'] };
    field.papers.push(storedPaper('x:old', { year: 1980 }), storedPaper('x:twin', { title: 'Soap', year: 2005 }));
    for (const [id, cited] of Object.entries({ ...cites, 'x:twin': cites['x:far'] })) {
      if (id !== 'x:twin') field.papers.push(storedPaper(id, { title: 'Remarks', year: 2005 }));
      field.citations.push(...cited.map((other) => citation(id, `x:${other}`)));
    }
    const { themes, papers } = await treeOf(field);
    const nameOf = (id) => themes.find((theme) => theme.papers.includes(id))?.name;
    expect(papers.map(({ paper }) => paper.id)).toContain('x:far');
    expect([nameOf('x:near'), nameOf('x:far')]).toEqual(['Gradient flows', undefined]);
  });

  it('are found once for a tree, whatever its limit', async () => {
    const engine = openEngine({ store: await storeWith(themedField()) });
    const reads = vi.spyOn(engine.store, 'papers');
    const ask = async (limit) => {
      reads.mockClear();
      const { themes } = await engine.stemma({ ids: ['x:root'], direction: 'descendants', limit });
      return { names: themes.map(({ name }) => name), reads: reads.mock.calls.length };
    };
    const [first, second] = [await ask(100), await ask(200)];
    expect(second.names).toEqual(first.names);
    expect(second.reads).toBeLessThan(first.reads);
  });

  it('keep a curated topic that most papers have beside their main one', async () => {
    const { papers, citations } = themedField();
    const topicsOf = (id) =>
      ({ flow: ['batches'], ampere: ['graphs', 'batches'], traffic: ['streams', 'batches'] })[
        /[a-z]+(?=\d)/.exec(id)?.[0]
      ];
    const labelled = papers.flatMap((paper) =>
      /cat|tiger/.test(paper.id) ? [] : { ...paper, notes: { level: 1, topics: topicsOf(paper.id) ?? [] } },
    );
    const { themes } = await treeOf({
      papers: labelled,
      citations: citations.filter(({ citing }) => !/cat|tiger/.test(citing)),
    });
    expect(themes.map(({ name }) => name).sort()).toEqual(['Batches', 'Graphs', 'Streams']);
  });

  it('are absent from a small tree', async () => {
    expect((await treeOf(themedField(), { to: 1997 })).themes).toEqual([]);
  });

  it('are named by the citing papers where cited works have no titles', async () => {
    const phrases = Object.values(directions);
    const works = phrases.flatMap((_, group) =>
      Array.from({ length: 6 }, (_, at) =>
        storedPaper(`x:w${group}${at}`, {
          title: `Lee${group}${at} A, 1980, ANN STAT`,
          status: 'stub',
          year: 1980,
        }),
      ),
    );
    const citers = phrases.flatMap((phrase, group) =>
      [0, 1, 2].map((at) => storedPaper(`x:c${group}${at}`, { title: `Notes on ${phrase}` })),
    );
    const citations = works.flatMap(({ id }) =>
      ['x:root', ...[0, 1, 2].map((at) => `x:c${id[3]}${at}`)].map((citing) => citation(citing, id)),
    );
    const papers = [storedPaper('x:root'), ...works, ...citers];
    const { themes } = await treeOf({ papers, citations }, { direction: 'ancestors' });
    expect(themes.map(({ name }) => name).sort()).toEqual([
      'Gradient flows',
      'Monge-Ampère equations',
      'Traffic congestion',
    ]);
  });

  it('raise the limit of a cut tree on request, unless its papers have short names', async () => {
    const limits = { limit: 20, themedLimit: 30 };
    expect(await treeOf(themedField(), limits)).toEqual(await treeOf(themedField(), { limit: 30 }));
    const field = themedField();
    const named = { ...field, papers: field.papers.map((paper) => ({ ...paper, shortNames: [paper.id] })) };
    expect((await treeOf(named, limits)).query.limit).toBe(20);
  });

  it('open the text of a tree without short names, and give way to the dense tree on request', async () => {
    const answer = await treeOf();
    const text = namedTexts.tree(answer, {});
    expect(text).toContain('Gradient flows: 8 papers, 1995–2002. Start with Adler 1995.\n└─ Adler 1995  Stability for');
    expect(text).toContain('   3 more');
    expect(answerNotes(answer, {})).toContain('--dense');
    expect(namedTexts.tree(answer, { all: true })).not.toContain(' more');
    expect(namedTexts.tree(answer, { layout: 'dense' })).not.toContain('Start with');
  });
});

it.each([
  [
    { label: 'Figalli 2011e', title: 'Optimal maps on manifolds of any kind' },
    'Figalli 2011',
    'Optimal maps on manifolds of any kind',
  ],
  [{ label: 'Spanner 2017', title: 'Spanner: Becoming a SQL system' }, 'Spanner 2017', 'Becoming a SQL system'],
  [{ label: 'Efford 2004b', title: 'Efford 2004, Oikos 106' }, 'Efford 2004', 'Oikos 106'],
  [{ shortName: 'Paxos', title: 'Paxos Made Live' }, 'Paxos', 'Paxos Made Live'],
  [{ title: 'Gradient Flows' }, 'Gradient Flows', ''],
])('labels %o in a picture as "%s", beside "%s"', (fields, label, title) => {
  const paper = { id: 'x', year: 2000, authors: [], ...fields };
  expect([pictureLabel(paper), pictureTitle(paper)]).toEqual([label, title]);
});

describe('narrowing by words', () => {
  const idsOf = ({ papers }) => papers.map(({ paper }) => paper.id).sort();
  const flows = Array.from({ length: 8 }, (_, at) => `x:flow${at}`);

  it('leaves the papers about them, in a tree and in a lineage, and counts no others', async () => {
    const engine = openEngine({ store: await storeWith(themedField()) });
    const query = { ids: ['x:root'], direction: 'descendants', about: 'Gradient flow' };
    const tree = await engine.stemma(query);
    expect(idsOf(tree)).toEqual(flows);
    expect(tree).toMatchObject({ truncated: null, inPassing: 0 });
    expect(idsOf(await engine.lineage(query))).toEqual(flows);
  });

  it('finds them in abstracts and keywords, in any form of the word', async () => {
    const field = themedField();
    const more = {
      'x:flow1': { abstract: 'We model migrating birds.' },
      'x:ampere3': { print: { more: { keywords: 'bird models' } } },
    };
    const papers = field.papers.map((paper) => ({ ...paper, ...more[paper.id] }));
    expect(idsOf(await treeOf({ ...field, papers }, { about: 'modelling birds' }))).toEqual(['x:ampere3', 'x:flow1']);
  });

  it('walks on through papers that do not fit', async () => {
    const { papers } = await treeOf(themedField(), { about: 'cats' });
    expect(papers).toHaveLength(15);
    expect(papers.find(({ paper }) => paper.id === 'x:cat0').parent).toBeNull();
  });

  it('takes the name of an author', async () => {
    expect(idsOf(await treeOf(themedField(), { about: 'Cruz' }))).toEqual(['x:ampere2', 'x:flow2', 'x:traffic2']);
  });

  it('says so when nothing is left', async () => {
    expect(answerNotes(await treeOf(themedField(), { about: 'cooking' }), {})).toContain('is about "cooking"');
  });

  it('answers a question for the influence on a topic, while a path may still end in one', async () => {
    const engine = openEngine({ store: await storeWith(themedField()) });
    const root = '"Polar factorization of vector fields"';
    const { question, answer } = answerOf(
      await ask(engine, `How did ${root} influence gradient flows?`, { thisYear: 2026 }),
    );
    expect(question).toMatchObject({ ask: 'descendants', about: 'gradient flows' });
    expect(idsOf(answer)).toEqual(flows);
    const path = answerOf(await ask(engine, `What connects ${root} and gradient flows?`, { thisYear: 2026 }));
    expect(path.question.ask).toBe('path');
  });
});
