/** Copies of the library, made and brought back by SQLite itself, also while other processes use it. */
import { accessSync, constants, existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { writeWhole } from '../../../graph/files/write-whole.ts';
import { isStemmaError, StemmaError } from '../../../graph/model/errors.ts';
import { moveDatabase, removeDatabase, unusedName } from '../../../graph/sqlite/closed-files.ts';
import { Connection } from '../../../graph/sqlite/connection.ts';
import { copyDatabase } from '../../../graph/sqlite/copy-database.ts';
import { openLibrary } from '../open-library.ts';
import { type NamedFiles, packedFile, packedNames, packFiles, restoreUserFiles, userFiles } from './backup-files.ts';

export interface LibraryCounts {
  readonly works: number;
  readonly lists: number;
}

export interface Restored {
  readonly before: LibraryCounts;
  readonly now: LibraryCounts;
  /** What was there before, as a backup; null when there was nothing. */
  readonly formerFile: string | null;
  /** The id of the library that was replaced. */
  readonly formerId: string;
  /** Where a damaged library was moved. */
  readonly damagedFile: string | null;
}

/**
 * Writes the library as it is at one moment into a new file, with the user's files of the home.
 * @param further more files to put into it
 * @throws StemmaError `bad-input` when the file is there already; `not-found`, `store-unavailable`, `store-damaged`
 */
export async function backUpLibrary(
  path: string,
  file: string,
  home = dirname(path),
  further: NamedFiles = new Map(),
): Promise<LibraryCounts> {
  const library = openLibrary({ path, create: false });
  const files = await userFiles(library, home).finally(() => library.close());
  return writeBackup(path, file, new Map([...files, ...further]));
}

function writeBackup(path: string, file: string, files: NamedFiles): LibraryCounts {
  const library = openLibrary({ path, create: false });
  try {
    library.copyInto(file, (connection) => packFiles(connection, files));
    return library.size();
  } finally {
    library.close();
  }
}

/** Extracts files of a backup. @param pathOf where to write a file; null skips it */
export async function extractFromBackup(file: string, pathOf: (name: string) => string | null): Promise<void> {
  checkReadable(file);
  const backup = new Connection(resolve(file));
  try {
    for (const name of packedNames(backup) ?? []) {
      const path = pathOf(name);
      if (path !== null) await writeWhole(path, packedFile(backup, name), { flush: false });
    }
  } finally {
    backup.close();
  }
}

/** The id of the library in a file; null if it is missing, damaged or of version 0.1. Changes nothing. */
export function libraryIdOf(file: string): string | null {
  if (!existsSync(file)) return null;
  let connection: Connection | undefined;
  try {
    connection = new Connection(resolve(file));
    return connection.get<[string]>('SELECT id FROM library_state')?.[0] ?? null;
  } catch {
    return null;
  } finally {
    connection?.close();
  }
}

/**
 * Replaces everything in the library by what a backup holds, in one transaction, after the backup was read whole. What was
 * there before, damaged or not, is kept in a file beside it. A graph that followed the library is filled anew.
 * @param keptWith more files for the backup of what is replaced
 * @throws StemmaError `not-found`, `bad-input`; `store-damaged`, `store-newer` for a file that is no whole backup; `store-busy`
 */
export async function restoreLibrary(
  path: string,
  file: string,
  now: Date,
  home = dirname(path),
  keptWith: NamedFiles = new Map(),
): Promise<Restored> {
  checkReadable(file);
  const location = resolve(path);
  const time = now.toISOString().slice(0, 19).replaceAll(':', '-');
  // A copy can be brought to the newest schema without touching the backup.
  const copy = `${location}.restoring-${process.pid}`;
  try {
    copyDatabase(file, copy);
    openLibrary({ path: copy, create: false, safetyCopy: false }).close();
    const damagedFile = isDamaged(location) ? unusedName(location, `damaged-${time}`) : null;
    if (damagedFile !== null) await moveDatabase(location, damagedFile);
    return {
      ...(await replaceLibrary(location, copy, home, unusedName(location, `before-${time}`), keptWith)),
      damagedFile,
    };
  } finally {
    // stemma doctor removes it later, if a virus scanner holds it now.
    await removeDatabase(copy).catch(() => undefined);
  }
}

async function replaceLibrary(
  path: string,
  copy: string,
  home: string,
  keptAs: string,
  keptWith: NamedFiles,
): Promise<Omit<Restored, 'damagedFile'>> {
  const library = openLibrary({ path });
  const backup = new Connection(copy);
  try {
    const files = await userFiles(library, home);
    // Runs when nobody else can write, so that it saves all that is about to be replaced.
    const keepFormer = () => {
      const before = library.size();
      const isEmpty = library.papers.count() + before.lists + files.size === 0;
      if (!isEmpty) writeBackup(path, keptAs, new Map([...files, ...keptWith]));
      return { before, formerFile: isEmpty ? null : keptAs, formerId: library.notes.state().library };
    };
    // An import refers to rows by their numbers from one transaction to the next.
    const replaced = await library.alone('importing', () => library.replaceBy(copy, keepFormer));
    await restoreUserFiles(backup, library, home);
    return replaced;
  } finally {
    backup.close();
    library.close();
  }
}

function isDamaged(path: string): boolean {
  try {
    const library = openLibrary({ path });
    try {
      library.lists.all();
      return library.faults().length > 0;
    } finally {
      library.close();
    }
  } catch (error) {
    if (error instanceof SyntaxError || (isStemmaError(error) && error.code === 'store-damaged')) return true;
    throw error;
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
