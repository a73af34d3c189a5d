import { once } from 'node:events';
import { mkdir, readdir, readFile, rename, rm, symlink, truncate, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  checkList,
  citedByManuscript,
  ingest,
  ingestedPdf,
  postedList,
  readListFile,
  runInputs,
} from '../../../../ingest/index.ts';
import { attachedPdfs } from '../../../../ingest/pipeline/pdfs/pdf-files.ts';
import { harborPapers, paperPdf } from '../../../support/make-pdf.ts';
import { mockNetwork } from '../../../support/mock-network.ts';
import { temporaryFolder, temporaryStores } from '../../../support/temporary-store.ts';
import { HurriedClock } from '../sources/http/hurried-clock.ts';

const { anchor, beacon, compass } = harborPapers;
const beaconId = 'doi:10.99999/beacon';

async function setUp(files) {
  const [stores, home, folder] = [await temporaryStores(), await temporaryFolder(), await temporaryFolder()];
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), content);
  }
  const request = (list, more = {}) => ({ lists: [list], collections: [], sources: [], home, ...more });
  const add = async (name = '', more = {}) => ingest(stores, request(await readListFile(join(folder, name)), more));
  return { stores, home, folder, request, add };
}

describe('a folder', () => {
  it('becomes a graph with quotations, names its bad files, and follows later changes', async () => {
    const { stores, home, folder, add } = await setUp({
      'anchor.pdf': paperPdf(anchor),
      'huge.pdf': '',
      'login.pdf': '<html>Sign in</html>',
      'later/beacon.PDF': paperPdf(beacon),
      'later/compass.pdf': paperPdf(compass),
      'later/copy.pdf': Buffer.concat([paperPdf(anchor), Buffer.from('% annotated\n')]),
    });
    await truncate(join(folder, 'huge.pdf'), 101 * 2 ** 20);
    await symlink(folder, join(folder, 'later/loop'));
    const report = await add();
    expect(report).toMatchObject({ papers: 4, full: 3, citations: 6 });
    const [{ id, warnings }] = report.lists;
    expect(warnings).toEqual([
      'huge.pdf is larger than 100 MB.',
      expect.stringContaining('login.pdf is a web page'),
      'later/copy.pdf is a duplicate of anchor.pdf.',
    ]);
    const entries = stores.library.lists.entries(id);
    expect(entries.map(({ section }) => section)).toEqual([[], ['later'], ['later']]);
    const [anchorId] = entries[0].papers;
    // Anchor prints neither: they come from the references to it.
    expect((await stores.graph.papers([anchorId])).get(anchorId)).toMatchObject({ year: 2001, venue: 'Proc. PORTS' });
    const { items } = await stores.graph.neighbours(beaconId, 'references', { limit: 10 });
    expect(items.find(({ cited }) => cited === anchorId)).toMatchObject({
      sources: ['pdf'],
      mentions: 2,
      quote: { text: beacon.design, page: 2 },
    });
    expect(await ingestedPdf(stores.library, home, beaconId, anchorId)).toEqual(paperPdf(beacon));
    const { findings } = await checkList(stores, { list: id, sources: [], links: null });
    expect(findings).toMatchObject([{ kind: 'missing', subject: expect.stringContaining('A theory of tides') }]);

    // With no time to read, only cached files can succeed. The changed one stays as it was read; the deleted one goes.
    await writeFile(join(folder, 'later/beacon.PDF'), 'something private');
    await expect(ingestedPdf(stores.library, home, beaconId)).rejects.toThrow('moved or changed');
    await rm(join(folder, 'later/compass.pdf'));
    expect(await add('', { pdfDeadlineMs: 0 })).toMatchObject({ full: 2, citations: 3, pdfsToRetry: 1 });
    expect(await readFile(join(folder, 'anchor.pdf'))).toEqual(paperPdf(anchor));
    expect(await add('', { lists: [], removeLists: [id] })).toMatchObject({ papers: 0 });
  });

  it('is read again after a file ran out of time', async () => {
    const { stores, folder, request, add } = await setUp({ 'anchor.pdf': paperPdf(anchor) });
    await add();
    await writeFile(join(folder, 'beacon.pdf'), paperPdf(beacon));
    const start = (more) =>
      runInputs(stores, [{ name: folder, contents: [] }], async () => request(await readListFile(folder), more), {
        now: () => new Date(),
      });
    expect((await start({ pdfDeadlineMs: 0 })).lists[0].warnings).toEqual([
      expect.stringContaining('beacon.pdf took too long'),
    ]);
    expect(await start({})).toMatchObject({ full: 2 });
    expect(await start({})).toBeNull();
  });

  it('is read again when an earlier release made its cached readings', async () => {
    const { home, add } = await setUp({ 'anchor.pdf': paperPdf(anchor) });
    await add();
    const [name] = await readdir(join(home, 'cache/pdfs'));
    const cache = join(home, 'cache/pdfs', name);
    const today = JSON.parse(await readFile(cache, 'utf8'));
    await writeFile(
      cache,
      JSON.stringify({ ...today, readerVersion: 3, reading: { ...today.reading, title: 'Stale' } }),
    );
    await add();
    expect(JSON.parse(await readFile(cache, 'utf8'))).toEqual(today);
  });

  it('keeps chapters apart that print the DOI of their book', async () => {
    const { add } = await setUp({
      'a.pdf': paperPdf({ ...anchor, imprint: beacon.imprint }),
      'b.pdf': paperPdf(beacon),
    });
    expect(await add()).toMatchObject({ full: 2 });
  });
});

describe('attachments', () => {
  it.each([
    [
      'Zotero BibTeX',
      'file = {Snapshot:files/1/a.html:text/html;Full Text PDF:files/2/A b.pdf:application/pdf},',
      '/refs/files/2/A b.pdf',
    ],
    ['Better BibTeX', 'file = {/store/a.pdf;/store/a.html}\n}', '/store/a.pdf'],
    ['JabRef', 'file = {:a\\_b.pdf:PDF;:https\\://example.org/b.pdf:PDF},', '/refs/a_b.pdf'],
    ['RIS', 'L1  - file:///store/a%20b.pdf\r\nL1  - https://example.org/b.pdf', '/store/a b.pdf'],
    ['Zotero RDF', '<rdf:resource rdf:resource="files/2/A &amp; B.pdf"/>', '/refs/files/2/A & B.pdf'],
    ['Zotero CSV', '"KEY","","/store/a.pdf; /store/a.html",""', '/store/a.pdf'],
  ])('are found in %s', async (_, text, path) => {
    expect(await attachedPdfs(text, '/refs/export')).toMatchObject([{ path }]);
  });

  it('are read for a local file, and never for a posted one', async () => {
    const { stores, home, folder, request, add } = await setUp({
      'b.pdf': paperPdf(beacon),
      'other.pdf': paperPdf(compass),
    });
    const text = `@article{b, title = {${beacon.title}}, author = {Santos, M.}, year = 2006,\n file = {${folder}/b.pdf;${folder}/other.pdf}}`;
    const links = `# Papers\n\n- [${beacon.title}](${folder}/b.pdf)\n- [${beacon.title}](file://${folder}/b.pdf)`;
    for (const posted of [
      { name: 'a.bib', text },
      { name: 'a.bib', bytes: btoa(text) },
      { name: `${folder}/a.md`, text: links },
    ]) {
      const report = await ingest(stores, request(await postedList(posted), { fetchPdfs: { home, offline: true } }));
      expect(report.citations).toBe(0);
    }
    await writeFile(join(folder, 'a.bib'), text);
    expect(await add('a.bib')).toMatchObject({
      full: 1,
      citations: 2,
      lists: [{ warnings: [expect.stringContaining('other.pdf was left out')] }],
    });
  });
});

it('follows the links of a list, accepts only the right paper, and resumes', async () => {
  const asked = [];
  const files = { '/beacon.pdf': paperPdf(beacon), '/wrong.pdf': paperPdf(compass), '/login.pdf': '<html>Sign in' };
  const server = createServer(({ url }, response) => {
    asked.push(url);
    response.writeHead(url in files ? 200 : 503, { 'content-type': 'application/pdf' }).end(files[url]);
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const site = `http://127.0.0.1:${server.address().port}`;
  const { home, add } = await setUp({
    'local/anchor.pdf': paperPdf(anchor),
    'list.md': `# Papers\n
- [${anchor.title}](local/anchor.pdf)
- [${beacon.title}](${site}/beacon.pdf)
- [${compass.title}](${site}/compass.pdf)
- [Counting Ships at Night](${site}/wrong.pdf)
- [Storms and Their Records](${site}/login.pdf)`,
  });
  expect(await add('list.md')).toMatchObject({ pdfsOffered: 5 });
  const guarded = { home, network: mockNetwork(), clock: new HurriedClock() };
  expect((await add('list.md', { fetchPdfs: guarded })).fetchedPdfs.read).toBe(1);
  expect(guarded.network.attempts).toEqual([]);

  const fetchPdfs = { ...guarded, plainHttp: true, permits: (address) => address === '127.0.0.1' };
  const first = await add('list.md', { fetchPdfs });
  expect(first).toMatchObject({ citations: 3, pdfsToRetry: 1, lists: [{ matched: 2 }] });
  expect(first.fetchedPdfs.failed.map(({ why }) => why)).toEqual(
    ['503', 'another title', 'not a PDF'].map((words) => expect.stringContaining(words)),
  );
  files['/compass.pdf'] = paperPdf(compass);
  asked.length = 0;
  expect(await add('list.md', { fetchPdfs })).toMatchObject({ citations: 6, lists: [{ matched: 3 }] });
  expect(asked).toEqual(['/compass.pdf', '/login.pdf']);
  expect(await readdir(join(home, 'pdfs'))).toHaveLength(3);
});

it('checks the references of a manuscript', async () => {
  const references = [
    ...beacon.references,
    '[3] K. Berg. Counting ships at night with bells. arXiv:2101.00001, 2021.',
    '[4] Harbor maps. https://example.org/maps, 2020.',
  ];
  const { stores, folder, request } = await setUp({ 'draft.pdf': paperPdf({ ...beacon, references }) });
  const known = (key, title, name, year, more) => ({
    references: [],
    record: {
      key,
      source: 'crossref',
      title,
      authors: [{ name }],
      year,
      venue: 'Coastal Review',
      type: 'article-journal',
      identifiers: {},
      shortNames: [],
      publishedOn: null,
      abstract: null,
      url: null,
      provenance: null,
      referencesStatus: 'unknown',
      reportedReferenceCount: null,
      ...more,
    },
  });
  const papers = [
    known('a', 'A theory of tides in narrow harbors', 'M. Okafor', 1990, { retracted: true }),
    known('b', 'Counting ships at night with bells', 'K. Berg', 2021, {
      identifiers: { doi: '10.99999/bells', arxiv: '2101.00001' },
    }),
  ];
  await ingest(stores, { lists: [], sources: [], collections: [{ papers }] });
  const { lists } = await ingest(
    stores,
    request(await citedByManuscript(await readListFile(join(folder, 'draft.pdf')))),
  );
  const answered = { name: 'crossref', capabilities: { needsNetwork: true } };
  const { findings } = await checkList(stores, { list: lists[0].id, sources: [answered], links: null });
  expect(findings.map(({ line, kind }) => `${line} ${kind}`)).toEqual(['1 unresolved', '2 retracted', '3 published']);
});

describe('PDFs that were read before', () => {
  const files = { 'papers/anchor.pdf': paperPdf(anchor), 'disk/beacon.pdf': paperPdf(beacon) };

  it('stay while their disk is away, also when their folder moves, and go when they are deleted', async () => {
    const { stores, home, folder, add } = await setUp(files);
    const at = (name) => join(folder, name);
    await symlink(at('disk'), at('papers/ext'), 'junction');
    const { papers, citations, lists } = await add('papers');
    const whole = { papers, citations, lists: [{ id: lists[0].id, matched: 2 }] };
    await rename(at('disk'), at('away'));
    const without = await add('papers');
    expect(without).toMatchObject(whole);
    expect(without.lists[0].warnings[0]).toMatch(/^Kept .*ext.beacon\.pdf/);
    await rename(at('papers'), at('moved'));
    expect(await add('moved')).toMatchObject(whole);
    await rename(at('away'), at('disk'));
    expect(await ingestedPdf(stores.library, home, beaconId)).toEqual(paperPdf(beacon));
    await rm(at('disk/beacon.pdf'));
    expect((await add('moved')).lists).toMatchObject([
      { matched: 1, warnings: [expect.stringMatching(/^Removed .*beacon/)] },
    ]);
    expect(stores.library.evidence.keysFrom('pdf:')).toHaveLength(1);
  });

  it('keep their list, with its decisions, when the folder moves; a copy is another list', async () => {
    const { stores, folder, add } = await setUp({ ...files, 'copy/anchor.pdf': paperPdf(anchor) });
    const [{ id }] = (await add('papers')).lists;
    const [{ key, text }] = stores.library.lists.entries(id);
    const entries = { [key]: { text, notAPaper: true, decided: '2026-01-01' } };
    await writeFile(join(folder, 'papers.stemma.json'), JSON.stringify({ version: 1, list: id, entries }));
    await add('papers');
    await rename(join(folder, 'papers'), join(folder, 'renamed'));
    expect((await add('renamed')).lists).toMatchObject([{ id, notAPaper: 1 }]);
    await add('copy');
    expect((await stores.graph.lists()).map((list) => list.id)).toEqual(['copy', id]);
  });

  it('stay with the entry of a bibliography whose attachments are away', async () => {
    const entry = `@article{b, title = {${beacon.title}}, year = 2008,\n file = {disk/beacon.pdf}\n}\n`;
    const { folder, add } = await setUp({ ...files, 'refs.bib': entry });
    const { citations } = await add('refs.bib');
    await rename(join(folder, 'disk'), join(folder, 'away'));
    expect([citations > 0, (await add('refs.bib')).citations]).toEqual([true, citations]);
  });
});
