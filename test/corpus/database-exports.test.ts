/** Real exports of databases. Their own DOIs say which citations the other rules must find. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ingest } from '../../ingest/pipeline/ingest.ts';
import { describeCorpus } from '../support/corpus.ts';
import { readFileOf } from '../support/read-file.ts';
import { temporaryStores } from '../support/temporary-store.ts';

async function citationsAmongRecords(text: string): Promise<string[]> {
  const stores = await temporaryStores();
  const { lists } = await ingest(stores, { lists: [{ origin: 'a', name: 'a', text }], collections: [], sources: [] });
  const ids = stores.library.lists.entries(lists[0].id).flatMap(({ papers }) => papers);
  const { citations } = stores.library.papers.connected(ids);
  return citations.filter(({ cited }) => ids.includes(cited)).map(({ citing, cited }) => `${citing} ${cited}`);
}

describeCorpus('exports of databases', (path) => {
  const textOf = (name: string) => readFileSync(path('brought/public', name), 'utf8');

  it.each(Object.entries({ scopus: 10, openalex: 9, 'openalex-web': 8, zotero: 10, ieee: 10, pubmed: 10, lens: 8 }))(
    '%s.csv gives its %i papers with title, authors, year and DOI',
    async (name, count) => {
      const { entries } = await readFileOf(name, textOf(`${name}.csv`));
      expect(entries.map(({ title, authors, year, doi }) => Boolean(title && authors[0] && year && doi))).toEqual(
        Array(count).fill(true),
      );
    },
  );

  it('finds nine in ten citations of Web of Science without their DOIs, and no others', async () => {
    const text = textOf('wos-references.bib');
    const all = await citationsAmongRecords(text);
    const found = await citationsAmongRecords(text.replace(/, DOI .*\./g, '.'));
    expect(all.length).toBeGreaterThanOrEqual(42);
    expect(all).toEqual(expect.arrayContaining(found));
    expect(found.length / all.length).toBeGreaterThanOrEqual(0.9);
  });

  it.each([
    ['scopus-references.bib', 61],
    ['scopus-references-table.csv', 15],
  ])('%s gives its %i citations', async (name, count) => {
    expect((await citationsAmongRecords(textOf(name))).length).toBeGreaterThanOrEqual(count);
  });
});
