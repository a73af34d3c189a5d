import { describe, expect, it } from 'vitest';
import { mockHosts, studies, study } from './mock-hosts.ts';

const dois = (entries) => entries.map(({ doi }) => doi);
const ids = (entries) => entries.map(({ doi }) => `doi:${doi}`);

describe('identifiers of PubMed, ACL, Semantic Scholar and OpenReview', () => {
  const cases = [
    ['https://pubmed.ncbi.nlm.nih.gov/22745249/', { pmid: '22745249' }],
    ['PMID: 23287718', { pmid: '23287718' }],
    ['https://pmc.ncbi.nlm.nih.gov/articles/PMC6286148/', { pmcid: 'PMC6286148' }],
    ['https://aclanthology.org/P02-1040.pdf', { acl: 'P02-1040' }],
    ['https://api.semanticscholar.org/CorpusID:13756489', { corpusid: '13756489' }],
    ['https://openreview.net/forum?id=YicbFdNTTy', { openreview: 'YicbFdNTTy' }],
  ];
  const entries = cases.map(([, filing], at) => study(at + 1, { filing }));

  it.each([
    ['list.txt', ''],
    ['list.md', '- '],
  ])('are looked up, not searched, in %s', async (name, bullet) => {
    const hosts = await mockHosts(entries);
    const { papers, log } = await hosts.ingest(
      cases.map(([line]) => bullet + line),
      { name },
    );
    expect(papers).toEqual(ids(entries));
    expect(log.filter(({ target }) => /search|bibliographic/.test(target))).toEqual([]);
    for (const id of papers) expect((await hosts.paper(id)).identifiers.openalex).toMatch(/^W/);
  });

  it.each([
    ['list.txt', ''],
    ['list.md', '- '],
  ])('are not "found" when no source knows them, in %s', async (name, bullet) => {
    const { papers, missing, log } = await (await mockHosts([])).ingest(
      cases.map(([line]) => bullet + line),
      { name },
    );
    expect(papers).toEqual(cases.map(() => undefined));
    expect(missing).toEqual([]);
    expect(log.filter(({ target }) => /search|bibliographic/.test(target)).map(({ target }) => target)).toEqual([]);
  });

  it('take one request for a file of PMIDs', async () => {
    const many = studies(1, 8).map((entry, at) => ({ ...entry, filing: { pmid: `2274524${at}` } }));
    const { papers, log } = await (await mockHosts(many)).ingest(
      many.map(({ filing }) => filing.pmid),
      { names: ['openalex'] },
    );
    expect([papers, log.length]).toEqual([ids(many), 1]);
  });
});

it('keeps references to merged works and to works outside the core corpus, and counts deleted ones', async () => {
  const cited = [
    ...studies(1, 5),
    study(6, { filing: { mergedId: 'W6' } }),
    study(7, { filing: { isOutsideCore: true } }),
  ];
  // The mock gives its eighth paper a reference to a deleted work.
  const hosts = await mockHosts([...cited, study(8, { references: cited })]);
  const { drops } = await hosts.ingest(['10.1234/8'], { names: ['openalex'] });
  expect((await hosts.references('doi:10.1234/8')).map(({ cited }) => cited).sort()).toEqual(ids(cited));
  expect((await hosts.paper('openalex:W6')).id).toBe('doi:10.1234/6');
  expect(drops.openalex.deleted).toBe(1);
});

describe('Crossref', () => {
  const names = ['crossref'];

  it.each([0, 6])(
    'leads from an aliased DOI to its work, beside %d other lines and after later ingests',
    async (count) => {
      const others = studies(2, count);
      const hosts = await mockHosts([study(1, { filing: { aliasDoi: '10.1000/old' } }), ...others]);
      expect((await hosts.ingest(['10.1000/old', ...dois(others)], { names })).papers[0]).toBe('doi:10.1234/1');
      await hosts.ingest(['10.1234/1'], { names, name: 'other.txt' });
      expect(await hosts.paper('doi:10.1000/old')).toMatchObject({ id: 'doi:10.1234/1', status: 'full' });
    },
  );

  it.each(['10.1101/1', '10.1234/2'])('joins a preprint and its retitled paper, starting from %s', async (doi) => {
    const preprint = study(1, {
      doi: '10.1101/1',
      title: 'Early thoughts on copying',
      filing: { preprintOf: '10.1234/2' },
    });
    const hosts = await mockHosts([preprint, study(2)]);
    expect((await hosts.ingest([doi], { names })).papers).toEqual(['doi:10.1234/2']);
    expect(await hosts.paper('doi:10.1101/1')).toMatchObject({ id: 'doi:10.1234/2', title: study(2).title });
  });
});

it('takes a batch of which Semantic Scholar knows nothing for an answer', async () => {
  const { log, missing, drops } = await (await mockHosts([])).ingest(dois(studies(1, 20)), { names: ['s2'] });
  expect([log.map(({ status }) => status), missing, drops]).toEqual([[400], [], {}]);
});

it.each(['openalex', 'crossref', 'datacite', 's2', 'arxiv', 'opencitations'])(
  'requests only the added line from %s',
  async (source) => {
    const isByArxiv = source === 'arxiv' || source === 'datacite';
    const entries = studies(11, 8).map((entry, at) => (isByArxiv ? { ...entry, arxiv: `2001.0001${at}` } : entry));
    const lines = entries.map(({ doi, arxiv }) => arxiv ?? doi);
    const hosts = await mockHosts(entries);
    await hosts.ingest(lines.slice(1), { names: [source] });
    const { log, papers } = await hosts.ingest(lines, { names: [source] });
    const sent = decodeURIComponent(log.map(({ target, requestBody }) => target + requestBody).join());
    expect(lines.filter((line) => sent.includes(line))).toEqual([lines[0]]);
    expect(papers).toEqual(ids(entries));
    expect((await hosts.ingest(lines, { names: [source] })).log).toEqual([]);
  },
);

describe('opt-in sources', () => {
  const entries = [study(1), study(2, { references: [study(1)] })];

  it('are not asked by default', async () => {
    const { log } = await (await mockHosts(entries)).ingest(['10.1234/1', 'A title that nobody knows']);
    expect(new Set(log.map(({ service }) => service))).toEqual(new Set(['openalex', 'crossref', 's2']));
  });

  it('give references (OpenCitations) and an open copy (Unpaywall)', async () => {
    const hosts = await mockHosts(entries);
    await hosts.ingest(['10.1234/2'], { names: ['opencitations', 'unpaywall'] });
    expect(await hosts.references('doi:10.1234/2')).toMatchObject([
      { cited: 'doi:10.1234/1', sources: ['opencitations'] },
    ]);
    expect(await hosts.paper('doi:10.1234/2')).toMatchObject({
      url: 'https://repository.example/1.pdf',
      authors: [{ name: 'Ada Alfa' }],
    });
  });

  it('say why Unpaywall gives nothing without a real e-mail address', async () => {
    const hosts = await mockHosts(entries);
    const run = (mailto) => hosts.ingest(['10.1234/2'], { names: ['unpaywall'], mailto });
    expect(await run(null)).toMatchObject({ log: [], warnings: [expect.stringContaining('STEMMA_MAILTO')] });
    expect((await run('me@example.com')).missing[0].detail).toContain('your own email address');
  });
});
