/** Copies of the library, made and brought back by SQLite itself, also while other processes use it. */
import { accessSync, constants, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { StemmaError } from '../../graph/model/errors.ts';
import { copyDatabase } from '../../graph/sqlite/copy-database.ts';
import { openLibrary } from './open-library.ts';

export interface LibraryCounts {
  readonly works: number;
  readonly lists: number;
}

export interface Restored {
  readonly before: LibraryCounts;
  readonly now: LibraryCounts;
  /** What was there before, as a backup; null when there was nothing. */
  readonly formerFile: string | null;
}

/**
 * Writes the library as it is at one moment into a new file.
 * @throws StemmaError `bad-input` when the file is there already; `not-found`, `store-unavailable`, `store-damaged`
 */
export function backUpLibrary(path: string, file: string): LibraryCounts {
  const library = openLibrary({ path, create: false });
  try {
    library.copyInto(file);
    return library.size();
  } finally {
    library.close();
  }
}

/**
 * Replaces everything in the library by what a backup holds, in one transaction, after the backup was read whole. What was
 * there before is kept in a file beside it. A graph that followed the library is filled anew.
 * @throws StemmaError `not-found`, `bad-input`; `store-damaged`, `store-newer` for a file that is no whole backup; `store-busy`
 */
export async function restoreLibrary(path: string, file: string, now: Date): Promise<Restored> {
  checkReadable(file);
  // A copy can be brought to the newest schema without touching the backup.
  const copy = `${resolve(path)}.restoring-${process.pid}`;
  const library = openLibrary({ path });
  try {
    copyDatabase(file, copy);
    openLibrary({ path: copy, create: false }).close();
    const keepFormer = () => {
      const before = library.size();
      const isEmpty = library.papers.count() + before.lists === 0;
      const formerFile = isEmpty ? null : formerName(path, now);
      // Nobody else can write now, so that this is all that is about to be replaced.
      if (formerFile !== null) backUpLibrary(path, formerFile);
      return { before, formerFile };
    };
    // An import refers to rows by their numbers from one transaction to the next.
    return await library.alone('importing', () => library.replaceBy(copy, keepFormer));
  } finally {
    library.close();
    for (const ending of ['', '-wal', '-shm']) rmSync(`${copy}${ending}`, { force: true });
  }
}

function checkReadable(file: string): void {
  try {
    accessSync(file, constants.R_OK);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') throw new StemmaError('not-found', `There is no file ${file}.`);
    throw new StemmaError('bad-input', `${file} cannot be read (${code}).`, {
      hint: 'The user who runs this command must be allowed to read the file and to enter its folder.',
      cause,
    });
  }
}

function formerName(path: string, now: Date): string {
  const time = now.toISOString().slice(0, 19).replaceAll(':', '-');
  return `${resolve(path).replace(/\.db$/, '')}-before-${time}.db`;
}
