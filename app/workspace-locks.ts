/**
 * Keeps a workspace from being renamed or removed while it is open. Holders share SQLite's lock on an empty file, which the
 * system releases when a process dies. Notes beside that file only serve to name the holders.
 */
import { randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isRunning } from '../graph/files/is-running.ts';
import { isStemmaError, StemmaError } from '../graph/index.ts';
import { Connection } from '../graph/sqlite/connection.ts';

/** Outside the workspaces' folders, because Windows cannot move a folder with an open file in it. */
function locksIn(parent: string): string {
  const folder = join(parent, '.locks');
  mkdirSync(folder, { recursive: true });
  return folder;
}

/**
 * @param parent the folder of all workspaces
 * @returns a function that releases the workspace
 */
export function lockShared(parent: string, name: string): () => void {
  const folder = locksIn(parent);
  const note = join(folder, `${name}.${process.pid}.${randomUUID().slice(0, 8)}`);
  const lock = new Connection(join(folder, `${name}.lock`));
  const release = () => {
    lock.close();
    rmSync(note, { force: true });
  };
  try {
    lock.exec('BEGIN');
    lock.get('SELECT count(*) FROM sqlite_schema');
    writeFileSync(note, describeProcess());
    return release;
  } catch (error) {
    release();
    throw error;
  }
}

/** Changes the folder of a workspace that nobody holds. @throws StemmaError `store-busy`, naming the holders */
export function whileUnused<T>(parent: string, name: string, change: () => T): T {
  const folder = locksIn(parent);
  const lock = new Connection(join(folder, `${name}.lock`));
  try {
    lock.get('PRAGMA busy_timeout = 0');
    lock.exec('BEGIN EXCLUSIVE');
    for (const note of notesOn(folder, name)) rmSync(note.path, { force: true });
    return change();
  } catch (cause) {
    if (!isStemmaError(cause) || cause.code !== 'store-busy') throw cause;
    throw new StemmaError('store-busy', `The workspace "${name}" is in use by ${holdersOf(folder, name)}.`, {
      hint: 'Stop it or wait for its end, then try again. On the page, a server can rename and remove workspaces that it opened later than its first.',
      cause,
    });
  } finally {
    lock.close();
  }
}

function notesOn(folder: string, name: string): { readonly path: string; readonly pid: number }[] {
  return readdirSync(folder).flatMap((file) => {
    const [workspace, pid] = file.split('.');
    return workspace === name && pid !== 'lock' && /^\d+$/.test(pid ?? '')
      ? { path: join(folder, file), pid: Number(pid) }
      : [];
  });
}

function holdersOf(folder: string, name: string): string {
  const holders = notesOn(folder, name).flatMap(({ path, pid }) => {
    try {
      return isRunning(pid) ? `${readFileSync(path, 'utf8')} (process ${pid})` : [];
    } catch {
      // It has just released the workspace.
      return [];
    }
  });
  return [...new Set(holders)].join(' and ') || 'another process';
}

/** "stemma serve", or the script that uses the library. Other arguments may be private. */
function describeProcess(): string {
  const [, script = process.title, ...words] = process.argv;
  if (!/(?:cli[/\\]main\.js|[/\\]stemma(?:\.mjs)?)$/.test(script)) return basename(script);
  return `stemma ${words.find((word, at) => !word.startsWith('-') && words[at - 1] !== '--workspace') ?? ''}`.trim();
}
