/**
 * Workspaces: separate libraries and graphs in one home. `default` is the home itself; each other one is a folder under
 * `workspaces`. The hosts' cache and budgets stay in the home, and so are shared.
 */
import {
  type Dirent,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { join } from 'node:path';
import { isStemmaError, StemmaError } from '../graph/index.ts';
import { releaseClosedFiles } from '../graph/sqlite/closed-files.ts';
import { openLibrary, writeWhole } from '../ingest/index.ts';
import { type Config, isServerAddress } from './config.ts';
import { lockShared, whileUnused } from './workspace-locks.ts';

export const defaultWorkspace = 'default';

/** A Neo4j server for the graph of a workspace. User and password come from the settings. */
export interface WorkspaceStore {
  readonly store: string;
  readonly database: string | null;
}

/** No dot, slash or space, so that a name is one folder on every system; Windows reserves the names of devices. */
const validName = /^(?!(?:con|prn|aux|nul|com\d|lpt\d)$)[\p{L}\p{N}][\p{L}\p{M}\p{N}_-]{0,49}$/u;

const parentFolder = ({ root }: Config) => join(root.home, 'workspaces');
const choiceFile = (config: Config) => join(parentFolder(config), 'current.txt');
const storeFile = (folder: string) => join(folder, 'store.json');

/** In lower case, because some file systems ignore case. @throws StemmaError `bad-input` */
export function workspaceName(given: string): string {
  const name = given.trim().toLowerCase().normalize().replace(/\s+/g, '-');
  if (validName.test(name)) return name;
  throw new StemmaError('bad-input', `"${given.slice(0, 60)}" cannot be the name of a workspace.`, {
    hint: 'Use up to 50 letters, digits, hyphens and underscores, such as "gene-editing".',
  });
}

/** Includes links to folders elsewhere, also while their disk is away. */
export function listWorkspaces(config: Config): string[] {
  const folder = parentFolder(config);
  const entries = existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [];
  const isFolder = (entry: Dirent) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() || (entry.isSymbolicLink() && (!existsSync(path) || statSync(path).isDirectory()));
  };
  const names = entries.filter((entry) => isFolder(entry) && validName.test(entry.name)).map(({ name }) => name);
  return [...new Set([defaultWorkspace, ...names.sort()])];
}

/** @throws StemmaError `store-unavailable` if `workspaces` is a link whose target is away */
export function checkWorkspacesFolder(config: Config): void {
  checkLink(parentFolder(config));
}

function checkLink(folder: string): void {
  const target = linkTarget(folder);
  if (target === null || existsSync(folder)) return;
  throw new StemmaError('store-unavailable', `${folder} is a link to ${target}, which cannot be reached.`, {
    hint: 'Connect its disk, or correct the link.',
  });
}

function linkTarget(path: string): string | null {
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true ? readlinkSync(path) : null;
}

/**
 * Keeps the workspace of a configuration from being renamed or removed.
 * @returns a function that releases it
 * @throws StemmaError `not-found` if it is gone already; `store-unavailable`
 */
export function holdWorkspace(config: Config): () => void {
  const name = config.workspace;
  if (name === null || config.home === config.root.home) return () => {};
  const release = onDisk(name, () => lockShared(parentFolder(config), name));
  try {
    existing(config, name);
    checkLink(config.home);
    return release;
  } catch (error) {
    release();
    throw error;
  }
}

/** Changes when a restore puts a new file in the place of a damaged library. Whoever has the old one open must open it again. */
export function libraryFileId({ library }: Config): bigint | undefined {
  return statSync(library, { bigint: true, throwIfNoEntry: false })?.ino;
}

/** Adds `--workspace NAME` to the commands in a hint. */
export function forWorkspace(hint: string, name: string): string {
  const command = /\bstemma (?!workspaces)[a-z]+(?: (?:--[a-z]+|[A-Z]{3,}|\w+:\/\/\S+))*/g;
  return hint.includes('--workspace') ? hint : hint.replace(command, `$& --workspace ${name}`);
}

/** The workspace that commands use when none is named. */
export function chosenWorkspace(config: Config): string {
  if (!existsSync(choiceFile(config))) return defaultWorkspace;
  const name = readFileSync(choiceFile(config), 'utf8').trim();
  return listWorkspaces(config).includes(name) ? name : defaultWorkspace;
}

export async function chooseWorkspace(config: Config, given: string): Promise<string> {
  const name = existing(config, given);
  await writeWhole(choiceFile(config), `${name}\n`);
  return name;
}

export function libraryOf(config: Config, name: string): string {
  return name === defaultWorkspace ? config.root.library : join(parentFolder(config), name, 'stemma.db');
}

/** The configuration with the folder and the stores of a workspace. @throws StemmaError `not-found`, `bad-input` */
export function inWorkspace(config: Config, given: string): Config {
  const workspace = existing(config, given);
  if (workspace === defaultWorkspace) return { ...config, ...config.root, workspace };
  const home = join(parentFolder(config), workspace);
  const { store = null, database = null } = readStore(home) ?? {};
  return {
    ...config,
    workspace,
    home,
    library: libraryOf(config, workspace),
    store,
    neo4j: { ...config.neo4j, database },
  };
}

/** @returns its name @throws StemmaError `bad-input` for a name that is invalid or taken */
export async function createWorkspace(config: Config, given: string, neo4j?: WorkspaceStore): Promise<string> {
  const name = unused(config, given);
  if (neo4j !== undefined && !isServerAddress(neo4j.store)) {
    throw new StemmaError(
      'bad-input',
      'The store of a workspace is a bolt:// or neo4j:// URL; without one it is embedded.',
    );
  }
  const home = join(parentFolder(config), name);
  onDisk(name, () => mkdirSync(home, { recursive: true, mode: 0o700 }));
  if (neo4j !== undefined) await writeWhole(storeFile(home), `${JSON.stringify(neo4j)}\n`);
  const release = holdWorkspace(inWorkspace(config, name));
  try {
    openLibrary({ path: libraryOf(config, name) }).close();
  } finally {
    release();
  }
  return name;
}

/** @returns its new name @throws StemmaError `store-busy` while it is open */
export async function renameWorkspace(config: Config, given: string, to: string): Promise<string> {
  const [former, name] = [movableWorkspace(config, given), unused(config, to)];
  const wasChosen = chosenWorkspace(config) === former;
  await releaseClosedFiles();
  moveFolder(config, former, name);
  if (wasChosen) await chooseWorkspace(config, name);
  return name;
}

/**
 * Deletes its folder. A graph in Neo4j is left as it is; so is a folder elsewhere, of which only the link is deleted.
 * @returns the target of that link, if any
 * @throws StemmaError `store-busy` while it is open
 */
export async function removeWorkspace(config: Config, given: string): Promise<string | null> {
  const name = movableWorkspace(config, given);
  const wasChosen = chosenWorkspace(config) === name;
  const target = linkTarget(join(parentFolder(config), name));
  await releaseClosedFiles();
  // Renamed first, so that a failure leaves the workspace whole or gone.
  const removed = `.removed-${name}-${Date.now()}`;
  moveFolder(config, name, removed);
  if (wasChosen) await chooseWorkspace(config, defaultWorkspace);
  onDisk(name, () => rmSync(join(parentFolder(config), removed), { recursive: true, force: true }));
  return target;
}

function moveFolder(config: Config, name: string, to: string): void {
  const parent = parentFolder(config);
  onDisk(name, () => whileUnused(parent, name, () => renameSync(join(parent, name), join(parent, to))));
}

/** The name of a workspace that can be renamed or removed. @throws StemmaError `not-found`, `bad-input` */
export function movableWorkspace(config: Config, given: string): string {
  const name = existing(config, given);
  if (name !== defaultWorkspace) return name;
  throw new StemmaError('bad-input', 'The workspace "default" is the home itself: it cannot be renamed or removed.');
}

function existing(config: Config, given: string): string {
  const name = workspaceName(given);
  if (name === defaultWorkspace || listWorkspaces(config).includes(name)) return name;
  throw new StemmaError('not-found', `There is no workspace "${name}".`, {
    hint: `Workspaces: ${listWorkspaces(config).join(', ')}. To create it: stemma workspaces create ${name}`,
  });
}

function unused(config: Config, given: string): string {
  const name = workspaceName(given);
  if (!listWorkspaces(config).includes(name) && !existsSync(join(parentFolder(config), name))) return name;
  throw new StemmaError('bad-input', `There is a workspace "${name}" already.`);
}

function readStore(folder: string): WorkspaceStore | null {
  if (!existsSync(storeFile(folder))) return null;
  try {
    const { store, database = null } = JSON.parse(readFileSync(storeFile(folder), 'utf8'));
    if (isServerAddress(store)) return { store, database };
  } catch {
    // Reported below.
  }
  throw new StemmaError('bad-input', `${storeFile(folder)} does not name a Neo4j server.`, {
    hint: 'Expected {"store": "bolt://…", "database": null}. Delete the file to use the embedded graph.',
  });
}

function onDisk<T>(name: string, change: () => T): T {
  try {
    return change();
  } catch (cause) {
    if (isStemmaError(cause)) throw cause;
    const { code } = cause as NodeJS.ErrnoException;
    throw new StemmaError('store-unavailable', `The folder of the workspace "${name}" cannot be changed (${code}).`, {
      hint: 'Check that you may write to the home, and stop other programs that use the workspace.',
      cause,
    });
  }
}
