/** Neo4j stores of the releases open whole, and no graph is replaced that a library cannot restore. */
import { join } from 'node:path';
import { afterAll, describe, expect, inject, it } from 'vitest';
import { openStore } from '../../graph/store/open-store.ts';
import { migrateNeo4j } from '../../ingest/library/upgrade/former-neo4j.ts';
import { dumpDatabase, loadDatabase, resetDatabase } from '../released/neo4j-dump.mjs';
import { expectNamesKept, expectWhole, fixture, homeWith, releases } from '../released/releases.ts';
import { contentsOf } from '../support/library-contents.ts';
import { connect } from '../support/neo4j-server.ts';

const server = inject('neo4j');
const driver = connect(server);
const settings = { STEMMA_STORE: server.url, STEMMA_NEO4J_USER: server.user, STEMMA_NEO4J_PASSWORD: server.password };
const count = async (pattern) => (await driver.executeQuery(`RETURN COUNT { ${pattern} }`)).records[0].get(0);
const addNote = () =>
  driver.executeQuery("MATCH (p:Paper {id: 'doi:10.1000/root'}) CREATE (:Note)-[:ABOUT]->(p), (:Paper {id: 'mine'})");

afterAll(async () => {
  await resetDatabase(driver);
  await driver.close();
});

async function storeOf(release, moreFiles = {}) {
  const { database, files, shown } = fixture(release, 'neo4j');
  await loadDatabase(driver, database);
  return { ...(await homeWith({ ...files, ...moreFiles }, settings)), shown };
}

describe.each(releases)('a store of release %s', (release) => {
  it('opens whole', async () => {
    const place = await storeOf(release);
    await expectWhole(place, place.shown);
  });

  it('keeps every id and citation key through new ingests', async () => {
    const place = await storeOf(release);
    const { records } = await driver.executeQuery('MATCH (p:Paper) RETURN p.id');
    await expectNamesKept(
      place,
      place.shown,
      records.map((row) => row.get(0)),
    );
  });
});

describe('a store of 0.1', () => {
  /** Migrates with another last step. */
  const migrateWith = ({ home }, remove) =>
    openStore(server.url, {
      ...server,
      migrate: (graph) =>
        migrateNeo4j({ ...graph, remove: (saved) => remove(graph, saved) }, join(home, 'stemma.db'), () => {}),
    });

  it('is migrated by copy to what its SQLite twin has, and leaves a backup', async () => {
    const place = await storeOf('88d1ac1');
    await place.stemma('copy', server.url);
    const { papers, citations, records, references } = await contentsOf(
      await (await homeWith(fixture('88d1ac1', 'sqlite').files)).open(),
    );
    expect(await contentsOf(await place.open())).toMatchObject({ papers, citations, records, references });
    const elsewhere = await homeWith();
    await elsewhere.stemma('restore', join(place.home, 'stemma-from-neo4j.db'));
    await expectWhole(elsewhere, place.shown);
  });

  it('is added to a library that has lists of the same ids', async () => {
    const place = await storeOf('88d1ac1', fixture('557a6dd', 'sqlite').files);
    const { graph, library } = await place.open();
    expect((await graph.lists()).map(({ id }) => id)).toEqual([
      'coast',
      'coast-2',
      'own',
      'own-2',
      'seminar',
      'seminar-2',
    ]);
    expect(library.lists.decisions().get('seminar-2')).toContain('notAPaper');
  });

  it('stays if it is written to during the migration, and nothing is doubled by the next', async () => {
    const place = await storeOf('88d1ac1');
    const migration = migrateWith(place, async (graph, saved) => {
      await driver.executeQuery('MATCH (m:Meta) SET m.version = m.version + 1');
      await graph.remove(saved);
    });
    await expect(migration).rejects.toThrow('changed during the migration');
    expect(await count('(:Paper)')).toBe(place.shown.stats.papers);
    await expectWhole(place, place.shown);
  });

  it('is completed, by its own library only, after a crash during the removal', async () => {
    const place = await storeOf('88d1ac1');
    const migration = migrateWith(place, async (_, saved) => {
      await driver.executeQuery('MATCH (m:Meta), (p:Paper) SET m.savedIn = $savedIn DETACH DELETE p', saved);
      throw new Error('crash');
    });
    await expect(migration).rejects.toThrow('crash');
    await expect((await homeWith({}, settings)).stemma('stats')).rejects.toThrow('into another library');
    await expectWhole(place, place.shown);
  });

  it('with additions is left unchanged until --replace is given', async () => {
    const place = await storeOf('88d1ac1');
    await addNote();
    const before = await dumpDatabase(driver);
    await expect(place.stemma('copy', server.url)).rejects.toThrow(':ABOUT relationships, :Paper nodes');
    expect(await dumpDatabase(driver)).toEqual(before);
    await place.stemma('copy --replace', server.url);
    await expectWhole(place, place.shown);
  });
});

describe('restore', () => {
  const old = fixture('88d1ac1', 'sqlite');
  const backup = { 'old.db': old.files['stemma.db'] };

  it('reports a graph of another library, which only copy --replace replaces', async () => {
    await storeOf('557a6dd');
    const before = await dumpDatabase(driver);
    const place = await homeWith(backup, settings);
    expect(await place.stemma('restore old.db')).toMatchObject({
      status: 3,
      stderr: expect.stringContaining('another library'),
    });
    await expect(place.stemma('copy', server.url)).rejects.toThrow('another library');
    expect(await dumpDatabase(driver)).toEqual(before);
    await place.stemma('copy --replace', server.url);
    await expectWhole(place, old.shown);
  });

  it('refills the graph of the library that it replaces, and keeps what users added there', async () => {
    const place = await storeOf('557a6dd', backup);
    await place.stemma('import graph.net');
    await addNote();
    expect(await place.stemma('restore old.db')).toMatchObject({ status: 0 });
    expect([await count('(:Note)-->(:Paper)'), await count("(:Paper {id: 'mine'})")]).toEqual([1, 1]);
    await driver.executeQuery("MATCH (p:Paper {id: 'mine'}) DELETE p");
    await expectWhole(place, old.shown);
  });
});

it('refuses a database whose :Author nodes are not ours, since filling would delete them', async () => {
  await resetDatabase(driver);
  await driver.executeQuery("CREATE (:Author {name: 'Theirs'})");
  await expect(openStore(server.url, server)).rejects.toThrow(':Author nodes that Stemma did not write');
});
