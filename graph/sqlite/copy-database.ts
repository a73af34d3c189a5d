/** Whole copies of a database, made by SQLite itself. */
import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, renameSync, rmSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { StemmaError } from '../model/errors.ts';
import { Connection } from './connection.ts';

/**
 * Writes the database as it is at one moment into a new file.
 * @param extend writes more into the new file, which is attached as `copy`
 * @throws StemmaError `bad-input` when the file is there already; `store-unavailable`, `store-damaged`
 */
export function copyInto(connection: Connection, file: string, extend?: (connection: Connection) => void): void {
  const path = resolve(file);
  if (existsSync(path)) {
    throw new StemmaError('bad-input', `${path} is there already; a backup replaces nothing.`, {
      hint: 'Name a file that does not exist yet, for instance with the date in it.',
    });
  }
  const part = `${path}.${process.pid}.part`;
  try {
    mkdirSync(dirname(path), { recursive: true });
    rmSync(part, { force: true });
    connection.run('VACUUM INTO ?', [part]);
    if (extend !== undefined) withAttached(connection, part, extend);
    const written = openSync(part, 'r+');
    fsyncSync(written);
    closeSync(written);
    renameSync(part, path);
  } catch (cause) {
    rmSync(part, { force: true });
    if (cause instanceof StemmaError || !(cause instanceof Error) || !('code' in cause)) throw cause;
    throw new StemmaError('store-unavailable', `${path} cannot be written (${cause.code}).`, { cause });
  }
}

/** Unlike closing a connection, detaching releases the file at once. */
function withAttached(connection: Connection, file: string, use: (connection: Connection) => void): void {
  connection.run('ATTACH ? AS copy', [file]);
  try {
    connection.exec('PRAGMA copy.synchronous = OFF');
    use(connection);
  } finally {
    connection.exec('DETACH copy');
  }
}

/**
 * Copies a file that no process uses, reading every page of it, and leaves it as it is.
 * @throws StemmaError `store-damaged` when it is not whole
 */
export function copyDatabase(file: string, copy: string): void {
  const source = new Connection(resolve(file));
  try {
    const [tables] = source.get<[number]>('SELECT count(*) FROM sqlite_schema')!;
    if (tables === 0) throw damaged(file, 'it is empty');
    copyInto(source, copy);
  } finally {
    source.close();
  }
  const copied = new Connection(copy);
  try {
    const [found] = copied.get<[string]>('PRAGMA integrity_check(1)')!;
    if (found !== 'ok') throw damaged(file, found);
  } finally {
    copied.close();
  }
}

function damaged(file: string, why: string): StemmaError {
  return new StemmaError('store-damaged', `${file} is no whole backup (${why}); nothing was replaced.`, {
    hint: 'Take another backup.',
  });
}
