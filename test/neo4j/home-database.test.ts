import { expect, it, onTestFinished } from 'vitest';
import { openStore } from '../../graph/store/open-store.ts';
import { startNeo4j } from '../support/neo4j-server.ts';
import { storedPaper } from '../support/store-fixtures.ts';

it.skipIf(process.env.STEMMA_TEST_NEO4J_URL !== undefined)(
  'uses the home database of a server that has none named neo4j, as on Aura',
  { timeout: 300_000 },
  async () => {
    const server = await startNeo4j({ database: 'a1b2c3d4' });
    onTestFinished(() => server.stop());
    for (const [at, scheme] of ['bolt', 'neo4j'].entries()) {
      const store = await openStore(server.url.replace('bolt', scheme), server);
      await store.apply({ papers: [storedPaper(scheme)] });
      expect(await store.size()).toMatchObject({ papers: at + 1 });
      await store.close();
    }
    await expect(openStore(server.url, { ...server, database: 'neo4j' })).rejects.toThrow('has no database "neo4j"');
  },
);
