/** The rows of `bench:ingest` for a real Web of Science export: this checkout beside another one and beside metaknowledge. */
import { spawnSync } from 'node:child_process';
import { copyFile, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { nodeCost } from './command-cost.ts';
import { load, loadSentence } from './machine.ts';
import { cpuOf, repeatedWork, served } from './repeated-work.ts';

const metaknowledge = `import sys, time, metaknowledge
metaknowledge.VERBOSE_MODE = False
records = metaknowledge.RecordCollection()
for path in sys.argv[1:]: records |= metaknowledge.RecordCollection(path)
records.networkCitation()
print(time.process_time())`;

/** CPU seconds, and what else there is to tell. */
interface Cost {
  readonly cpu: number;
  readonly cost?: string;
}

/**
 * @param options.base a built checkout to compare with
 * @param options.only `ingest`, `repeated`, `change` or `drop`; the second and third use the homes of the last `ingest`
 */
export async function measureExport(
  given: readonly string[],
  folder: string,
  { base, only }: { readonly base?: string; readonly only: string },
): Promise<void> {
  // Copies, because a decision is written beside its list.
  const files = given.map((_, at) => join(folder, `export-${at + 1}.txt`));
  for (const [at, file] of files.entries()) await copyFile(given[at]!, file);
  const checkouts = base === undefined ? ['.'] : ['.', base];
  const homeOf = (checkout: string) => join(folder, `home-${checkouts.indexOf(checkout)}`);
  const run = (checkout: string, ...args: string[]) =>
    nodeCost([mainOf(checkout), ...args], { STEMMA_HOME: homeOf(checkout) });
  const row = async (name: string, measure: (checkout: string) => Promise<Cost>, peer = '') => {
    const costs: Cost[] = [];
    for (const checkout of checkouts) costs.push(await measure(checkout));
    const [ours, theirs = ''] = costs.map(({ cpu, cost }) => cost ?? `${cpu.toFixed(cpu < 1 ? 3 : 1)} s CPU`);
    const ratio = costs[1] === undefined ? '' : (costs[0]!.cpu / costs[1].cpu).toFixed(2);
    console.log(`| ${name} | ${ours} | ${theirs} | ${ratio} | ${peer} |`);
  };
  const loads = [load()];
  console.log(`| | this checkout | ${base ?? 'no --base'} | ratio of CPU time | metaknowledge |`);
  console.log('| --- | --- | --- | --- | --- |');
  if ('ingest'.includes(only)) {
    const ingest = async (checkout: string) => {
      await rm(homeOf(checkout), { recursive: true, force: true });
      const { cpu, cost, output } = await run(checkout, 'ingest', ...files);
      const { size } = await stat(join(homeOf(checkout), 'stemma.db'));
      return { cpu, cost: `${cost}; a file of ${Math.round(size / 1e6)} MB; ${/[\d,]+ citations/.exec(output)?.[0]}` };
    };
    await row('ingest of the files', ingest, peerCost(files));
    await row('first `topics`', (checkout) => run(checkout, 'topics'));
  }
  if ('repeated'.includes(only)) {
    const repeated: Record<string, number>[] = [];
    for (const checkout of checkouts) repeated.push(await repeatedWork(checkout, homeOf(checkout)));
    for (const name of Object.keys(repeated[0]!))
      await row(name, async (checkout) => ({ cpu: repeated[checkouts.indexOf(checkout)]![name]! }));
  }
  if ('change'.includes(only)) {
    const added = join(folder, 'one-record.txt');
    await writeFile(added, recordCiting(await readFile(files[0]!, 'utf8')));
    await row('one more record', (checkout) => run(checkout, 'ingest', added));
    await row('one decision', (checkout) => decisionCost(checkout, homeOf(checkout)));
  }
  if ('drop'.includes(only))
    await row('the files dropped on the page', (checkout) => dropCost(checkout, `${homeOf(checkout)}-drop`, files));
  console.log(`\n${loadSentence([...loads, load()])}`);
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

/** Sends the files as the checkout's page does, to a server with an empty home, and reads their lists when the jobs have ended. */
async function dropCost(checkout: string, home: string, paths: readonly string[]): Promise<Cost> {
  await rm(home, { recursive: true, force: true });
  await nodeCost([mainOf(checkout), 'demo', 'remove'], { STEMMA_HOME: home });
  const files = await Promise.all(
    paths.map(async (path) => ({ name: basename(path), bytes: await readFile(path, 'base64') })),
  );
  const cpu = await served(mainOf(checkout), 'serve', home, async (ask) => {
    // Earlier releases refuse `files`.
    const post = (list: object) => ask<{ id: string }>('/api/lists', list);
    const jobs = await post({ name: 'files', files }).then(
      (job) => [job],
      () => Promise.all(files.map(post)),
    );
    for (const { id } of jobs) {
      await ask(`/api/jobs/${id}/events`);
      const job = await ask<{ problem: string | null; report: { lists: { id: string }[] } }>(`/api/jobs/${id}`);
      if (job.problem !== null) throw new Error(job.problem);
      for (const list of job.report.lists)
        for (const part of ['', '/review']) await ask(`/api/lists/${list.id}${part}`);
    }
  });
  return { cpu };
}

/** The server's CPU time for "not a paper" on a line of the longest list, and how long `/healthz` waited meanwhile. */
async function decisionCost(checkout: string, home: string): Promise<Cost> {
  let [cpu, longest] = [0, 0];
  let decisionsFile: string | undefined;
  await served(mainOf(checkout), 'serve', home, async (ask, server) => {
    const lists = await ask<{ items: { id: string; entries: number }[] }>('/api/lists');
    const path = `/api/lists/${lists.items.reduce((a, b) => (b.entries > a.entries ? b : a)).id}`;
    const { key } = (await ask<{ items: { key: string }[] }>(path)).items[0]!;
    // A server that has just started loads the graph.
    let before = await cpuOf(server);
    for (let earlier = 0; before - earlier > 0.02; before = await cpuOf(server)) {
      earlier = before;
      await sleep(1000);
    }
    const deciding = ask<{ file: string }>(`${path}/decisions`, { key, notAPaper: true });
    while (decisionsFile === undefined) {
      const asked = performance.now();
      await ask('/healthz');
      longest = Math.max(longest, performance.now() - asked);
      decisionsFile = (await Promise.race([deciding, sleep(100)]))?.file;
    }
    cpu = (await cpuOf(server)) - before;
  });
  await rm(decisionsFile!);
  return { cpu, cost: `${cpu.toFixed(1)} s CPU; /healthz waited ${(longest / 1000).toFixed(1)} s` };
}
