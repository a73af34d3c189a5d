/** Restores the workspaces of a backup, each under its own name unless the user names another. */
import { existsSync, readFileSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { isStemmaError, StemmaError } from '../graph/index.ts';
import { extractFromBackup, followIfThere, libraryIdOf, type Restored, restoreLibrary } from '../ingest/index.ts';
import { asFailure, type Manifest, manifestName, manifestOf, manifestSchema, withScratchFolder } from './backup.ts';
import type { Config } from './config.ts';
import { warn, withStores } from './session.ts';
import {
  createWorkspace,
  defaultWorkspace,
  holdWorkspace,
  inWorkspace,
  libraryOf,
  listWorkspaces,
  workspaceName,
} from './workspaces.ts';

export interface RestoredWorkspace extends Restored {
  readonly workspace: string;
  /** Why its graph in Neo4j does not show the restored library. */
  readonly graphProblem: string | null;
}

interface Contents extends Manifest {
  /** The file of each workspace's library, by its name. */
  readonly libraries: ReadonlyMap<string, string>;
}

/**
 * Creates the workspaces that are missing. Those that the backup does not have are left alone.
 * @param home if it names a workspace, only that one is restored
 * @param from the workspace of the backup to restore, if it has another name there
 * @returns the workspaces that were not restored
 */
export async function restoreHome(
  home: Config,
  file: string,
  onRestored: (one: RestoredWorkspace) => void,
  from?: string,
): Promise<Manifest['missing']> {
  return withScratchFolder(home, async (scratch) => {
    const contents = await unpack(home, file, scratch);
    const targets = targetsOf(contents, file, home.workspace, from);
    const isWhole = home.workspace === null && from === undefined;
    const missing = (isWhole ? contents.missing : []).map(({ workspace, reason }) => ({
      workspace,
      reason: `It could not be saved in this backup: ${reason}`,
    }));
    for (const [workspace, source] of targets) {
      try {
        if (!listWorkspaces(home).includes(workspace))
          await recreate(home, workspace, join(scratch, `${source}.store.json.part`));
        onRestored(await restoreWorkspace(home, workspace, contents.libraries.get(source)!));
      } catch (error) {
        if (targets.size === 1) throw error;
        missing.push({ workspace, reason: asFailure(error).message });
      }
    }
    return missing;
  });
}

async function unpack(home: Config, file: string, scratch: string): Promise<Contents> {
  const inner = new Map<string, string>();
  const manifestFile = join(scratch, `${manifestName}.part`);
  await extractFromBackup(file, (packed) => {
    if (packed === manifestName) return manifestFile;
    const [, name, part] = /^workspaces\/([^/]+)\/(stemma\.db|store\.json)$/.exec(packed) ?? [];
    if (name === undefined) return null;
    const path = join(scratch, `${workspaceName(name)}.${part}.part`);
    if (part === 'stemma.db') inner.set(workspaceName(name), path);
    return path;
  });
  const manifest = existsSync(manifestFile)
    ? readManifest(manifestFile, file)
    : inferManifest(home, file, inner.size > 0);
  return { ...manifest, libraries: new Map([[workspaceName(manifest.workspace), file], ...inner]) };
}

function readManifest(path: string, file: string): Manifest {
  try {
    return manifestSchema.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch (cause) {
    throw new StemmaError(
      'store-damaged',
      `${file} is no whole backup (its manifest is damaged); nothing was replaced.`,
      { cause },
    );
  }
}

/** Older backups do not name their workspace. One that holds a single library belongs where that library is. */
function inferManifest(home: Config, file: string, isHome: boolean): Manifest {
  const id = isHome ? null : libraryIdOf(file);
  const owner =
    id === null ? undefined : listWorkspaces(home).find((name) => libraryIdOf(libraryOf(home, name)) === id);
  return { workspace: owner ?? defaultWorkspace, isHome, missing: [] };
}

/** The workspace of the backup that each workspace of the home gets. @throws StemmaError `not-found` */
function targetsOf(contents: Contents, file: string, into: string | null, from?: string): Map<string, string> {
  const names = [...contents.libraries.keys()];
  const named = into ?? from;
  if (named === undefined) return new Map(names.map((name) => [name, name]));
  const target = workspaceName(named);
  const source = workspaceName(from ?? (contents.isHome ? target : contents.workspace));
  if (names.includes(source)) return new Map([[target, source]]);
  const failure = contents.missing.find(({ workspace }) => workspace === source);
  const why = failure === undefined ? '' : ` It could not be saved: ${failure.reason}`;
  throw new StemmaError('not-found', `${file} has no workspace "${source}"; nothing was replaced.${why}`, {
    hint: `It has: ${names.join(', ')}. To put one of them into ${target}: stemma restore ${file} --from NAME --workspace ${target}`,
  });
}

async function restoreWorkspace(home: Config, workspace: string, backup: string): Promise<RestoredWorkspace> {
  const config = inWorkspace(home, workspace);
  const release = holdWorkspace(config);
  try {
    const keptWith = new Map([[manifestName, manifestOf({ workspace, isHome: false, missing: [] })]]);
    const restored = await restoreLibrary(config.library, backup, new Date(), config.home, keptWith);
    // At once, so that servers and programs that have the graph open answer from the restored library.
    return { ...restored, workspace, graphProblem: await refill(config, restored).catch(asProblem) };
  } finally {
    release();
  }
}

/** The workspace starts embedded: trying a backup on another machine must not overwrite the graph in use. */
async function recreate(home: Config, name: string, storeFile: string): Promise<void> {
  await createWorkspace(home, name);
  if (!existsSync(storeFile)) return;
  const saved = join(inWorkspace(home, name).home, 'store.saved.json');
  await rename(storeFile, saved);
  warn(`The workspace ${name} had its graph in Neo4j. To use that server again, rename ${saved} to store.json.`);
}

function refill(config: Config, { formerId }: Restored): Promise<null> {
  return withStores(config, { create: false }, async (stores) => {
    const { graph, library } = stores;
    // The graph of the replaced library may go too, since that library was kept. Change 0 has it filled anew.
    if ((await graph.origin())?.library === formerId)
      await graph.apply({ origin: { ...library.notes.state(), change: 0 } });
    const { graphBehind } = await followIfThere(stores);
    if (graphBehind !== null) warn(`${graphBehind} ${later}`);
    return null;
  });
}

const later = 'The graph was not checked; the next command that reaches it brings it up to date.';

function asProblem(error: unknown): string | null {
  if (!isStemmaError(error)) throw error;
  if (error.code !== 'store-unavailable') return `${error.message}\n  ${error.hint ?? ''}`.trimEnd();
  warn(`${error.message} ${later}`);
  return null;
}
