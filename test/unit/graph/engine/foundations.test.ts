/** Topics of a database export: its records have abstracts and keywords, and its classics are known only from references. */
import { afterAll, describe, expect, it } from 'vitest';
import { openEngine } from '../../../../graph/index.ts';
import { treeRoots } from '../../../../graph/model/tree-roots.ts';
import { storedPaper, storeWith } from './small-graph.ts';

const cited = (id, year, more = {}) => ({
  id: `x:${id}`,
  title: `${id} ${year}, Oikos 1`,
  titleStatus: 'missing',
  status: 'stub',
  year,
  authors: [{ name: `A. ${id}` }],
  ...more,
});
const many = (count, name, fields) =>
  Array.from({ length: count }, (_, at) => ({
    id: `x:${name}${at}`,
    year: 2009 + (at % 10),
    authors: [{ name: `B. ${name}${'abcdefghijklmnopqrstuvwxyz'[at % 26]}` }],
    ...fields(at),
  }));

const papers = [
  cited('Efford', 2004),
  cited('Royle', 2008, { title: 'Spatial Capture-Recapture', titleStatus: 'shortened', type: 'book' }),
  cited('Jolly', 1965),
  cited('Statistics', 2002),
  cited('Program', 2005, { title: 'secr: a software package', titleStatus: undefined }),
  ...many(20, 'tiger', (at) => ({
    title: `Density of tigers at site ${at}`,
    abstract:
      'We estimate density from camera traps by spatially explicit capture-recapture (SECR) near the Cook river.',
    print: { more: { keywords: 'camera trapping, density estimation' } },
    cites: [
      'x:Efford',
      'x:Statistics',
      'x:Program',
      ...(at < 15 ? ['x:Royle'] : []),
      ...(at % 10 > 0 ? ['x:tiger0'] : []),
    ],
  })),
  ...many(40, 'gull', (at) => ({
    title: `Survival of gulls in colony ${at}`,
    abstract: 'A multi-state model gives the number of breeders. The theory holds.',
    cites: ['x:Jolly', 'x:Statistics'],
  })),
];

const citations = papers.flatMap(({ id, cites = [] }) =>
  cites.map((each) => ({ citing: id, cited: each, sources: ['test'] })),
);
const stored = papers.map(({ cites, ...paper }) => storedPaper(paper));
const engine = openEngine({ store: await storeWith({ papers: stored, citations }, { atEnd: afterAll }) });

const subject = async (name) => (await engine.subjects(name))[0];
const planOf = async (name, more) =>
  (await engine.plan({ of: await subject(name), ...more })).stages.flatMap(({ papers }) => papers);
const idsOf = (rows) => rows.map(({ paper }) => paper.id);

describe('a topic', () => {
  it.each([
    ['SECR', 'x:Efford'],
    ['camera trapping', 'x:Efford'],
    ['cameratraps', 'x:Efford'],
    ['estimating the density of tigers', 'x:Efford'],
    ['multistate models', 'x:Jolly'],
  ])('called "%s" rests first on %s, not on what the whole field cites', async (name, id) => {
    const { prerequisites } = await engine.prerequisites({ of: await subject(name) });
    expect(prerequisites[0].paper.id).toBe(id);
  });

  it.each(['cooking', 'number theory', 'tigers in medieval poetry', 'not tigers'])(
    'is not made of "%s"',
    async (name) => {
      await expect(subject(name)).rejects.toMatchObject({ code: 'not-found' });
    },
  );

  it('is offered for words that have only a part of it', async () => {
    await expect(subject('wireless camera trapping')).rejects.toMatchObject({
      hint: expect.stringContaining('The nearest topics: "camera trapping"'),
    });
  });

  it('grows its tree from its key works', async () => {
    const roots = treeRoots(await subject('SECR'), 'descendants');
    expect(roots[0]).toBe('x:Efford');
    expect(roots.length).toBeLessThan(7);
  });

  it('has works without a record in its story and among its authors', async () => {
    const of = await subject('SECR');
    expect((await engine.story({ of })).papers[0].id).toBe('x:Efford');
    expect((await engine.authors({ of })).items[0].name).toBe('A. Efford');
  });
});

describe("a topic's plan", () => {
  it('begins with a book to consult, gives its founding work with a count, and has no recent paper that only applies it', async () => {
    const rows = await planOf('SECR');
    expect(rows[0]).toMatchObject({ paper: { id: 'x:Royle' }, consult: true, hours: 2 });
    expect(rows[1]).toMatchObject({ paper: { id: 'x:Efford' }, why: "Cited by 20 of the topic's 20 papers." });
    expect(rows.map(({ why }) => why).join()).not.toContain('recent');
  });

  it('leaves out tools and the classics of other topics', async () => {
    expect(idsOf(await planOf('SECR')).filter((id) => ['x:Program', 'x:Jolly'].includes(id))).toEqual([]);
  });

  it('keeps to the weeks, with its book', async () => {
    const rows = await planOf('SECR', { weeks: 2, hours: 5 });
    expect(idsOf(rows)).toEqual(expect.arrayContaining(['x:Royle', 'x:Efford']));
    expect(rows.reduce((sum, { hours }) => sum + hours, 0)).toBeLessThanOrEqual(10);
  });
});

it("has the foundations among a paper's references in its plan", async () => {
  expect(idsOf(await planOf('x:tiger3'))).toEqual(expect.arrayContaining(['x:Efford', 'x:Royle', 'x:tiger0']));
});

it("keeps an export's classics in a plan when only its records have worldwide counts", async () => {
  const classics = Array.from({ length: 12 }, (_, at) => cited(`Classic${at}`, 1970 + at));
  const records = many(10, 'eel', (at) => ({ title: `Eels in lake ${at}`, reportedCitationCount: 30 }));
  const links = records.flatMap(({ id }) =>
    classics.map((each) => ({ citing: id, cited: each.id, sources: ['test'] })),
  );
  const own = openEngine({
    store: await storeWith({ papers: [...classics, ...records].map((each) => storedPaper(each)), citations: links }),
  });
  const { stages } = await own.plan({ of: (await own.subjects('eels'))[0] });
  expect(idsOf(stages.flatMap(({ papers }) => papers)).filter((id) => id.includes('Classic')).length).toBeGreaterThan(
    10,
  );
});

it('has the classics without a record in a course on the whole field, and no tools', async () => {
  const ids = idsOf(await planOf('the whole field'));
  expect(ids).toEqual(expect.arrayContaining(['x:Efford', 'x:Jolly']));
  expect(ids).not.toContain('x:Program');
});

it('shows the most cited works on the map, with a record or without', async () => {
  const { papers: shown } = await engine.field({ limit: 15 });
  expect(idsOf(shown)).toEqual(expect.arrayContaining(['x:Efford', 'x:Jolly']));
  expect(shown).toHaveLength(15);
});
