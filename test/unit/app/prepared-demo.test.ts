import { existsSync } from 'node:fs';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { type Config, readConfig } from '../../../app/config.ts';
import { executePlan, type IngestPlan } from '../../../app/ingest-plan.ts';
import { adoptDemo, copyDemo, prepareDemo } from '../../../app/prepared-demo.ts';
import { closeStores, openStores } from '../../../app/session.ts';
import { openEngine } from '../../../graph/index.ts';
import type { Stores } from '../../../ingest/index.ts';
import { contentsOf } from '../../support/library-contents.ts';
import { smallBibliography, smallList } from '../../support/small-bibliography.ts';
import { collect } from '../../support/store-fixtures.ts';
import { temporaryFolder, temporaryFolderForAll } from '../../support/temporary-store.ts';

function planOf(text: string): IngestPlan {
  const lists = [{ origin: 'bundled:small', name: 'small.md', text }];
  return {
    inputs: [{ name: 'bundled:small', contents: [text] }],
    request: async () => ({ lists, collections: [smallBibliography()], sources: [] }),
  };
}

const plan = planOf(smallList);
let folder: string;

beforeAll(async () => {
  folder = await temporaryFolderForAll();
  await prepareDemo(folder, plan);
});

const newHome = async (env = {}) => readConfig({ STEMMA_HOME: join(await temporaryFolder(), 'home'), ...env });

async function open(config: Config): Promise<Stores> {
  const stores = await openStores(config, { create: true });
  onTestFinished(() => closeStores(stores));
  return stores;
}

function run(stores: Stores, { home }: Config, what = plan) {
  return executePlan(stores, what, { always: false, home, onEvent: () => {}, signal: new AbortController().signal });
}

async function copied({ isAdopted = true } = {}) {
  const config = await newHome();
  const prepared = (await copyDemo(config, folder, plan))!;
  const stores = await open(config);
  if (isAdopted) await adoptDemo(stores, prepared);
  return { config, stores, prepared };
}

async function ingested() {
  const config = await newHome();
  const stores = await open(config);
  return { config, stores, report: await run(stores, config) };
}

async function everything(stores: Stores) {
  const { graph } = stores;
  return { ...(await contentsOf(stores)), keyed: await collect(graph.allPapers()), systems: await graph.systems() };
}

it('gives the same library, graph and report as the ingest, and leaves nothing to do', async () => {
  const [copy, real] = [await copied(), await ingested()];
  const version = await copy.stores.graph.version();
  expect(await run(copy.stores, copy.config)).toBeNull();
  expect(await copy.stores.graph.version()).toBe(version);
  expect(await everything(copy.stores)).toEqual(await everything(real.stores));
  expect(copy.prepared.report).toEqual(real.report);
  expect(real.report?.papers).toBeGreaterThan(5);
  expect((await readdir(copy.config.home)).filter((name) => name.endsWith('.part'))).toEqual([]);
});

it('brings the snapshot and the clusters', async () => {
  const { config, stores } = await copied();
  const reads = [vi.spyOn(stores.graph, 'topology'), vi.fn(() => null)];
  const engine = openEngine({ store: stores.graph, snapshotDir: config.home, clusterElsewhere: reads[1] });
  const clusters = await engine.clusters({});
  for (const read of reads) expect(read).not.toHaveBeenCalled();
  expect(clusters).toEqual(await openEngine({ store: stores.graph }).clusters({}));
});

it('takes later changes as an ingested library does', async () => {
  const homes = [await copied(), await ingested()] as const;
  for (const { stores, config } of homes) await run(stores, config, planOf('## Papers\n- Paxos made simple\n'));
  expect(await everything(homes[0].stores)).toEqual(await everything(homes[1].stores));
});

it('gives each home a library id of its own', async () => {
  const [one, other] = [await copied(), await copied()];
  expect(one.stores.library.notes.state().library).not.toBe(other.stores.library.notes.state().library);
});

it('is completed by the next start when the first was killed after copying', async () => {
  const { stores, config } = await copied({ isAdopted: false });
  await run(stores, config);
  expect(await stores.graph.origin()).toEqual(stores.library.notes.state());
  expect(await everything(stores)).toEqual(await everything((await ingested()).stores));
});

it('keeps an existing library', async () => {
  const config = await newHome();
  const { library } = await open(config);
  expect(await copyDemo(config, folder, plan)).toBeNull();
  expect(library.papers.count()).toBe(0);
});

it('is not used for other data, with Neo4j, in a home with decisions, or when its file is missing', async () => {
  const [config, withNeo4j] = [await newHome(), await newHome({ STEMMA_STORE: 'bolt://127.0.0.1:1' })];
  expect(await copyDemo(config, folder, planOf('other'))).toBeNull();
  expect(await copyDemo(withNeo4j, folder, plan)).toBeNull();
  const incomplete = await temporaryFolder();
  await prepareDemo(incomplete, plan);
  await rm(join(incomplete, 'stemma.db'));
  expect(await copyDemo(config, incomplete, plan)).toBeNull();
  await mkdir(join(config.home, 'lists'), { recursive: true });
  expect(await copyDemo(config, folder, plan)).toBeNull();
  expect([config, withNeo4j].map(({ library }) => existsSync(library))).toEqual([false, false]);
});
