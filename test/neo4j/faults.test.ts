/**
 * Ingests are killed, and the Neo4j server is cut off or killed, at random moments, while a second machine serves the same graph:
 * nothing that was confirmed is lost, and in the end the graph is the library's. `STEMMA_FAULT_ROUNDS` sets how often, `STEMMA_TEST_SEED`
 * strikes at the same moments again.
 */
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, inject, it } from 'vitest';
import { chanceOf } from '../standin/seeded.ts';
import { clearDatabase, connect, type Neo4jAddress, type Neo4jServer, startNeo4j } from '../support/neo4j-server.ts';
import { runCli, servedAt, startCli } from '../support/run-cli.ts';
import { seed } from '../support/seed.ts';
import { temporaryFolder } from '../support/temporary-store.ts';
import { Wire } from '../support/wire.ts';

const rounds = Number(process.env.STEMMA_FAULT_ROUNDS ?? 3);
const elsewhere = process.env.STEMMA_TEST_NEO4J_URL !== undefined;

/** Lists whose papers cite each other, so that each changes the works of those before. */
const titles = [
  'Paxos Made Live',
  'In Search of an Understandable Consensus Algorithm',
  'Dynamo',
  'Spanner',
  'ZooKeeper',
];
const victims = ['both', 'ingest', 'connection'] as const;
/** Starting it again takes longer than ten other rounds. Only a run that kills the server needs one of its own. */
const roundsToServerKill = 10;

it.skipIf(elsewhere)(
  `the graph is the library's after ${rounds} faults, on a second machine too (seed ${seed})`,
  { timeout: 600_000 + rounds * 300_000 },
  async () => {
    const own = rounds >= roundsToServerKill ? await startNeo4j() : undefined;
    const server = own ?? (await emptySharedServer());
    const wire = new Wire(new URL(server.url));
    const env = {
      STEMMA_STORE: await wire.listen(),
      STEMMA_NEO4J_USER: server.user,
      STEMMA_NEO4J_PASSWORD: server.password,
    };
    const [home, otherHome] = [await temporaryFolder(), await temporaryFolder()];
    const ingest = (list: string) => runCli(['ingest', list], { home, env });
    const confirmed = ['first.md', 'second.md'];
    let duration = 0;
    // The first one takes longer: the server plans its statements.
    for (const list of confirmed) {
      await writeFile(join(home, list), listOf('Paxos'));
      const started = Date.now();
      expect(await ingest(list)).toMatchObject({ code: 0 });
      duration = Date.now() - started;
    }
    const other = startCli(['serve', '--port', '0'], { home: otherHome, env });
    try {
      const url = await servedAt(other);
      for (let round = 0; round < rounds; round++) {
        const list = `list-${round}.md`;
        await writeFile(join(home, list), listOf(`${titles[round % titles.length]}`));
        const child = startCli(['ingest', list], { home, env });
        const closed = once(child, 'close');
        await sleep(duration * chanceOf(seed, round));
        const victim = victims[round % victims.length]!;
        if (victim !== 'connection') child.kill('SIGKILL');
        if (victim !== 'ingest') await wire.refuse();
        if (round % roundsToServerKill === roundsToServerKill - 1) await restart(own!);
        if (victim !== 'ingest') await wire.listen();
        const [code] = await closed;
        if (code === 0) confirmed.push(list);
      }
      const before = await runCli(['lists', '--json'], { home, env });
      expect(before.stdout.trim().split('\n').length).toBeGreaterThanOrEqual(confirmed.length);
      const lists = Array.from({ length: rounds }, (_, round) => `list-${round}.md`);
      expect(await runCli(['ingest', ...lists], { home, env })).toMatchObject({ code: 0 });
      expect(await runCli(['doctor'], { home, env })).toMatchObject({ code: 0, stdout: 'Nothing is wrong.\n' });
      const stats = JSON.parse((await runCli(['stats', '--json'], { home, env })).stdout);
      expect(stats.lists).toBe(rounds + 2);
      const { papers, citations } = stats;
      expect(await (await fetch(`${url}api/stats`)).json()).toMatchObject({ papers, citations, lists: rounds + 2 });
      // A library of its own would write over the other's graph.
      await writeFile(join(otherHome, 'first.md'), listOf('Paxos'));
      expect(await runCli(['ingest', 'first.md'], { home: otherHome, env })).toMatchObject({
        code: 2,
        stderr: expect.stringContaining('another library'),
      });
    } finally {
      other.kill('SIGKILL');
      await wire.refuse();
      await own?.stop();
    }
  },
);

async function emptySharedServer(): Promise<Neo4jAddress> {
  const driver = connect(inject('neo4j'));
  await clearDatabase(driver);
  await driver.close();
  return inject('neo4j');
}

async function restart(server: Neo4jServer): Promise<void> {
  await server.kill();
  await server.start();
}

function listOf(title: string): string {
  return `# About ${title}\n\n## Papers\n- ${title}\n- Time, Clocks, and the Ordering of Events in a Distributed System\n`;
}
