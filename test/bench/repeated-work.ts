/** The rows of `bench:ingest` for work that a reader waits for again and again: starts, clusters and trees. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { nodeCost } from './command-cost.ts';

/** Answers each message with the CPU time of the process, in seconds. */
const tellsCpu = `data:text/javascript,process.on('message', () => {
  const { user, system } = process.cpuUsage(); process.send((user + system) / 1e6); }); process.channel.unref();`;
/** Each process, also one that the server starts, adds its CPU time to a file when it ends. */
const logsCpu = `import { appendFileSync } from 'node:fs'; import { isMainThread } from 'node:worker_threads';
  if (isMainThread) process.on('exit', () => {
  const { user, system } = process.cpuUsage(); appendFileSync(process.env.CPU_LOG, (user + system) / 1e6 + ' '); });`;

const pageRequests = ['/api/stats', '/api/lists', '/api/clusters?stubs=true', '/api/field?limit=300'];
const treeCount = 6;

/** CPU seconds by row. @param home filled, and `topics` was asked once */
export async function repeatedWork(checkout: string, home: string): Promise<Record<string, number>> {
  const main = join(checkout, 'dist/cli/main.js');
  const run = async (...args: string[]) => (await nodeCost([main, ...args], { STEMMA_HOME: home })).cpu;
  const openPage = async (ask: Ask) => {
    for (const path of pageRequests) await ask(path);
  };
  const [first, again, helps]: [number[], number[], number[]] = [[], [], []];
  await served(main, 'serve', home, async (ask, server) => {
    await openPage(ask);
    const { items } = await ask<{ items: { paper: { id: string } }[] }>(`/api/most-cited?limit=${treeCount}`);
    // With another limit, because the server keeps whole responses by their URL.
    for (const [at, times] of [first, again].entries()) {
      for (const { paper } of items) {
        const before = await cpuOf(server);
        await ask(`/api/stemma?direction=descendants&limit=${90 + at}&id=${encodeURIComponent(paper.id)}`);
        times.push((await cpuOf(server)) - before);
      }
    }
  });
  while (helps.length < 7) helps.push(await run('--help'));
  const empty = `${home}-demo`;
  await rm(empty, { recursive: true, force: true });
  return {
    '`topics` again': await run('topics'),
    "restart of the server, with the page's first requests": await served(main, 'serve', home, openPage),
    '`stemma start` on the demo, new home': await served(main, 'start', empty, openPage),
    'a first tree in the server (median)': median(first),
    'the same tree again (median)': median(again),
    '`--help` (median)': median(helps),
  };
}

/** Posts the `body`, if there is one. A stream of events is read to its end. */
type Ask = <T>(path: string, body?: object) => Promise<T>;

/** Runs a server for some requests. @returns the CPU seconds of all its processes */
export async function served(
  main: string,
  command: string,
  home: string,
  use: (ask: Ask, server: ChildProcess) => Promise<void>,
) {
  const log = `${home}-cpu.txt`;
  await writeFile(log, '');
  const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(logsCpu)}`;
  const server = spawn(process.execPath, ['--import', tellsCpu, main, command, '--port', '0'], {
    env: { PATH: process.env.PATH, STEMMA_OFFLINE: '1', STEMMA_HOME: home, NODE_OPTIONS, CPU_LOG: log },
    stdio: ['ignore', 'pipe', 'ignore', 'ipc'],
  });
  const ended = once(server, 'close');
  try {
    const [said] = (await once(createInterface({ input: server.stdout! }), 'line')) as [string];
    const ask: Ask = async <T>(path: string, body?: object) => {
      const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
      const response = await fetch(/http\S+?(?=\/? )/.exec(said)![0] + path, body && post);
      if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
      return (await (response.headers.get('content-type')?.includes('json') ? response.json() : response.text())) as T;
    };
    await use(ask, server);
  } finally {
    server.kill();
    await ended;
  }
  return (await readFile(log, 'utf8')).split(' ').reduce((sum, seconds) => sum + Number(seconds), 0);
}

export async function cpuOf(server: ChildProcess): Promise<number> {
  server.send('cpu');
  return (await once(server, 'message'))[0] as number;
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1]!;
}
