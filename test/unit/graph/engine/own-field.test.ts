/** Answers on graphs that have metadata only: no labels, notes or short names. */
import { describe, expect, it } from 'vitest';
import { planCalendar } from '../../../../graph/export/plan-calendar.ts';
import { planMarkdown } from '../../../../graph/export/plan-markdown.ts';
import { labelOf, openEngine } from '../../../../graph/index.ts';
import { pageCount } from '../../../../graph/model/page-count.ts';
import { graphList, listLine } from '../../../support/store-fixtures.ts';
import { storedPaper, storeWith } from './small-graph.ts';

/** `cites` holds ids, or `[id, influence]`. */
async function engineOn(papers, entries = []) {
  const citations = papers.flatMap(({ id, cites = [] }) =>
    cites.map((each) => [each].flat()).map(([cited, more]) => ({ citing: id, cited, sources: ['test'], ...more })),
  );
  const lists = [{ list: { ...graphList('garden'), title: 'Awesome Gardening' }, entries }];
  return openEngine({
    store: await storeWith({ papers: papers.map(({ cites, ...paper }) => storedPaper(paper)), citations, lists }),
  });
}

const many = (count, name, fields = () => ({})) =>
  Array.from({ length: count }, (_, at) => ({ id: `x:${name}${at}`, title: `${name}${at}`, ...fields(at) }));
const idsOf = (rows) => rows.map(({ paper }) => paper.id);
const rowsOf = ({ stages }) => stages.flatMap(({ papers }) => papers);
const planOf = async (engine, name, more) => engine.plan({ of: (await engine.subjects(name))[0], ...more });

describe('a plan', () => {
  it('has the newest source of a paper, timed by its pages, and no manual', async () => {
    const references = [
      ...many(12, 'old', (at) => ({ year: 1980 + at })),
      { id: 'x:manual', year: 1970, type: 'book', reportedCitationCount: 90_000 },
      { id: 'x:source', title: 'Grafting pears', year: 2011, print: { pages: '100-120' } },
    ];
    const goal = { id: 'x:goal', title: 'Grafting pears on quince', year: 2012, cites: references.map(({ id }) => id) };
    const rows = rowsOf(await planOf(await engineOn([...references, goal]), goal.id));
    expect(rows.find(({ paper }) => paper.id === 'x:source').hours).toBe(4);
    expect(idsOf(rows)).not.toContain('x:manual');
  });

  it('prints no hours for a paper of unknown length, and links every paper that has an identifier', async () => {
    const engine = await engineOn([
      { id: 'x:old', title: 'Pears', year: 1990, identifiers: { pmid: '7' }, url: 'javascript:alert(1)' },
      { id: 'x:timed', title: 'Plums', year: 1991, print: { pages: '1-7' }, url: 'https://plums.example/1.pdf' },
      {
        id: 'x:goal',
        title: 'Quince',
        cites: ['x:old', 'x:timed'],
        identifiers: { doi: '10.9999/a#b' },
        url: 'https://www.scopus.com/inward/record.uri?eid=1',
      },
    ]);
    const markdown = planMarkdown(await planOf(engine, 'x:goal'));
    expect(markdown).toContain('About 5 hours.');
    expect(markdown.match(/\(https.*/g)).toEqual([
      '(https://pubmed.ncbi.nlm.nih.gov/7)',
      '(https://plums.example/1.pdf), 1.25 hours',
      '(https://doi.org/10.9999/a%23b)',
    ]);
  });

  it('falls back on references without a record, but not on web pages', async () => {
    const engine = await engineOn([
      { id: 'x:paper', status: 'stub', year: 1990, authors: [{ name: 'Ann Lee' }] },
      { id: 'x:page', status: 'stub', year: null },
      { id: 'x:goal', cites: ['x:paper', 'x:page'] },
    ]);
    expect(idsOf(rowsOf(await planOf(engine, 'x:goal')))).toEqual(['x:paper', 'x:goal']);
  });

  it.each([
    ['treemaps', 'Tree-maps'],
    ['post-traumatic growth', 'Posttraumatic growth'],
    ['edge bundling', 'Edge Bundles'],
    ['colour visualisation', 'Color visualization'],
  ])('for "%s" has the most cited paper on "%s"', async (typed, printed) => {
    const papers = many(30, 'p', (at) => ({
      title: `${printed} in setting${at}`,
      reportedCitationCount: at === 17 ? 900 : 1,
    }));
    expect(idsOf(rowsOf(await planOf(await engineOn(papers), typed)))).toContain('x:p17');
  });

  it.each([
    ['558-565', 8],
    ['E2579–86', 8],
    ['12:1--12:25', 25],
    ['100-112.e5', 13],
    ['763-763', undefined],
    ['e1002', undefined],
    ['90-12', undefined],
  ])('counts the pages %s as %s', (range, count) => expect(pageCount(range)).toBe(count));
});

describe('a course', () => {
  const sections = ['Soil', 'Pests', 'Pruning', 'Getting started'];
  const papers = many(25, 'p', (at) => ({ reportedCitationCount: 1000 - 40 * at, print: { pages: '1-12' } }));
  const talk = { url: 'https://talks.example/1', role: 'talk', text: 'Slugs at night' };
  const entries = [
    ...papers.map(({ id }, at) => listLine(at + 1, [id], { section: [sections[Math.floor(at / 8)]] })),
    listLine(26, [], { section: ['Pests'], kind: 'talk', status: 'not-a-paper', links: [talk] }),
  ];

  it('starts with the section for beginners, covers the others and fills every week', async () => {
    const plan = await planOf(await engineOn(papers, entries), 'gardening', { weeks: 6 });
    expect(plan.stages.map(({ title }) => title)).toEqual(['Start here', 'Soil', 'Pests', 'Pruning']);
    expect(idsOf(plan.stages[0].papers)).toEqual(['x:p24']);
    expect(plan.stages[2].materials).toMatchObject([{ url: talk.url }]);
    expect(plan.weeks).toHaveLength(6);
    // Twelve papers and the talk; a thirteenth would exceed 30 hours.
    expect(plan.hours).toBe(28);
    const printed = [...planMarkdown(plan).matchAll(/week \d, ([\d.]+) hour/g)];
    expect(printed.reduce((sum, [, hours]) => sum + Number(hours), 0)).toBe(28);
    expect(planCalendar(plan, new Date(0))).toContain(talk.url);
  });

  it('has the papers that the request names, and not those that the reader knows', async () => {
    const engine = await engineOn(papers, entries);
    const { question } = await engine.understand('study plan for my list in 3 weeks with p22 and p23, I know p0', {
      thisYear: 2020,
    });
    const ids = idsOf(rowsOf(await engine.plan(question)));
    expect(ids).toEqual(expect.arrayContaining(['x:p22', 'x:p23']));
    expect(ids).not.toContain('x:p0');
  });

  it('has one paper when there is time for none, and none when all are known', async () => {
    const engine = await engineOn(papers, entries);
    expect(rowsOf(await planOf(engine, 'the whole field', { weeks: 1, hours: 1 }))).toHaveLength(1);
    expect(rowsOf(await planOf(engine, 'my list', { weeks: 2, known: papers.map(({ id }) => id) }))).toEqual([]);
  });
});

describe('a tree', () => {
  const root = { id: 'x:root', year: 1990 };
  const query = { ids: [root.id], direction: 'descendants' };

  it('keeps a listed paper behind hundreds of nearer ones, then the most cited worldwide', async () => {
    const citers = many(450, 'c', (at) => ({ cites: [root.id], reportedCitationCount: at }));
    const engine = await engineOn(
      [root, ...citers, { id: 'x:mine', year: 2010, cites: ['x:c0'] }],
      [listLine(1, ['x:mine'])],
    );
    const { papers } = await engine.stemma({ ...query, limit: 3 });
    expect(idsOf(papers)).toEqual(['x:c0', 'x:c449', 'x:mine']);
    expect(papers.map(({ listed }) => listed)).toEqual([false, false, true]);
  });

  it('keeps a well-known paper that cites the root in passing, and the others on request', async () => {
    const cites = [[root.id, { how: 'background' }]];
    const engine = await engineOn([
      root,
      { id: 'x:famous', cites, reportedCitationCount: 3000 },
      { id: 'x:minor', cites },
    ]);
    expect(await engine.stemma(query)).toMatchObject({ papers: [{ paper: { id: 'x:famous' } }], inPassing: 1 });
    expect(await engine.stemma({ ...query, passing: true })).toMatchObject({
      papers: [{ parent: root.id }, { parent: root.id }],
      inPassing: 0,
    });
  });
});

it('prints labels that lead back to their papers', async () => {
  const authors = [{ name: 'Ann Lée' }];
  const engine = await engineOn([
    ...many(28, 'lee', (at) => ({ title: `Featured Article: what grows on plot ${at}`, authors, year: 2011 })),
    ...many(3, 'named', (at) => ({ title: `Mulch: trial ${at}`, year: at === 0 ? 2001 : 2002 })),
    ...many(2, 'undated', (at) => ({ title: `Compost: heap ${at}`, year: null })),
    ...many(2, 'anonymous', (at) => ({ title: `Watering tomatoes without wasting rain ${at}` })),
  ]);
  const papers = (await engine.field({})).papers.map(({ paper }) => paper);
  expect(papers.map(labelOf)).toEqual(expect.arrayContaining(['Lée 2011a', 'Lée 2011ab', 'Mulch 2001', 'Mulch 2002b']));
  for (const paper of papers) {
    const { question } = await engine.understand(`what builds on ${labelOf(paper)}`, { thisYear: 2020 });
    expect(question?.of.papers, labelOf(paper)).toEqual([paper.id]);
  }
});

it('labels a paper by the whole surname, and keeps the labels of earlier releases for their papers', async () => {
  const names = ['C. J. F. ter Braak', 'H. Braak', 'World Health Organization'];
  const title = 'What grows on the plots of a long experiment';
  const engine = await engineOn(
    many(3, 'p', (at) => ({ title: title + at, authors: [{ name: names[at] }], year: 1986 })),
  );
  const labels = (await engine.field({})).papers.map(({ paper }) => labelOf(paper)).sort();
  expect(labels).toEqual(['Braak 1986b', 'World Health Organization 1986', 'ter Braak 1986']);
  const meant = async (label) => (await engine.subjects(label))[0].papers[0];
  const typed = ['ter Braak 1986', 'Braak 1986a', 'Braak 1986b', 'Organization 1986', 'World Health Organization 1986'];
  expect(await Promise.all(typed.map(meant))).toEqual(['x:p0', 'x:p0', 'x:p1', 'x:p2', 'x:p2']);
});

it('names clusters by their titles when their topics fit the whole field or are homonyms', async () => {
  const subjects = ['black holes', 'dark matter', 'neutron stars'];
  const papers = subjects.flatMap((subject, group) =>
    many(8, `g${group}p`, (at) => ({
      title: `Radio astronomy: ${subject} in sample${group}${at}`,
      year: 2000 + at,
      cites: many(at, `g${group}p`).map(({ id }) => id),
      notes: { topics: ['Radio Astronomy Research', ...(group === 0 ? ['Black hole (networking)'] : [])] },
    })),
  );
  const { clusters } = await (await engineOn(papers)).clusters({});
  expect(clusters.map(({ terms }) => terms.join()).sort()).toEqual(subjects);
});

it('takes the first words of a title for the paper, not for two things to compare', async () => {
  const engine = await engineOn([
    { id: 'x:goal', title: 'Frost, drought and pear tree yields in old orchards' },
    ...many(4, 'yield', (at) => ({ title: `Pear tree yields of year ${at}` })),
  ]);
  expect(await engine.understand('frost, drought and pear tree yields', { thisYear: 2026 })).toMatchObject({
    question: { ask: 'paper', of: { papers: ['x:goal'] } },
  });
});

it.each(['flow visualization', 'cluster analysis', 'learning curves'])(
  'reads the bare topic "%s" as one, although it has a word of questions',
  async (topic) => {
    const titled = many(8, 'on', (at) => ({ title: `Notes on ${topic} for crop${at}`, year: 2000 + at }));
    const engine = await engineOn([...titled, ...many(40, 'other')]);
    const { question } = await engine.understand(topic, { thisYear: 2026 });
    expect(question).toMatchObject({ ask: 'paper', of: { kind: 'topic', text: expect.stringContaining(topic) } });
  },
);
