/** A library with the demo, its snapshot and its clusters, made at build time. A first start copies them; they are only a cache. */
import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { link, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { bundledFolder } from '../data/index.ts';
import { isCacheFile } from '../graph/engine/memory/cache-files.ts';
import { openEngine } from '../graph/index.ts';
import { releaseClosedFiles } from '../graph/sqlite/closed-files.ts';
import type { IngestReport, Stores } from '../ingest/index.ts';
import { type Config, readConfig } from './config.ts';
import { bundledPlan, executePlan, type IngestPlan } from './ingest-plan.ts';
import { closeStores, openStores, readBundledSystems } from './session.ts';

export interface PreparedDemo {
  /** Hash of the data that was ingested. */
  readonly data: string;
  /** Id of the library that the graph was filled from. */
  readonly library: string;
  readonly report: IngestReport;
}

/** Every build empties this folder, so it never holds the result of other code. */
const builtFolder = () => join(bundledFolder(), '../../dist/demo');

export async function prepareDemo(folder = builtFolder(), given?: IngestPlan): Promise<void> {
  const plan = given ?? (await bundledPlan());
  const home = await mkdtemp(join(tmpdir(), 'stemma-demo-'));
  const stores = await openStores(readConfig({ STEMMA_HOME: home }), { create: true });
  try {
    const { signal } = new AbortController();
    const report = await executePlan(stores, plan, { always: true, home, onEvent: () => {}, signal });
    await rm(folder, { recursive: true, force: true });
    stores.library.copyWithoutId(join(folder, 'stemma.db'));
    const prepared = { data: dataHash(plan), library: stores.library.notes.state().library, report };
    await writeFile(join(folder, 'demo.json'), JSON.stringify(prepared));
    const engine = openEngine({ store: stores.graph, snapshotDir: home });
    await engine.clusters({}).finally(() => engine.close());
    await copyCache(home, folder);
  } finally {
    await closeStores(stores);
    await releaseClosedFiles();
    await rm(home, { recursive: true, force: true });
  }
}

/**
 * Gives a new home a copy of the prepared library. Call `adoptDemo` once it is open.
 * @returns null if the demo has to be ingested: none was prepared from this data, or the home or its store could change the result
 */
export async function copyDemo(
  config: Config,
  folder = builtFolder(),
  plan?: IngestPlan,
): Promise<PreparedDemo | null> {
  const { library, home, store } = config;
  // The folder `lists` may hold decisions on the demo's list.
  if (store !== null || [library, `${library}-wal`, join(home, 'lists')].some((path) => existsSync(path))) return null;
  try {
    const prepared = JSON.parse(await readFile(join(folder, 'demo.json'), 'utf8')) as PreparedDemo;
    if (prepared.data !== dataHash(plan ?? (await bundledPlan()))) return null;
    await copyToNewFile(join(folder, 'stemma.db'), library);
    // The snapshot and the clusters are optional: without them the first questions only take longer.
    await copyCache(folder, dirname(library)).catch(() => {});
    return prepared;
  } catch {
    // The ingest reports what is wrong with the home.
    return null;
  }
}

async function copyCache(source: string, folder: string): Promise<void> {
  for (const name of (await readdir(source)).filter(isCacheFile))
    await copyToNewFile(join(source, name), join(folder, name));
}

/** The file appears whole or not at all, and never replaces one that another process has made meanwhile. */
async function copyToNewFile(source: string, file: string): Promise<void> {
  const part = `${file}.${process.pid}.part`;
  await mkdir(dirname(file), { recursive: true });
  // `copyFile` would keep the permissions of a read-only installation.
  const bytes = await readFile(source);
  try {
    await writeFile(part, bytes, { flush: true });
    await link(part, file);
  } finally {
    await rm(part, { force: true });
  }
}

/** Ties the copied graph to the id that the library got when it was opened. Otherwise the graph would be filled again. */
export function adoptDemo({ library, graph }: Stores, prepared: PreparedDemo): Promise<void> {
  return library.alone('following', async () => {
    if ((await graph.origin())?.library !== prepared.library) return;
    await graph.apply({ origin: { ...library.notes.state(), change: 0 } });
    const now = new Date().toISOString();
    await library.writeJobs(library.jobs().map((job) => ({ ...job, startedAt: now, finishedAt: now })));
  });
}

function dataHash({ inputs }: IngestPlan): string {
  return hash('sha256', JSON.stringify([inputs, readBundledSystems()]));
}
