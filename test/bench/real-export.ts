/** The rows of `bench:ingest` for a real Web of Science export: this checkout beside another one and beside metaknowledge. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { nodeCost } from './command-cost.ts';
import { cpuOf, repeatedWork, tellsCpu } from './repeated-work.ts';

const metaknowledge = `import sys, time, metaknowledge
metaknowledge.VERBOSE_MODE = False
records = metaknowledge.RecordCollection()
for path in sys.argv[1:]: records |= metaknowledge.RecordCollection(path)
records.networkCitation()
print(time.process_time())`;

/** @param base a built checkout to compare with */
export async function measureExport(given: readonly string[], folder: string, base?: string): Promise<void> {
  // Copies, because a decision is written beside its list.
  const files = given.map((_, at) => join(folder, `export-${at + 1}.txt`));
  for (const [at, file] of files.entries()) await copyFile(given[at]!, file);
  const checkouts = base === undefined ? ['.'] : ['.', base];
  const homeOf = (checkout: string) => join(folder, `home-${checkouts.indexOf(checkout)}`);
  const run = (checkout: string, ...args: string[]) =>
    nodeCost([mainOf(checkout), ...args], { STEMMA_HOME: homeOf(checkout) });
  const row = async (name: string, measure: (checkout: string) => Promise<string>, peer = '') => {
    const cells: string[] = [];
    for (const checkout of checkouts) cells.push(await measure(checkout));
    console.log(`| ${name} | ${cells[0]} | ${cells[1] ?? ''} | ${peer} |`);
  };
  console.log(`| | this checkout | ${base ?? 'no --base'} | metaknowledge |\n| --- | --- | --- | --- |`);
  for (const part of files.length > 1 ? [files.slice(0, 1), files] : [files]) {
    const ingest = async (checkout: string) => {
      await rm(homeOf(checkout), { recursive: true, force: true });
      const { cost, output } = await run(checkout, 'ingest', ...part);
      const { size } = await stat(join(homeOf(checkout), 'stemma.db'));
      return `${cost}; a file of ${Math.round(size / 1e6)} MB; ${/[\d,]+ citations/.exec(output)?.[0]}`;
    };
    await row(`ingest of ${part.length} of ${files.length} files`, ingest, peerCost(part));
  }
  await row('first topics', async (checkout) => (await run(checkout, 'topics')).cost);
  const repeated: Record<string, number>[] = [];
  for (const checkout of checkouts) repeated.push(await repeatedWork(checkout, homeOf(checkout)));
  for (const name of Object.keys(repeated[0]!))
    await row(name, async (checkout) => `${repeated[checkouts.indexOf(checkout)]![name]!.toFixed(2)} s CPU`);
  const added = join(folder, 'one-record.txt');
  await writeFile(added, recordCiting(await readFile(files[0]!, 'utf8')));
  await row('one more record', async (checkout) => (await run(checkout, 'ingest', added)).cost);
  await row('one decision', (checkout) => decisionCost(checkout, homeOf(checkout)));
}

function mainOf(checkout: string): string {
  return join(checkout, 'dist/cli/main.js');
}

/** Reading the files and building their citation network. */
function peerCost(files: readonly string[]): string {
  const { status, stdout } = spawnSync('.cache/bench/python/bin/python', ['-c', metaknowledge, ...files], {
    encoding: 'utf8',
  });
  return status === 0
    ? `${Number(stdout.trim().split('\n').at(-1)).toFixed(1)} s CPU`
    : 'missing: test/bench/install-peers.sh';
}

/** An export of one record that cites the first record with a DOI. */
function recordCiting(text: string): string {
  const doi = /^DI (\S+)/m.exec(text)?.[1];
  if (doi === undefined) throw new Error('The first file is no Web of Science export with DOIs.');
  const record = `PT J\nAF Smith, Ann\nTI A further study\nSO GENE\nCR [Anonymous], DOI ${doi}\nPY 2024\nDI 10.1234/further\nER`;
  return `FN Clarivate Analytics Web of Science\nVR 1.0\n${record}\n\nEF\n`;
}

/** The server's CPU time for "not a paper" on a line of the longest list, and how long `/healthz` waited meanwhile. */
async function decisionCost(checkout: string, home: string): Promise<string> {
  const server = spawn(process.execPath, ['--import', tellsCpu, mainOf(checkout), 'serve', '--port', '0'], {
    env: { PATH: process.env.PATH, STEMMA_OFFLINE: '1', STEMMA_HOME: home },
    stdio: ['ignore', 'pipe', 'ignore', 'ipc'],
  });
  const ended = once(server, 'close');
  const cpu = () => cpuOf(server);
  let decisionsFile: string | undefined;
  try {
    const [said] = (await once(createInterface({ input: server.stdout! }), 'line')) as [string];
    const ask = async <T>(path: string, init?: RequestInit) => {
      const response = await fetch(/http\S+?(?=\/? )/.exec(said)![0] + path, init);
      if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
      return (await response.json()) as T;
    };
    const lists = await ask<{ items: { id: string; entries: number }[] }>('/api/lists');
    const path = `/api/lists/${lists.items.reduce((a, b) => (b.entries > a.entries ? b : a)).id}`;
    const { key } = (await ask<{ items: { key: string }[] }>(path)).items[0]!;
    // A server that has just started loads the graph.
    let before = await cpu();
    for (let earlier = 0; before - earlier > 0.02; before = await cpu()) {
      earlier = before;
      await sleep(1000);
    }
    const body = JSON.stringify({ key, notAPaper: true });
    const deciding = ask<{ file: string }>(`${path}/decisions`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body,
    });
    let longest = 0;
    while (decisionsFile === undefined) {
      const asked = performance.now();
      await ask('/healthz');
      longest = Math.max(longest, performance.now() - asked);
      decisionsFile = (await Promise.race([deciding, sleep(100)]))?.file;
    }
    return `${((await cpu()) - before).toFixed(1)} s CPU; /healthz waited ${(longest / 1000).toFixed(1)} s`;
  } finally {
    server.kill();
    await ended;
    if (decisionsFile !== undefined) await rm(decisionsFile);
  }
}
