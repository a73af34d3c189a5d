/** Files inside a backup: what a user made that is not in the library. */
import { closeSync, existsSync, openSync, readdirSync, readSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { writeWhole } from '../../../graph/files/write-whole.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { decisionsPathAtHome, findDecisions } from '../decisions/decisions-file.ts';
import type { Library } from '../library.ts';

/** Paths on this machine, or small contents, by their name in the backup. */
export type NamedFiles = ReadonlyMap<string, string | Uint8Array>;

const readMarks = 'read.json';
const folders = ['lists', 'posted'];
/** Only such names are restored, so that a backup cannot write outside these folders. */
const inFolder = /^(?:lists|posted)\/[^./\\:][^/\\:]*$/;
const partBytes = 1 << 20;

/** Read marks, decisions files wherever they are, and posted lists that wait for their ingest. */
export async function userFiles(library: Library, home: string): Promise<NamedFiles> {
  const names = folders
    .filter((folder) => existsSync(join(home, folder)))
    .flatMap((folder) =>
      readdirSync(join(home, folder), { withFileTypes: true }).flatMap((entry) =>
        entry.isFile() ? `${folder}/${entry.name}` : [],
      ),
    );
  const files = new Map(
    [readMarks, ...names.filter((name) => inFolder.test(name))].map((name) => [name, join(home, name)]),
  );
  for (const list of library.lists.all()) {
    // The library has the decisions of the last ingest, should their file be unreadable.
    const found = await findDecisions(list, home).catch(() => undefined);
    if (found?.json != null) files.set(decisionsName(list.origin), found.path);
  }
  return new Map([...files].filter(([, path]) => existsSync(path)));
}

function decisionsName(origin: string): string {
  return `lists/${basename(decisionsPathAtHome(origin, ''))}`;
}

/** @param connection has the backup attached as `copy` */
export function packFiles(connection: Connection, files: NamedFiles): void {
  connection.exec(`DROP TABLE IF EXISTS copy.backup_files;
    CREATE TABLE copy.backup_files (name TEXT NOT NULL, part INTEGER NOT NULL, bytes BLOB, PRIMARY KEY (name, part))`);
  const buffer = Buffer.alloc(partBytes);
  const insert = (name: string, part: number, bytes: Uint8Array) =>
    connection.run('INSERT INTO copy.backup_files VALUES (?, ?, unhex(?))', [
      name,
      part,
      Buffer.from(bytes).toString('hex'),
    ]);
  for (const [name, path] of files) {
    if (typeof path !== 'string') insert(name, 0, path);
    // A posted list may have been ingested meanwhile.
    if (typeof path !== 'string' || !existsSync(path)) continue;
    const file = openSync(path, 'r');
    try {
      for (let part = 0, size = 1; size > 0; part++) {
        size = readSync(file, buffer);
        insert(name, part, buffer.subarray(0, size));
      }
    } finally {
      closeSync(file);
    }
  }
}

/** null for a backup of a version that saved no files. */
export function packedNames(backup: Connection): string[] | null {
  if (backup.get("SELECT 1 FROM sqlite_schema WHERE name = 'backup_files'") === undefined) return null;
  return backup.all<[string]>('SELECT DISTINCT name FROM backup_files ORDER BY name').flat();
}

export function* packedFile(backup: Connection, name: string): Generator<Uint8Array> {
  for (let part = 0; ; part++) {
    const row = backup.get<[string]>('SELECT hex(bytes) FROM backup_files WHERE name = ? AND part = ?', [name, part]);
    if (row === undefined) return;
    yield Buffer.from(row[0], 'hex');
  }
}

/** Replaces the read marks. Other files are only added, and only in the home: decisions files may be shared or newer. */
export async function restoreUserFiles(backup: Connection, library: Library, home: string): Promise<void> {
  const names = packedNames(backup);
  if (names === null) return;
  if (names.includes(readMarks)) await writeWhole(join(home, readMarks), packedFile(backup, readMarks));
  else await rm(join(home, readMarks), { force: true });
  const present = await userFiles(library, home);
  for (const name of names) {
    if (inFolder.test(name) && !present.has(name)) await writeWhole(join(home, name), packedFile(backup, name));
  }
}
