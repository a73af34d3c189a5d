/** What is kept in memory or in cache files never changes an answer. */
import { readdir, readFile, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readConfig } from '../../app/config.ts';
import { holdEngine } from '../../app/held-engine.ts';
import { openEngine, openStore } from '../../graph/index.ts';
import { numberOf } from '../standin/seeded.ts';
import { wosExport } from '../support/made-exports.ts';
import { runCli, servedAt, startCli } from '../support/run-cli.ts';
import { seed } from '../support/seed.ts';
import { temporaryFolder } from '../support/temporary-store.ts';
import { themedField } from '../support/themed-field.ts';
import { storeWith } from '../unit/graph/engine/small-graph.ts';

const topics = ['soil fungi roots carbon', 'coral reef algae heat', 'glacier melt snow albedo'].map((words) =>
  words.split(' '),
);
const [header, ...records] = wosExport(120, 12, topics)
  .replace(/EF\n$/, '')
  .split(/(?=PT J\n)/);
const doi = (n) => `10.4321/made.${n}`;

async function answersOf(engine) {
  const ids = [0, 1, 2].map((n) => `doi:${doi(n)}`);
  return {
    clusters: await engine.clusters({}),
    withStubs: await engine.clusters({ stubs: true }),
    tree: await engine.stemma({ ids, direction: 'descendants', limit: 30 }),
  };
}

async function serve(home) {
  const server = startCli(['serve', '--port', '0'], { home, env: { LOG_LEVEL: 'error' } });
  onTestFinished(() => new Promise((resolve) => server.once('close', resolve).kill()));
  const url = await servedAt(server);
  return { url, get: async (path) => (await fetch(url + path)).json() };
}

it('answers after each ingest, decision and restore as an engine without caches does', async () => {
  const home = await temporaryFolder();
  const run = async (...args) => expect(await runCli(args, { home })).toMatchObject({ code: 0 });
  const ingest = async (name, text) => {
    await writeFile(join(home, name), text);
    await run('ingest', name);
  };
  let added = 0;
  const addRecords = (count) =>
    ingest(`${added}.txt`, `${header}${records.slice(added, (added += count)).join('')}EF\n`);
  const line = (step) => `- https://doi.org/${doi(3 + (numberOf(seed, step) % 50))}\n`;
  const steps = {
    records: () => addRecords(6),
    list: (step) => ingest('list.md', `# Papers\n${line(step)}${line(-step)}`),
    decision: async (step) => {
      const same = [[`doi:${doi(10 + step)}`, `doi:${doi(30 + step)}`]];
      await writeFile(
        join(home, 'list.md.stemma.json'),
        JSON.stringify({ version: 1, list: 'papers', entries: {}, same }),
      );
      await ingest('list.md', `# Papers\n${line(0)}`);
    },
    restore: () => run('restore', 'backup.db'),
  };
  await addRecords(60);
  await run('backup', 'backup.db');
  const config = readConfig({ STEMMA_HOME: home });
  const running = await holdEngine(config);
  onTestFinished(() => running.close());
  const { get } = await serve(home);
  const roots = [0, 1, 2].map((n) => `id=doi:${doi(n)}`).join('&');
  const order = [0, 1].flatMap((round) =>
    Object.keys(steps).sort((a, b) => numberOf(seed, round, a) - numberOf(seed, round, b)),
  );
  const seen = new Set();
  for (const [step, name] of ['list', 'list', ...order].entries()) {
    await steps[name](step + 1);
    const { engine, stores } = await running.current();
    const fresh = await answersOf(openEngine({ store: stores.graph }));
    const restarted = await holdEngine(config);
    expect(await answersOf((await restarted.current()).engine), `${name}, restarted`).toEqual(fresh);
    await restarted.close();
    expect(await answersOf(engine), name).toEqual(fresh);
    // The server also keeps whole responses.
    expect(await get('api/clusters?stubs=true'), `${name}, served`).toEqual(fresh.withStubs);
    const { papers, themes } = await get(`api/stemma?${roots}&direction=descendants&limit=30`);
    expect({ ...fresh.tree, papers, themes }, `${name}, served`).toEqual(fresh.tree);
    expect(fresh.tree.themes.length).toBeGreaterThan(2);
    seen.add(JSON.stringify(fresh));
  }
  expect(seen.size).toBeGreaterThan(3);
});

it('finds and keeps the clusters after an ingest in the server, before anybody asks', async () => {
  const home = await temporaryFolder();
  await runCli(['demo', 'remove'], { home });
  const { url } = await serve(home);
  const body = JSON.stringify({ name: 'records.txt', text: `${header}${records.join('')}EF\n` });
  await fetch(`${url}api/lists`, { method: 'POST', headers: { 'Content-Type': 'application/json' }, body });
  const kept = async () => {
    const names = (await readdir(home)).filter((name) => name.endsWith('.clusters'));
    return (await Promise.all(names.map((name) => readFile(join(home, name), 'latin1')))).join();
  };
  await expect.poll(kept, { timeout: 60_000, interval: 250 }).toContain(doi(119));
});

async function keptField() {
  const folder = await temporaryFolder();
  await (await storeWith(themedField(), { folder })).close();
  const [database] = await readdir(folder);
  const ask = async (query = {}) => {
    const told = { computed: 0, warnings: [] };
    const engine = openEngine({
      store: await openStore(join(folder, database)),
      snapshotDir: folder,
      onWarning: (message) => told.warnings.push(message),
      clusterElsewhere: () => void told.computed++,
    });
    const answer = await engine.clusters(query);
    await engine.close();
    return { answer, ...told };
  };
  const files = async () => (await readdir(folder)).filter((name) => name.endsWith('.clusters'));
  return { folder, ask, files };
}

it('finds clusters once for all starts, and again when their file is damaged', async () => {
  const { folder, ask, files } = await keptField();
  const first = await ask();
  expect(first).toMatchObject({ computed: 1, warnings: [] });
  expect(await ask()).toEqual({ ...first, computed: 0 });
  expect((await ask({ stubs: true })).computed).toBe(0);
  const file = join(folder, (await files())[0]);
  await writeFile(file, (await readFile(file, 'latin1')).replace('x:flow1', 'x:flow2'), 'latin1');
  expect(await ask()).toEqual({ ...first, warnings: [expect.stringContaining('checksum')] });
});

it('keeps eight sets of clusters, and removes only cache files that nobody has written for a month', async () => {
  const { folder, ask, files } = await keptField();
  const [old, recent, own] = [`${'a'.repeat(24)}.snapshot`, `${'b'.repeat(24)}.snapshot`, 'notes.snapshot'];
  for (const name of [old, recent, own]) await writeFile(join(folder, name), '');
  for (const name of [old, own]) await utimes(join(folder, name), 0, 0);
  for (let seed = 1; seed <= 10; seed++) await ask({ seed });
  expect(await files()).toHaveLength(8);
  expect((await ask({ seed: 10 })).computed).toBe(0);
  const left = await readdir(folder);
  expect([old, recent, own].filter((name) => left.includes(name))).toEqual([recent, own]);
});
