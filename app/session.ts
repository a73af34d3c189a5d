/** Opens what every command needs: the configuration, and the store or engine that it names. */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { bundledConcepts, bundledQuestions, bundledSystems } from '../data/index.ts';
import {
  type Concept,
  type EngineOptions,
  type GraphStore,
  isStemmaError,
  openEngine,
  openStore,
  StemmaError,
  type System,
  type TopicQuestions,
} from '../graph/index.ts';
import { followIfThere, type Library, migrateNeo4j, openLibrary, type Stores, viewOf } from '../ingest/index.ts';
import { type Config, loadEnvironmentFile, readConfig } from './config.ts';
import { printable } from './printable.ts';
import { refuseStoreFile } from './store-file.ts';
import {
  chosenWorkspace,
  defaultWorkspace,
  forWorkspace,
  holdWorkspace,
  inWorkspace,
  libraryOf,
  listWorkspaces,
} from './workspaces.ts';

/** Command-line options; they override the environment. */
export interface Overrides {
  readonly store?: string;
  readonly host?: string;
  readonly port?: string;
}

/** The configuration of the workspace in use. */
export function configure(overrides: Overrides = {}): Config {
  return workspaceInUse(configureHome(overrides), overrides.store);
}

/** @param store as an option gave it, not the environment */
export function workspaceInUse(home: Config, store: string | undefined): Config {
  const namesFile = home.library !== join(home.home, 'stemma.db');
  const config = inWorkspace(home, home.workspace ?? (namesFile ? defaultWorkspace : chosenWorkspace(home)));
  if (config.workspace === defaultWorkspace || store === undefined) return config;
  if (namesFile)
    throw new StemmaError('wrong-use', `--store names a file, but the workspace ${config.workspace} has its own.`);
  // The option is for the workspace in use; the variable stays that of the default one.
  return { ...config, store: home.store, root: readConfig({ ...process.env, STEMMA_HOME: home.home }).root };
}

/** The configuration of the home, before a workspace is chosen. */
export function configureHome(overrides: Overrides = {}): Config {
  loadEnvironmentFile(process.cwd());
  const config = readGiven(overrides);
  for (const name of config.unknown) warn(`${name} is not a Stemma setting; ignoring it.`);
  return config;
}

/** @param named files, and whatever else a person named on the command line @throws StemmaError `wrong-use` */
export function refuseStore(named: readonly string[], overrides: Overrides): void {
  loadEnvironmentFile(process.cwd());
  const config = readGiven(overrides);
  for (const name of listWorkspaces(config)) refuseStoreFile(libraryOf(config, name), named);
}

/** Names the option in an error, not the environment variable of the same meaning. */
function readGiven({ store, host, port }: Overrides): Config {
  const given = Object.entries({ STORE: store, HOST: host, PORT: port }).filter(([, value]) => value !== undefined);
  try {
    return readConfig({
      ...process.env,
      ...Object.fromEntries(given.map(([name, value]) => [`STEMMA_${name}`, value])),
    });
  } catch (error) {
    if (!isStemmaError(error)) throw error;
    const asOption = (text: string, [name]: readonly [string, unknown]) =>
      text.replace(`STEMMA_${name}`, `--${name.toLowerCase()}`);
    const message = given.reduce(asOption, error.message);
    if (message === error.message) throw error;
    throw new StemmaError('wrong-use', message.replace('Invalid environment variables', 'Invalid options'), {
      hint: 'Correct these options. The same values can also come from environment variables or .env.',
      cause: error,
    });
  }
}

/** Opens the store that the configuration names. With `create: false` a missing file is an error that says what to do. */
export async function openConfiguredStore(
  config: Config,
  { create, replace = false }: { create: boolean; replace?: boolean },
): Promise<GraphStore> {
  const { user, password, database } = config.neo4j;
  if (config.store === null) return openStore(config.library, { create, onWarning: warn });
  if (password === null) {
    throw new StemmaError('wrong-use', 'STEMMA_STORE is a Neo4j server, but STEMMA_NEO4J_PASSWORD is not set.', {
      hint: 'Set STEMMA_NEO4J_PASSWORD, and STEMMA_NEO4J_USER unless it is neo4j; .env works too.',
    });
  }
  return openStore(config.store, {
    user,
    password,
    create,
    replace,
    ...(database === null ? {} : { database }),
    migrate: (graph) => migrateNeo4j(graph, config.library, warn),
  });
}

/** Whether this machine has a library. If a Neo4j graph of version 0.1 holds the data, this migrates it into one. */
export async function hasLibrary(config: Config, { replace = false } = {}): Promise<boolean> {
  if (config.store !== null && !existsSync(config.library)) {
    await (await openConfiguredStore(config, { create: false, replace })).close();
  }
  return existsSync(config.library);
}

/** Holds the workspace until the library is closed. */
export function openWorkspaceLibrary(config: Config, { create }: { create: boolean }): Library {
  const release = holdWorkspace(config);
  try {
    return openLibrary({ path: config.library, create, onWarning: warn, onClose: release });
  } catch (error) {
    release();
    if (!isStemmaError(error) || error.hint === null || listWorkspaces(config).length === 1) throw error;
    const hint = forWorkspace(error.hint, config.workspace ?? defaultWorkspace);
    throw new StemmaError(error.code, error.message, { hint, cause: error });
  }
}

/** The library and the graph, which has followed it as far as it can be reached. */
export async function openStores(config: Config, { create }: { create: boolean }): Promise<Stores> {
  if (!create) await hasLibrary(config);
  const library = openWorkspaceLibrary(config, { create });
  try {
    const graph = await openConfiguredStore(config, { create: true });
    return { library, graph, systems: readBundledSystems() };
  } catch (error) {
    library.close();
    throw error;
  }
}

export async function closeStores({ library, graph }: Stores): Promise<void> {
  await graph.close();
  library.close();
}

/** Opens the stores for the duration of `use`. */
export async function withStores<T>(
  config: Config,
  options: { create: boolean },
  use: (stores: Stores) => Promise<T>,
): Promise<T> {
  const stores = await openStores(config, options);
  try {
    return await use(stores);
  } finally {
    await closeStores(stores);
  }
}

/** What answers questions. A machine that only serves a Neo4j graph has no library. */
export async function openForQuestions(config: Config): Promise<{ graph: GraphStore; library: Library | null }> {
  if (config.store !== null && !(await hasLibrary(config))) {
    return { graph: await openConfiguredStore(config, { create: false }), library: null };
  }
  const stores = await openStores(config, { create: false });
  if (stores.library.evidence.staleCount() > 5_000)
    warn('Updating the cited works of this library to the new version. This happens once, and may take a few minutes.');
  // A run that was killed may have left the graph behind.
  if (!(await followUnlessBusy(stores)))
    warn('Another process is bringing the graph up to date: answers may lack some of it.');
  return stores;
}

/** @returns whether it could; another process may be at it */
export async function followUnlessBusy(stores: Stores): Promise<boolean> {
  try {
    await followIfThere(stores, undefined, 0);
    return true;
  } catch (error) {
    if (!isStemmaError(error) || error.code !== 'store-busy') throw error;
    return false;
  }
}

/** A line can be looked up before anything was ever ingested. */
export function libraryIfThere(config: Config): Library | null {
  return existsSync(config.library) ? openWorkspaceLibrary(config, { create: false }) : null;
}

/** Closes graph and library with it. */
export function openConfiguredEngine(
  config: Config,
  { graph, library }: { readonly graph: GraphStore; readonly library: Library | null },
  options: Pick<EngineOptions, 'clusterElsewhere'> = {},
): ReturnType<typeof openEngine> {
  const engine = openEngine({
    ...options,
    systems: readBundledSystems(),
    concepts: readBundledConcepts(),
    topicQuestions: JSON.parse(readFileSync(bundledQuestions(), 'utf8')) as TopicQuestions,
    store: graph,
    ...(library === null ? {} : { library: viewOf(library) }),
    snapshotDir: snapshotFolder(config),
    onWarning: warn,
    ...(config.maxCitations === null ? {} : { maxCitations: config.maxCitations }),
  });
  const close = async () => {
    await engine.close();
    library?.close();
  };
  return { ...engine, close };
}

/** Beside a database file; for a server, in the home folder. */
function snapshotFolder(config: Config): string {
  const folder = config.store === null ? dirname(config.library) : join(config.home, 'snapshots');
  mkdirSync(folder, { recursive: true });
  return folder;
}

export function warn(message: string): void {
  process.stderr.write(printable(`stemma: ${message}\n`));
}

export function readBundledSystems(): System[] {
  return readJsonLines(bundledSystems());
}

export function readBundledConcepts(): Concept[] {
  return readJsonLines(bundledConcepts());
}

function readJsonLines<T>(path: string): T[] {
  const lines = readFileSync(path, 'utf8').trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line) as T);
}
