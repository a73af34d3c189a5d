/** The whole pipeline on Neo4j: the bundled list and collection, and the same bytes as from the embedded store. */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, inject, it } from 'vitest';
import { readmeQueries } from '../support/neo4j/readme-queries.ts';
import { clearDatabase, connect } from '../support/neo4j-server.ts';
import { addDemo, runCli, servedAt, startCli } from '../support/run-cli.ts';
import { smallList } from '../support/small-bibliography.ts';
import { Wire } from '../support/wire.ts';

const server = inject('neo4j');
const neo4j = {
  STEMMA_STORE: server.url,
  STEMMA_NEO4J_USER: server.user,
  STEMMA_NEO4J_PASSWORD: server.password,
};
let home: string;

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'stemma-neo4j-'));
  const driver = connect(server);
  await clearDatabase(driver);
  await driver.close();
});
afterAll(() => rm(home, { recursive: true, force: true }));

/** More papers than one transaction of a copy takes, but few citations: the demo would take a minute to copy twice. */
async function useLighterLibrary(): Promise<void> {
  await rm(home, { recursive: true });
  await mkdir(home);
  const pairs = Array.from({ length: 2_600 }, (_, at) => `10.1000/a${at},10.1000/b${at}\n`);
  await writeFile(join(home, 'pairs.csv'), `citing,cited\n${pairs.join('')}`);
  await writeFile(join(home, 'list.md'), smallList);
  expect(await runCli(['import', 'pairs.csv'], { home })).toMatchObject({ code: 0 });
  expect(await runCli(['ingest', 'list.md'], { home })).toMatchObject({ code: 0 });
}

describe('everything runs on Neo4j when STEMMA_STORE says so', () => {
  it('ingests the bundled list and collection, twice, and exports what SQLite exports, byte for byte', {
    timeout: 900_000,
  }, async () => {
    const sqlite = { home };
    const onNeo4j = { home, env: neo4j };
    await addDemo(home);
    const first = await runCli(['ingest', '--bundled'], onNeo4j);
    expect(first).toMatchObject({ code: 0 });
    const again = await runCli(['ingest', '--bundled'], onNeo4j);
    expect(again.stdout).toMatch(/^The graph has not changed/m);
    expect(await runCli(['doctor'], onNeo4j)).toMatchObject({ code: 0, stdout: 'Nothing is wrong.\n' });
    for (const args of [
      ['--all', '--format', 'csl-json'],
      ['--list', 'distributed-systems', '--format', 'bibtex'],
    ]) {
      const [here, there] = [await runCli(['export', ...args], sqlite), await runCli(['export', ...args], onNeo4j)];
      expect(there.code).toBe(0);
      expect(there.stdout === here.stdout && here.stdout.length > 1000).toBe(true);
    }
  });

  it('gives rows for every query of graph/README.md on the bundled graph', async () => {
    const driver = connect(server);
    for (const { purpose, statement } of readmeQueries) {
      expect((await driver.executeQuery(statement)).records.length, purpose).toBeGreaterThan(0);
    }
    await driver.close();
  });

  it('serves the same answers as from SQLite', async () => {
    const ask = async (env: Readonly<Record<string, string>>) => {
      const child = startCli(['serve', '--port', '0'], { home, env });
      try {
        const url = await servedAt(child);
        const answers = [];
        for (const path of [
          'api/papers/doi:10.1145%2F279227.279229/descendants?depth=2',
          'api/papers/10.1145%2F279227.279229/ancestors?depth=3&limit=50',
          'api/papers?q=paxos',
          'api/papers?q=consensus%20lamport',
          'api/lists/distributed-systems',
        ]) {
          answers.push(await (await fetch(`${url}${path}`)).json());
        }
        return answers;
      } finally {
        child.kill('SIGTERM');
      }
    };
    const [here, there] = [await ask({}), await ask(neo4j)];
    expect(there).toEqual(here);
  });

  it('deletes a graph of an earlier Stemma only with --replace', async () => {
    await useLighterLibrary();
    const driver = connect(server);
    await clearDatabase(driver);
    await driver.executeQuery("CREATE (:Meta {id: 'stemma', schema: 1}), (:Paper {id: 'only-here'})");
    const before = await runCli(['stats'], { home, env: neo4j });
    expect(before).toMatchObject({ code: 1, stderr: expect.stringContaining(`stemma copy ${server.url}`) });
    const { STEMMA_STORE: _, ...account } = neo4j;
    expect(await runCli(['copy', server.url], { home, env: account })).toMatchObject({ code: 1 });
    expect((await driver.executeQuery("MATCH (p:Paper {id: 'only-here'}) RETURN p")).records).toHaveLength(1);
    await driver.close();
    // Two at once: the second waits, where it would clear what the first has written.
    const copies = ['first', 'second'].map(() => runCli(['copy', server.url, '--replace'], { home, env: account }));
    for (const { code, stderr } of await Promise.all(copies)) expect(code, stderr).toBe(0);
    expect(await runCli(['doctor'], { home, env: neo4j })).toMatchObject({ code: 0, stdout: 'Nothing is wrong.\n' });
    const [here, there] = [
      await runCli(['stats', '--json'], { home }),
      await runCli(['stats', '--json'], { home, env: neo4j }),
    ];
    const size = ({ stdout }: { stdout: string }) => {
      const { papers, citations, lists } = JSON.parse(stdout);
      return { papers, citations, lists };
    };
    expect(size(there)).toEqual(size(here));
    expect(size(there).papers).toBeGreaterThan(5_200);
  });

  it('shows what was ingested while the server was away, when it is back', async () => {
    const wire = new Wire(new URL(server.url));
    const env = { ...neo4j, STEMMA_STORE: await wire.listen() };
    const child = startCli(['serve', '--port', '0'], { home, env });
    try {
      const url = await servedAt(child);
      await wire.refuse();
      await writeFile(join(home, 'away.md'), '# Away\n- Paxos Made Simple\n');
      const ingest = await runCli(['ingest', 'away.md'], { home, env });
      expect(ingest).toMatchObject({ code: 0, stdout: expect.stringContaining('the graph follows later') });
      expect((await fetch(`${url}api/lists/away`)).status).toBe(503);
      await wire.listen();
      await expect.poll(async () => (await fetch(`${url}api/lists/away`)).status, { timeout: 60_000 }).toBe(200);
    } finally {
      child.kill('SIGKILL');
      await wire.refuse();
    }
  });

  it('a wrong password is said on the first attempt, without repeating it', async () => {
    const env = { ...neo4j, STEMMA_NEO4J_PASSWORD: 'not-the-password' };
    const result = await runCli(['stats'], { home, env });
    expect(result).toMatchObject({ code: 1, stdout: '' });
    expect(result.stderr).toMatch(/wrong user or password/i);
    expect(result.stderr).not.toContain('not-the-password');
  });
});
