/** What needs a server of its own: a database with another name, and a kill. */
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { openNeo4jStore } from '../../graph/store/neo4j/neo4j-store.ts';
import { openStore } from '../../graph/store/open-store.ts';
import { connect, emptyGraph, type Neo4jServer, startNeo4j } from '../support/neo4j-server.ts';
import { citation, collect, storedPaper } from '../support/store-fixtures.ts';

describe.skipIf(process.env.STEMMA_TEST_NEO4J_URL !== undefined)('a store', () => {
  let server: Neo4jServer;
  beforeAll(async () => {
    server = await startNeo4j({ database: 'a1b2c3d4' });
  });
  beforeEach(async () => {
    const admin = connect(server);
    await emptyGraph(admin);
    await admin.close();
  });
  afterAll(() => server?.stop());

  it('uses the home database of a server that has none named neo4j, as on Aura', async () => {
    for (const [at, scheme] of ['bolt', 'neo4j'].entries()) {
      const store = await openStore(server.url.replace('bolt', scheme), server);
      await store.apply({ papers: [storedPaper(scheme)] });
      expect(await store.size()).toMatchObject({ papers: at + 1 });
      await store.close();
    }
    await expect(openStore(server.url, { ...server, database: 'neo4j' })).rejects.toThrow('has no database "neo4j"');
  });

  it('keeps every confirmed change when the server is killed, and answers again without being reopened', async () => {
    const store = await openNeo4jStore(server);
    const id = (at: number) => `doi:10.1000/${at}`;
    let confirmed = 0;
    let version = 0;
    const writing = (async () => {
      for (let at = 0; ; at++) {
        const papers = [storedPaper(id(at))];
        const citations = at === 0 ? [] : [citation(id(at), id(at - 1))];
        version = (await store.apply({ papers, citations })).version;
        confirmed = at + 1;
      }
    })();
    const failed = writing.catch((error: unknown) => error);
    while (confirmed < 20) await new Promise((resolve) => setTimeout(resolve, 10));
    await server.kill();
    expect(await failed).toMatchObject({ code: 'store-unavailable' });
    await server.start();
    const found = await collect(store.allPapers());
    // The last call may have been committed without its confirmation reaching us; nothing is half there.
    expect([confirmed, confirmed + 1]).toContain(found.length);
    expect(await store.version()).toBe(version + found.length - confirmed);
    expect(await collect(store.allCitations())).toHaveLength(found.length - 1);
    await store.close();
  });
});
