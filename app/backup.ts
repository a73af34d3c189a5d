/** Backups of a home. The file is a backup of the default workspace, with a backup of each other workspace inside. */
import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { isStemmaError } from '../graph/index.ts';
import {
  backUpLibrary,
  extractFromBackup,
  followIfThere,
  type LibraryCounts,
  openLibrary,
  type Restored,
  restoreLibrary,
} from '../ingest/index.ts';
import type { Config } from './config.ts';
import { closeStores, hasLibrary, openStores, warn } from './session.ts';
import { createWorkspace, defaultWorkspace, inWorkspace, listWorkspaces, workspaceName } from './workspaces.ts';

export interface RestoredWorkspace extends Restored {
  readonly workspace: string;
  /** Why its graph in Neo4j does not show the restored library. */
  readonly graphProblem: string | null;
}

/**
 * @param home if it names a workspace, only that one is saved
 * @returns what was saved, by workspace
 */
export async function backUpHome(home: Config, file: string): Promise<Map<string, LibraryCounts>> {
  const [first = defaultWorkspace, ...others] = home.workspace === null ? listWorkspaces(home) : [home.workspace];
  const main = inWorkspace(home, first);
  if (!(await hasLibrary(main)) && others.length > 0) openLibrary({ path: main.library }).close();
  return withScratchFolder(home, async (scratch) => {
    const saved = new Map<string, LibraryCounts>();
    const inner = new Map<string, string>();
    for (const name of others) {
      const config = inWorkspace(home, name);
      const copy = join(scratch, `${name}.part`);
      saved.set(name, await backUpLibrary(config.library, copy, config.home));
      inner
        .set(`workspaces/${name}/stemma.db`, copy)
        .set(`workspaces/${name}/store.json`, join(config.home, 'store.json'));
    }
    return new Map([[first, await backUpLibrary(main.library, file, main.home, inner)], ...saved]);
  });
}

/**
 * Restores the workspaces of a backup, creating those that are missing. Other workspaces are left alone.
 * @param home if it names a workspace, only that one is restored
 */
export async function restoreHome(
  home: Config,
  file: string,
  onRestored: (one: RestoredWorkspace) => void,
): Promise<void> {
  await withScratchFolder(home, async (scratch) => {
    const backups = new Map([[defaultWorkspace, file]]);
    await extractFromBackup(file, (packed) => {
      const [, name, part] = /^workspaces\/([^/]+)\/(stemma\.db|store\.json)$/.exec(packed) ?? [];
      if (name === undefined) return null;
      const path = join(scratch, `${workspaceName(name)}.${part}.part`);
      if (part === 'stemma.db') backups.set(workspaceName(name), path);
      return path;
    });
    for (const name of home.workspace === null ? backups.keys() : [workspaceName(home.workspace)]) {
      if (backups.has(name) && !listWorkspaces(home).includes(name))
        await recreate(home, name, join(scratch, `${name}.store.json.part`));
      const config = inWorkspace(home, name);
      const restored = await restoreLibrary(config.library, backups.get(name) ?? file, new Date(), config.home);
      const graphProblem = config.store === null ? null : await refill(config, restored).catch(asProblem);
      onRestored({ ...restored, workspace: name, graphProblem });
    }
  });
}

/** The workspace starts embedded: trying a backup on another machine must not overwrite the graph in use. */
async function recreate(home: Config, name: string, storeFile: string): Promise<void> {
  await createWorkspace(home, name);
  if (!existsSync(storeFile)) return;
  const saved = join(inWorkspace(home, name).home, 'store.saved.json');
  await rename(storeFile, saved);
  warn(`The workspace ${name} had its graph in Neo4j. To use that server again, rename ${saved} to store.json.`);
}

async function refill(config: Config, { formerId }: Restored): Promise<null> {
  const stores = await openStores(config, { create: false });
  try {
    const { graph, library } = stores;
    // The graph of the replaced library may go too, since that library was kept. Change 0 has it filled anew.
    if ((await graph.origin())?.library === formerId)
      await graph.apply({ origin: { ...library.notes.state(), change: 0 } });
    const { graphBehind } = await followIfThere(stores);
    if (graphBehind !== null) warn(`${graphBehind} ${later}`);
    return null;
  } finally {
    await closeStores(stores);
  }
}

const later = 'The graph was not checked; the next command that reaches it brings it up to date.';

function asProblem(error: unknown): string | null {
  if (!isStemmaError(error)) throw error;
  if (error.code !== 'store-unavailable') return `${error.message}\n  ${error.hint ?? ''}`.trimEnd();
  warn(`${error.message} ${later}`);
  return null;
}

async function withScratchFolder<T>({ root }: Config, use: (folder: string) => Promise<T>): Promise<T> {
  // Created by the first file that is written into it.
  const folder = join(root.home, `.backup-${process.pid}`);
  try {
    return await use(folder);
  } finally {
    await rm(folder, { recursive: true, force: true }).catch(() => undefined);
  }
}
