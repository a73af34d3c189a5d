/**
 * The journeys on a real Neo4j: the page cannot tell which store it stands on. Needs what `test/support/neo4j/fetch.sh` needs
 * (Java and Maven, or jars that were fetched before); without, it is skipped and says why, but never in CI.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Neo4jServer, startNeo4j } from '../support/neo4j-server.ts';
import { addDemo, runCli } from '../support/run-cli.ts';
import { demo, journeys } from './journeys.ts';
import { type Served, serve } from './served.ts';
import { expect, test } from './support.ts';
import { walkJourneys } from './walk-journeys.ts';

/** Starting the server and reading the bundled list in take a minute or two. */
const patience = 600_000;

test.describe('on Neo4j', () => {
  let neo4j: Neo4jServer | undefined;
  let served: Served | undefined;
  let whyNot: string | undefined;
  const home = mkdtempSync(join(tmpdir(), 'stemma-browser-neo4j-'));

  test.beforeAll(async () => {
    test.setTimeout(patience);
    try {
      neo4j = await startNeo4j();
    } catch (error) {
      if (process.env.CI !== undefined) throw error;
      whyNot = error instanceof Error ? error.message : String(error);
      return;
    }
    const env = {
      STEMMA_STORE: neo4j.url,
      STEMMA_NEO4J_USER: neo4j.user,
      STEMMA_NEO4J_PASSWORD: neo4j.password,
    };
    await addDemo(home);
    const copied = await runCli(['copy', neo4j.url], { home, env });
    expect(copied, copied.stderr).toMatchObject({ code: 0 });
    served = await serve(home, { env });
    // The page waits for the subjects, which a server looks for as soon as it runs: here beside a database that shares its cores.
    await fetch(`${served.url}/api/clusters?stubs=true`);
  });

  test.afterAll(async () => {
    await served?.stop();
    await neo4j?.stop();
    rmSync(home, { recursive: true, force: true });
  });

  test.describe.configure({ timeout: patience });
  test.beforeEach(() => test.skip(whyNot !== undefined, whyNot));

  test('the server says that it stands on Neo4j', async ({ request }) => {
    const stats = (await (await request.get(`${served!.url}/api/stats`)).json()) as { store: string };
    expect(stats.store).toContain('neo4j');
  });

  walkJourneys(
    journeys.filter(({ needsCopy }) => !needsCopy),
    demo,
    'mouse',
    () => served!.url,
  );
});
