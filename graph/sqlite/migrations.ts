/**
 * A Stemma file holds parts, each with tables of its own that only its owner knows: the library, and the graph unless that
 * lies elsewhere. A part goes from an empty file to its newest schema in numbered steps. A step that was released is never
 * edited; a new one follows.
 */
import { StemmaError } from '../model/errors.ts';
import type { Connection } from './connection.ts';

export interface SchemaPart {
  readonly name: string;
  /** Step i leads from version i to i + 1: SQL, or a function that fills what the step before it made. */
  readonly steps: readonly (string | ((connection: Connection) => void))[];
}

/** `STEM`, in the file's header: tells a Stemma file from other SQLite files. */
export const applicationId = 0x5354454d;
/** Kept as `user_version`. Files of versions 1 and 2 had all tables in one part. */
const layout = 3;

/**
 * Brings a part to its newest schema, in one transaction; does nothing when it is there already.
 * @throws StemmaError `store-damaged` for an SQLite file that is not Stemma's; `store-newer` for one written by a newer
 *   Stemma; `not-supported` for a file of the first layout. All leave it as it is.
 */
export function migrate(connection: Connection, part: SchemaPart): void {
  if (partVersion(connection, part) === part.steps.length) return;
  connection.writeNow(() => {
    // Another process may have been faster.
    const version = partVersion(connection, part);
    connection.exec(
      `CREATE TABLE IF NOT EXISTS schema_parts (name TEXT PRIMARY KEY, version INTEGER NOT NULL) WITHOUT ROWID;
       PRAGMA application_id = ${applicationId}; PRAGMA user_version = ${layout}`,
    );
    for (const step of part.steps.slice(version)) {
      if (typeof step === 'string') connection.exec(step);
      else step(connection);
    }
    connection.run('INSERT OR REPLACE INTO schema_parts VALUES (?, ?)', [part.name, part.steps.length]);
  });
}

/** Whether the file is of the first layout, whose evidence the library takes over. */
export function isOfFirstLayout(connection: Connection): boolean {
  const { id, version } = header(connection);
  return id === applicationId && version > 0 && version < layout;
}

function partVersion(connection: Connection, { name, steps }: SchemaPart): number {
  const { id, version, tables } = header(connection);
  if (id !== applicationId && (id !== 0 || version !== 0 || tables !== 0)) {
    throw new StemmaError('store-damaged', `${connection.location} is an SQLite file that Stemma did not write.`, {
      hint: 'Use another file; this one was not changed.',
    });
  }
  if (version > layout) throw newer(connection.location);
  if (version > 0 && version < layout) {
    throw new StemmaError('not-supported', `${connection.location} was written by an older Stemma.`, {
      hint: 'Any command that reads the library brings it up to date, for instance stemma lists.',
    });
  }
  const sql = 'SELECT version FROM schema_parts WHERE name = ?';
  const known = version === 0 ? 0 : (connection.get<[number]>(sql, [name])?.[0] ?? 0);
  if (known > steps.length) throw newer(connection.location);
  return known;
}

function header(connection: Connection) {
  const [id, version, tables] = connection.get<[number, number, number]>(
    'SELECT application_id, user_version, (SELECT count(*) FROM sqlite_schema) FROM pragma_application_id, pragma_user_version',
  )!;
  return { id, version, tables };
}

function newer(location: string): StemmaError {
  return new StemmaError('store-newer', `${location} was written by a newer Stemma.`, {
    hint: 'Update Stemma, or use another file; this one was not changed.',
  });
}
