/** A home that a release made opens whole. `test/neo4j/released.test.ts` does the same for Neo4j. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Connection } from '../../graph/sqlite/connection.ts';
import { ingest } from '../../ingest/pipeline/ingest.ts';
import { postedList } from '../../ingest/pipeline/list-input.ts';
import { readBibliographyLine } from '../../ingest/sources/bibliography/bibliography-line.ts';
import { smallBibliography } from '../support/small-bibliography.ts';
import { expectKeys, expectLists, expectNamesKept, expectWhole, fixture, homeWith, releases } from './releases.ts';

const none = { lists: [], collections: [], sources: [] };

describe.each(releases)('a home of release %s', (release) => {
  const { files, shown } = fixture(release, 'sqlite');

  it('opens whole', async () => {
    await expectWhole(await homeWith(files), shown);
  });

  it('keeps every id and citation key through new ingests', async () => {
    const place = await homeWith(files);
    const old = new Connection(join(place.home, 'stemma.db'));
    const ids = old.all('SELECT id FROM papers').flat();
    old.close();
    await expectNamesKept(place, shown, ids);
  });

  it('keeps a list and its decisions when it is posted again', async () => {
    const { home, open } = await homeWith(files);
    const stores = await open();
    const text = readFileSync(join(home, 'posted.md'), 'utf8');
    await ingest(stores, { ...none, home, lists: [await postedList({ name: 'My Seminar', text })] });
    await expectLists(stores, shown);
  });

  it('keeps its matches and citation keys when a source gives a paper another title and year', async () => {
    const place = await homeWith(files);
    const stores = await place.open();
    const title = 'Multileader Wide Lights: Ruling the Harbour with Quick Agreement';
    const line = { key: 'x', title, authors: ['Ines Varga'], year: 2000, doi: '10.1000/lantern', references: [] };
    await ingest(stores, { ...none, collections: [smallBibliography('new', [readBibliographyLine(line, 'new')])] });
    expect(stores.library.papers.find(['doi:10.1000/lantern']).get('doi:10.1000/lantern').title).toBe(title);
    await expectLists(stores, shown);
    await expectKeys(place, shown);
  });

  it('has each reference once in the counts of an ingest report', async () => {
    const { library } = await (await homeWith(files)).open();
    const { references, selfCitations, byRule } = library.works.evidenceCounts();
    const all = [...library.papers.allIds()].flatMap((id) => [
      ...library.papers.referencesTo(id, { limit: 99 }),
      ...library.papers.referencesOf(id).filter(({ paper }) => paper === null),
    ]);
    expect([references, selfCitations]).toEqual([all.length, 1]);
    for (const [name, count] of Object.entries(byRule))
      expect(all.filter(({ rule }) => rule === name)).toHaveLength(count);
  });

  it('can be restored as a backup', async () => {
    const place = await homeWith({ 'old.db': files['stemma.db'] });
    await place.stemma('restore old.db');
    await expectWhole(place, shown);
    expect(readdirSync(place.home).filter((name) => name.includes('restoring'))).toEqual([]);
  });
});

it('the next ingest applies a "same work" decision that is stored but not in force', async () => {
  const stores = await (await homeWith(fixture('557a6dd', 'sqlite').files)).open();
  const pair = ['doi:10.1000/a', 'doi:10.1000/b'];
  stores.library.lists.writeDecisions('coast', JSON.stringify({ version: 1, same: [pair] }));
  await ingest(stores, none);
  expect([...(await stores.graph.resolve(pair)).values()]).toEqual([pair[0], pair[0]]);
});

it("finds the works of 0.2 by today's keys, whatever keys that version stored", async () => {
  const place = await homeWith(fixture('557a6dd', 'sqlite').files);
  const old = new Connection(join(place.home, 'stemma.db'));
  old.exec('UPDATE form_keys SET key = key + 1');
  old.close();
  const { search } = (await place.open()).library;
  expect(search.papersWith(search.titleKeys('Tidal Clocks for Coastal Networks'), 1)).toMatchObject([
    { id: 'doi:10.1000/a' },
  ]);
});

describe('a file of 0.1', () => {
  const { files, shown } = fixture('88d1ac1', 'sqlite');

  it('is migrated beside the safety copy of an earlier migration, which stays', async () => {
    const place = await homeWith({ ...files, 'stemma-before-library.db': btoa('earlier') });
    expect((await place.stemma('stats')).stderr).toContain('stemma-before-library-2.db');
    expect(readFileSync(join(place.home, 'stemma-before-library.db'), 'utf8')).toBe('earlier');
  });

  it('takes a decision on a pair from its file when the store has lost it', async () => {
    const place = await homeWith(files);
    const old = new Connection(join(place.home, 'stemma.db'));
    old.exec("UPDATE decisions SET body = json_quote('' || json_remove(body ->> '$', '$.same'))");
    old.close();
    await expectLists(await place.open(), shown);
  });

  it('opens where STEMMA_STORE names it', async () => {
    const { home, stemma } = await homeWith(
      { 'graphs/mine.db': files['stemma.db'] },
      { STEMMA_STORE: 'graphs/mine.db' },
    );
    expect(JSON.parse((await stemma('stats --json')).stdout).papers).toBe(shown.stats.papers);
    expect(readdirSync(home)).not.toContain('stemma.db');
  });
});
