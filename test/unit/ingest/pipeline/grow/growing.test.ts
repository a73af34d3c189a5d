import { describe, expect, it, onTestFinished } from 'vitest';
import { openEngine } from '../../../../../graph/index.ts';
import {
  expand,
  fetchTitles,
  identifierList,
  ingest,
  openSources,
  prune,
  textList,
  update,
} from '../../../../../ingest/index.ts';
import { citingRequests } from '../../../../../ingest/pipeline/online/citing-sample.ts';
import { networkTransport } from '../../../../../ingest/sources/http/transport.ts';
import { fieldCorpus } from '../../../../standin/corpus/field.ts';
import { madeUpCiters, madeUpQuote, madeUpWork as work } from '../../../../standin/corpus/made-up-works.ts';
import { startStandin } from '../../../../standin/start-standin.ts';
import { collect } from '../../../../support/store-fixtures.ts';
import { temporaryFolder, temporaryStores } from '../../../../support/temporary-store.ts';
import { HurriedClock } from '../../sources/http/hurried-clock.ts';

const id = (number) => `doi:10.9999/${number}`;

/** An empty home. Each run asks a mock server that has `works` as they are at that time. */
async function homeWith(works, names = ['openalex']) {
  const [stores, home] = [await temporaryStores(), await temporaryFolder()];
  const run = async (step, request, wrap = (source) => source) => {
    const clock = new HurriedClock();
    const mock = await startStandin({ corpus: fieldCorpus(works), clock, holes: false, crowding: 0 });
    onTestFinished(mock.close);
    const sources = Object.fromEntries(Object.entries(mock.urls).map(([name, url]) => [name, { url, key: null }]));
    const open = openSources(
      { home, mailto: null, sources, version: '0' },
      { names, clock, transport: clock.holding(networkTransport()) },
    );
    onTestFinished(open.close);
    const report = await step(stores, {
      sources: open.sources.map(wrap),
      home,
      now: new Date('2026-03-01'),
      ...request,
    });
    return { ...report, log: mock.log };
  };
  return {
    stores,
    run,
    add: (number, citations = 'auto') =>
      run(ingest, { lists: [identifierList([id(number)])], collections: [], citations, thisYear: 2026 }),
    paper: async (number) => (await stores.graph.papers([id(number)])).get(id(number)),
    /** As "citing>cited". */
    links: async () =>
      (await collect(stores.graph.allCitations()))
        .map(({ citing, cited }) => `${citing}>${cited}`.replaceAll(id(''), ''))
        .sort(),
  };
}

describe('cited works without titles', () => {
  const by = (name) => [{ author: { display_name: name } }];
  const article = (first_page) => ({
    authorships: by('Mia Holm'),
    primary_location: { source: { display_name: 'Oikos' } },
    biblio: { volume: '106', first_page },
  });
  const works = [
    work(1, 1990, [], { display_name: 'Counting eels' }),
    work(2, 1995, [1], { display_name: 'Counting crabs' }),
    work(3, 2015, [], { display_name: 'Governing the Marshes', type: 'book', authorships: by('Eva Vik') }),
    work(4, 1990, [], { display_name: 'Governing the Marshes', type: 'book', authorships: by('Eva Vik') }),
    work(5, 2004, [], { display_name: 'Another page', ...article('12') }),
  ];
  const [often, once] = [', 1990, J ECOL, V1, P1, DOI 10.9999/1', ', 1995, J ECOL, V6, P1, DOI 10.9999/2'];
  const text = [[often, once], [often], ['Vik E., 1990, Governing the Marshes', 'Holm M, 2004, OIKOS, V106, P598']]
    .map(
      (cited, at) =>
        `PT J\nTI Citing ${'very '.repeat(at)}old work\nPY 202${at}\nCR ${cited.map((one) => one.replace(/^, /, '')).join('\n   ')}\nER\n`,
    )
    .join('');
  const request = { lists: [{ origin: 'wos', name: 'wos', text }], collections: [] };
  const cited = async ({ graph }) =>
    (await collect(graph.allPapers()))
      .filter(({ year }) => year < 2020)
      .map(({ id, title, status }) => (status === 'full' ? id : title))
      .sort();

  it('get their records, the most cited first', async () => {
    const { run, stores } = await homeWith(works, ['openalex', 'crossref']);
    await ingest(stores, { ...request, sources: [] });
    await run(fetchTitles, { limit: 1 });
    expect(await cited(stores)).toEqual(expect.arrayContaining([id(1), 'J Ecol 6, 1 (1995)']));
    expect((await run(fetchTitles, { papers: [id(1), id(2)] })).titles).toEqual({ asked: 1, found: 1 });
  });

  it('get them in an online ingest, but no reprint and no article on another page', async () => {
    const { run, stores } = await homeWith(works, ['openalex', 'crossref']);
    await run(ingest, request);
    expect(await cited(stores)).toEqual(['Holm 2004, Oikos 106', id(1), id(2), id(4)]);
  });
});

describe('one paper', () => {
  it('gets its references, the most cited citing works and recent ones', async () => {
    const { add, paper } = await homeWith([
      work(1, 2000),
      work(2, 2012, [1]),
      ...madeUpCiters(2, 210),
      work(3, 2025, [2]),
    ]);
    expect((await add(2)).log).toHaveLength(5);
    expect(await paper(2)).toMatchObject({ counts: { references: 1, citations: 201 }, reportedCitationCount: 211 });
    expect([await paper(1199), await paper(1200), await paper(3)].map(Boolean)).toEqual([true, false, true]);
  });

  it.each([['openalex', 's2'], ['s2']])(
    'has a citing sentence as the reason of a branch, from %s',
    async (...names) => {
      const { add, stores } = await homeWith([work(2, 2012), ...madeUpCiters(2, 2)], names);
      await add(2);
      const { papers } = await openEngine({ store: stores.graph }).stemma({ ids: [id(2)], direction: 'descendants' });
      expect(Object.fromEntries(papers.map(({ paper, why }) => [paper.id, why]))).toEqual({
        [id(1000)]: `cites it: “${madeUpQuote}” (via Semantic Scholar)`,
        [id(1001)]: 'cites it',
      });
    },
  );

  it('asks for the sentences of its most cited citers when it has too many for one request', async () => {
    const famous = work(2, 2012, [], { cited_by_count: 5000 });
    const { add, stores } = await homeWith([famous, ...madeUpCiters(2, 60)], ['openalex', 's2']);
    const { log } = await add(2);
    const { papers } = await openEngine({ store: stores.graph }).stemma({ ids: [id(2)], direction: 'descendants' });
    expect(papers.find(({ paper }) => paper.id === id(1000)).why).toContain(madeUpQuote);
    // That list would begin with the newest.
    expect(log.filter(({ service, target }) => service === 's2' && target.includes('/citations'))).toEqual([]);
  });

  it('does not fetch citing works for the papers that were added before it', async () => {
    const { add, links } = await homeWith([work(1, 2000), work(2, 2000), work(3, 2010, [1]), work(4, 2010, [2])]);
    await add(1, 0);
    await add(2);
    expect(await links()).toEqual(['4>2']);
  });

  it.each([
    [1, 2],
    [2, 1],
  ])('is linked with the papers of other runs: %i, then %i', async (first, second) => {
    const { add, links } = await homeWith([work(1, 2000), work(2, 2000), work(3, 2010, [1]), work(4, 2015, [2, 3])]);
    await add(first);
    await add(second);
    expect(await links()).toEqual(['3>1', '4>2', '4>3']);
  });
});

it.each([1, 100, 151, 5000])('a list of %i papers asks about each, in at most 160 requests', (seeds) => {
  const keys = Array.from({ length: seeds }, (_, at) => `openalex:W${at}`);
  const requests = citingRequests(
    keys,
    { capabilities: { filtersCitations: true } },
    { citations: 'auto', seeds, thisYear: 2026 },
  );
  expect(requests.length).toBeLessThanOrEqual(160);
  expect(new Set(requests.flatMap(({ cited }) => cited)).size).toBe(seeds);
});

describe('expand', () => {
  it('adds the next citing papers each time, and keeps the known references', async () => {
    const { add, run, paper } = await homeWith([work(1, 2000), work(2, 2012, [1]), ...madeUpCiters(2, 9)]);
    await add(2, 2);
    const more = async () => (await run(expand, { papers: [id(2)], citations: 4 })).expanded[0].added.citations;
    expect([await more(), await more(), await more()]).toEqual([4, 3, 0]);
    expect(await paper(2)).toMatchObject({ referencesStatus: 'known', counts: { references: 1, citations: 9 } });
  });

  it('grows around an unlisted paper; prune keeps that until the list goes', async () => {
    const { add, run, links, stores } = await homeWith([
      work(1, 2000),
      work(2, 2000),
      work(3, 2010, [1, 2]),
      work(4, 2015, [3]),
    ]);
    const { lists } = await add(1);
    await run(expand, { papers: [id(3)], citations: 5, references: true });
    await prune(stores, { dry: false });
    expect(await links()).toEqual(['3>1', '3>2', '4>3']);
    await ingest(stores, { lists: [], collections: [], sources: [], removeLists: [lists[0].id] });
    expect((await prune(stores, { dry: false })).kept.papers).toBe(0);
  });

  it('finds a paper without an identifier by its title, and says when no source has it', async () => {
    const known = work(1, 2000);
    const { run, stores } = await homeWith([known, work(2, 2010, [1])]);
    const bib = `@article{a, title={${known.display_name}}, author={${known.authorships[0].author.display_name}}, year=2000}
      @article{b, title={Notes that were never published}, author={Ada Alfa}, year=1999}`;
    await ingest(stores, { lists: [await textList(Buffer.from(bib), 'a.bib', 'a.bib')], collections: [], sources: [] });
    const papers = (await collect(stores.graph.allPapers())).sort((a, b) => b.year - a.year).map((paper) => paper.id);
    expect((await run(expand, { papers, citations: 5 })).expanded).toMatchObject([
      { id: id(1), isFound: true, added: { citations: 1 } },
      { isFound: false, added: { citations: 0 } },
    ]);
  });
});

describe('update', () => {
  const news = ({ newPapers }) => newPapers.map((paper) => [paper.id, ...paper.cites.map((cited) => cited.id)]);

  it.each([
    ['was published since, before the count shows it', 2026, 500],
    ['was published earlier and indexed late', 2022, 0],
  ])('reports once a paper that %s, and not the older ones that were never fetched', async (_, year, count) => {
    const works = [work(2, 2012, [], { cited_by_count: count }), ...madeUpCiters(2, 9)];
    const { add, run } = await homeWith(works);
    await add(2, 2);
    expect(news(await run(update, {}))).toEqual([]);
    works.push(work(3, year, [2]));
    expect(news(await run(update, {}))).toEqual([[id(3), id(2)]]);
    expect(news(await run(update, {}))).toEqual([]);
  });

  it('reports at the next check what a failed one missed', async () => {
    const works = [work(2, 2012)];
    const { add, run } = await homeWith(works);
    await add(2);
    works.push(work(3, 2022, [2]));
    const problem = { source: 'openalex', operation: 'citations', subjects: [], reason: 'budget', detail: 'spent' };
    await run(update, {}, (source) => Object.assign(source, { citations: async () => [], problems: () => [problem] }));
    expect(news(await run(update, {}))).toEqual([[id(3), id(2)]]);
  });
});
