import { expect, it } from 'vitest';
import { checkList } from '../../../../../ingest/pipeline/check/check-list.ts';
import { ingest } from '../../../../../ingest/pipeline/ingest.ts';
import { temporaryStores } from '../../../../support/temporary-store.ts';

/** Ingests the files in order; the entries are those of the last. */
async function ingested(files: Record<string, string>) {
  const stores = await temporaryStores();
  let list = '';
  for (const [name, text] of Object.entries(files)) {
    const report = await ingest(stores, {
      lists: [{ origin: `/lists/${name}`, name, text }],
      collections: [],
      sources: [],
    });
    list = report.lists[0]!.id;
  }
  return { stores, list, entries: stores.library.lists.find(list)!.entries };
}

const bib = (type: string, shared: string, ...own: string[]) =>
  own.map((fields, at) => `@${type}{k${at}, author={Berg, Anna}, year=2019, ${shared}, ${fields}}\n`).join('');

it.each([
  [
    'chapters with the DOI of their book',
    bib('incollection', 'doi={10.4321/book}', 'title={Tidal mixing in estuaries}', 'title={Salt wedges under ice}'),
  ],
  [
    'editorials of two issues',
    bib('article', 'title={Editorial}, journal={Coasts}', 'number=1, pages=1', 'number=2, pages=99'),
  ],
  [
    'columns of two issues',
    bib('article', 'title={News from the harbour}, journal={Coasts}', 'number=1, pages=1', 'number=2, pages=99'),
  ],
  [
    'parts of a series',
    bib('misc', 'note={x}', 'title={Call Me Maybe: Cassandra}', 'title={Call Me Maybe: ZooKeeper}'),
  ],
])('%s are two papers', async (_, text) => {
  const { entries } = await ingested({ 'a.bib': text });
  expect(new Set(entries.flatMap(({ papers }) => papers)).size).toBe(2);
});

it('identifiers of different schemes in a row are a paper each', async () => {
  const { entries } = await ingested({ 'a.txt': '10.4321/a, arXiv:2103.99901' });
  expect(entries[0]!.papers).toEqual(['doi:10.4321/a', 'arxiv:2103.99901']);
});

it.each([
  ['Cheap Paxos, DSN 2004', 'matched'],
  ['Cheap Paxos', 'ambiguous'],
  ['Call Me Maybe: Cassandra', 'unresolved'],
  ['Kyle Kingsbury. Call Me Maybe: Cassandra. 2013', 'unresolved'],
  ['Distributed Systems for Fun and Profit', 'unresolved'],
])('"%s" is %s among works that are only cited', async (line, status) => {
  const known = `- [Cheap Paxos](https://doi.org/10.4321/a), Leslie Lamport, 2004
- [Call Me Maybe: ZooKeeper](https://doi.org/10.4321/b), Kyle Kingsbury, 2013
- [Distributed Systems](https://doi.org/10.4321/c), Sape Mullender, 1993`;
  const { entries } = await ingested({ 'known.md': known, 'a.txt': line });
  expect(entries[0]!.status).toBe(status);
});

it('a check reports every duplicate of two joined exports', async () => {
  const titles = ['Tidal mixing in estuaries', 'Salt wedges under ice', 'A handbook of sediments'].map(
    (title) => `title={${title}}`,
  );
  const { stores, list } = await ingested({ 'a.bib': bib('article', 'journal={Coasts}', ...titles, ...titles) });
  const { findings } = await checkList(stores, { list, sources: [], links: null });
  expect(findings.filter(({ kind }) => kind === 'repeated').map(({ line }) => line)).toEqual([4, 5, 6]);
});
