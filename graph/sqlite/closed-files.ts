/** Deletes and moves database files after their connections were closed. */
import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** The database comes last: SQLite would apply a log that was left behind to a new file of the same name. */
const endings = ['-wal', '-shm', '-journal', ''];

export async function removeDatabase(path: string): Promise<void> {
  await releaseClosedFiles();
  for (const ending of endings) await rm(path + ending, { force: true });
}

export async function moveDatabase(from: string, to: string): Promise<void> {
  await releaseClosedFiles();
  for (const ending of endings) if (existsSync(from + ending)) await rename(from + ending, to + ending);
}

/**
 * libsql keeps a file open after `close()` until its statements are garbage-collected (tursodatabase/libsql-js#228), and
 * Windows can neither delete nor move an open file. Finalizers run in a later turn of the event loop.
 */
export async function releaseClosedFiles(): Promise<void> {
  setFlagsFromString('--expose-gc');
  await setImmediate();
  (runInNewContext('gc') as () => void)();
  await setImmediate();
}

/** `stemma.db` and "damaged" give `stemma-damaged.db`, or `stemma-damaged-2.db` if that exists. */
export function unusedName(database: string, suffix: string): string {
  for (let number = 1; ; number++) {
    const path = `${database.replace(/\.db$/, '')}-${suffix}${number === 1 ? '' : `-${number}`}.db`;
    if (!existsSync(path)) return path;
  }
}
