import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { importSnapshot } from '../../../../../ingest/pipeline/import/import-snapshot.ts';
import { ingest } from '../../../../../ingest/pipeline/ingest.ts';
import { isOtherWork, toDescribed } from '../../../../../ingest/works/merge/borrowed-identifiers.ts';
import { smallBibliography } from '../../../../support/small-bibliography.ts';
import { temporaryStores } from '../../../../support/temporary-store.ts';
import { mockHosts, study } from '../online/mock-hosts.ts';

const paxos = '10.1145/279227.279229';
const generals = '10.1145/357172.357176';
const clocks = 'Time, Clocks, and the Ordering of Events in a Distributed System';
const savedRecords = `FN Clarivate Analytics Web of Science
VR 1.0
PT J
AU Berg, A
TI Salt wedges in tidal rivers
SO MUD LETTERS
CR Holm E, 2004, OIKOS, V106, P1
PY 2011
DI 10.4321/ml.4.1
ER

EF`;

function add(stores, name, text, sources = []) {
  return ingest(stores, { lists: [{ origin: `/lists/${name}`, name, text }], collections: [], sources });
}

const origins = {
  import: {
    doi: '10.4321/ml.4.1',
    title: 'Salt wedges in tidal rivers',
    add: (stores) =>
      importSnapshot(stores, [fileURLToPath(new URL('../../../../fixtures/openalex-work.jsonl', import.meta.url))], {}),
  },
  export: {
    doi: '10.4321/ml.4.1',
    title: 'Salt wedges in tidal rivers',
    add: (stores) => add(stores, 'savedrecs.txt', savedRecords),
  },
  source: {
    doi: paxos,
    title: 'The part-time parliament',
    add: (stores) => ingest(stores, { lists: [], collections: [smallBibliography()], sources: [] }),
  },
};

it.each([
  ['import', 'before'],
  ['import', 'after'],
  ['export', 'before'],
  ['export', 'after'],
  ['source', 'before'],
  ['source', 'after'],
])('an entry with a wrong DOI leaves alone the paper of the %s that comes %s it', async (origin, order) => {
  const { doi, title, add: addPaper } = origins[origin];
  const stores = await temporaryStores();
  const text = `@inproceedings{noor, title={Oyster reefs as living breakwaters}, author={Noor, Samir}, year=2019, doi={${doi}}}`;
  if (order === 'before') await addPaper(stores);
  const { lists } = await add(stores, 'mine.bib', text);
  if (order === 'after') await addPaper(stores);
  else expect(lists[0].warnings).toEqual([expect.stringMatching(/^line 1 says "Oyster .* leads to .* kept apart\.$/)]);
  const [own] = stores.library.lists.find(lists[0].id).entries[0].papers;
  const papers = await stores.graph.papers([`doi:${doi}`, own]);
  expect(papers.get(`doi:${doi}`).title.toLowerCase()).toBe(title.toLowerCase());
  expect(papers.get(`doi:${doi}`).citationKey).toMatch(/^[a-z]+\d{4}(?:salt|part)$/);
  expect(papers.get(own)).toMatchObject({ title: 'Oyster reefs as living breakwaters', citationKey: 'noor' });
  expect(papers.get(own).identifiers).toEqual({});
});

it.each([
  ['a.bib', `@article{k, title={${clocks}}, author={Lamport, L.}, year=1978, doi={${generals}}}`],
  ['a.md', `- [${clocks}](https://doi.org/${generals})`],
])('an entry of %s with a wrong DOI means the paper of its title', async (name, text) => {
  const stores = await temporaryStores();
  const { lists } = await add(stores, name, text, [smallBibliography()]);
  expect(stores.library.lists.find(lists[0].id).entries[0].papers).toEqual(['doi:10.1145/359545.359563']);
});

it('the text of a link does not replace the title of an imported paper', async () => {
  const { doi, title, add: addPaper } = origins.import;
  const stores = await temporaryStores();
  await addPaper(stores);
  await add(stores, 'mine.md', `- [Oysters](https://doi.org/${doi})`);
  expect((await stores.graph.papers([`doi:${doi}`])).get(`doi:${doi}`)).toMatchObject({ title, status: 'full' });
});

it('the sources are asked for the title of an entry with a wrong DOI', async () => {
  const oysters = { title: 'Oyster reefs as living breakwaters', authors: ['Samir Noor'] };
  const hosts = await mockHosts([study(1), study(2, oysters)]);
  const entry = `@article{k, title={${oysters.title}}, author={Noor, Samir}, year=2000, doi={10.1234/1}}`;
  expect((await hosts.ingest([entry], { name: 'a.bib' })).papers).toEqual(['doi:10.1234/2']);
});

it.each([
  ['other authors and one shared word', true, { title: 'Tidal power in cold seas', authors: ['Eva Holm'] }],
  ['another paper of the author', true, { title: 'Oyster reefs as breakwaters' }],
  ['a title alone', true, { title: 'Oyster reefs as living breakwaters', authors: [] }],
  ['the title with other authors', false, { authors: ['Eva Holm'] }],
  ['a translation', false, { title: 'Salzkeile in der Unterelbe' }],
  ['another script', false, { title: '潮汐河流中的盐水楔', authors: ['安娜'] }],
  ['another title on the same pages', false, { title: 'Estuarine stratification', print: { pages: '11-19' } }],
  ['a retitled preprint', false, { title: 'Estuarine stratification', type: 'article' }],
  ['a nickname', false, { title: 'SWTR', authors: [] }],
])('%s: another work than the record is %s', (_, expected, own) => {
  const record = { title: 'Salt wedges in tidal rivers', authors: ['Anna Berg'], year: 2011, type: 'article-journal' };
  const described = (paper) => toDescribed({ ...paper, authors: paper.authors.map((name) => ({ name })) });
  expect(isOtherWork(described({ ...record, ...own }), described({ ...record, print: { pages: '11' } }))).toBe(
    expected,
  );
});
