/**
 * Backups of a home. The file is a backup of one workspace, usually the default, with a backup of each other workspace inside
 * and a manifest that says what it holds.
 */
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import { isStemmaError, StemmaError } from '../graph/index.ts';
import { backUpLibrary, type LibraryCounts, openLibrary, writeWhole } from '../ingest/index.ts';
import type { Config } from './config.ts';
import { hasLibrary } from './session.ts';
import {
  checkWorkspacesFolder,
  defaultWorkspace,
  holdWorkspace,
  inWorkspace,
  listWorkspaces,
  workspaceName,
} from './workspaces.ts';

export const manifestName = 'backup.json';
export const manifestSchema = z.object({
  /** The one whose library is the file itself. */
  workspace: z.string(),
  /** Whether the backup was made of a whole home, not of a workspace that was named. */
  isHome: z.boolean(),
  /** Workspaces that could not be saved. */
  missing: z.array(z.object({ workspace: z.string(), reason: z.string() })),
});
export type Manifest = z.infer<typeof manifestSchema>;

export interface Backup extends Pick<Manifest, 'missing'> {
  /** By workspace. */
  readonly saved: ReadonlyMap<string, LibraryCounts>;
}

/**
 * Saves every workspace that can be read.
 * @param home if it names a workspace, only that one is saved
 * @throws StemmaError when nothing was saved
 */
export async function backUpHome(home: Config, file: string): Promise<Backup> {
  const isHome = home.workspace === null;
  const names = home.workspace === null ? listWorkspaces(home) : [workspaceName(home.workspace)];
  const saved = new Map<string, LibraryCounts>();
  const failures = new Map<string, StemmaError>();
  const missing = () => [...failures].map(([workspace, { message }]) => ({ workspace, reason: message }));
  const attempt = async (name: string, work: () => Promise<unknown>) => {
    try {
      await work();
    } catch (error) {
      saved.delete(name);
      failures.set(name, asFailure(error));
    }
  };
  const save = (name: string, path: string, further?: Map<string, string | Uint8Array>) =>
    attempt(name, async () => saved.set(name, await saveWorkspace(home, name, path, names.length > 1, further)));
  if (isHome) await attempt('workspaces/*', async () => checkWorkspacesFolder(home));
  return withScratchFolder(home, async (scratch) => {
    const copyOf = (name: string) => join(scratch, `${name}.part`);
    // Lets `doctor` find the unfinished file if this run is killed.
    if (existsSync(home.root.home)) await writeWhole(join(scratch, 'target'), resolve(file)).catch(() => undefined);
    for (const name of names.slice(1)) await save(name, copyOf(name));
    for (const workspace of [names[0]!, ...saved.keys()]) {
      const inner = [...saved.keys()].filter((name) => name !== workspace);
      const files = new Map<string, string | Uint8Array>([
        [manifestName, manifestOf({ workspace, isHome, missing: missing() })],
        ...inner.map((name) => [`workspaces/${name}/stemma.db`, copyOf(name)] as const),
        ...[workspace, ...inner]
          .filter((name) => name !== defaultWorkspace)
          .map((name) => [`workspaces/${name}/store.json`, join(inWorkspace(home, name).home, 'store.json')] as const),
      ]);
      await save(workspace, file, files);
      if (saved.has(workspace))
        return {
          saved: new Map(names.flatMap((name) => (saved.has(name) ? [[name, saved.get(name)!]] : []))),
          missing: missing(),
        };
      if (existsSync(file)) break;
    }
    throw failures.get(names[0]!);
  });
}

export function manifestOf(manifest: Manifest): Uint8Array {
  return Buffer.from(JSON.stringify(manifest));
}

async function saveWorkspace(
  home: Config,
  name: string,
  file: string,
  isOneOfSeveral: boolean,
  further?: Map<string, string | Uint8Array>,
): Promise<LibraryCounts> {
  const config = inWorkspace(home, name);
  const release = holdWorkspace(config);
  try {
    // A home may have all its papers in other workspaces.
    if (name === defaultWorkspace && !(await hasLibrary(config)) && isOneOfSeveral)
      openLibrary({ path: config.library }).close();
    return await backUpLibrary(config.library, file, config.home, further);
  } finally {
    release();
  }
}

/** What is wrong with one workspace, such as damaged JSON in its library or a file that may not be read. Rethrows bugs. */
export function asFailure(error: unknown): StemmaError {
  if (isStemmaError(error)) return error;
  if (error instanceof SyntaxError)
    return new StemmaError('store-damaged', `The library is damaged: ${error.message}.`, {
      hint: 'stemma restore FILE replaces a damaged library with a backup.',
    });
  if (error instanceof Error && 'syscall' in error) return new StemmaError('store-unavailable', `${error.message}.`);
  throw error;
}

export async function withScratchFolder<T>({ root }: Config, use: (folder: string) => Promise<T>): Promise<T> {
  // Created by the first file that is written into it.
  const folder = join(root.home, `.backup-${process.pid}`);
  try {
    return await use(folder);
  } finally {
    await rm(folder, { recursive: true, force: true }).catch(() => undefined);
  }
}
