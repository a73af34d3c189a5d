/**
 * Migrates a SQLite file of version 0.1 in place: its tables are renamed to `former_…`, read into the library, and dropped.
 * An interrupted migration resumes at the next opening.
 */
import { unusedName } from '../../../graph/sqlite/closed-files.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { copyInto } from '../../../graph/sqlite/copy-database.ts';
import { isOfFirstLayout } from '../../../graph/sqlite/migrations.ts';
import { formerTables } from '../../../graph/store/former-graph.ts';
import { readFormerStore } from './former-store.ts';

const kept = [...Object.keys(formerTables), 'source_sets'];
const dropped = ['citation_influence', 'statements', 'entry_papers', 'aliases', 'paper_words', 'change_counter'];

/** Does nothing to a file of the present layout. */
export function setAsideFormerStore(
  connection: Connection,
  safetyCopy: boolean,
  tell: (message: string) => void,
): void {
  if (!isOfFirstLayout(connection)) return;
  if (safetyCopy) {
    const copy = unusedName(connection.location, 'before-library');
    copyInto(connection, copy);
    tell(`Migrating ${connection.location}. The old file is kept as ${copy}.`);
  }
  connection.exec('PRAGMA foreign_keys = OFF');
  connection.writeNow(() => {
    if (!isOfFirstLayout(connection)) return;
    for (const table of dropped) connection.exec(`DROP TABLE IF EXISTS ${table}`);
    for (const table of kept) connection.exec(`ALTER TABLE ${table} RENAME TO former_${table}`);
    connection.exec('DROP INDEX IF EXISTS citations_by_cited; PRAGMA user_version = 0');
  });
}

/** Does nothing unless tables were set aside. */
export function finishMigration(connection: Connection): void {
  const isPending = () => connection.get("SELECT 1 FROM sqlite_schema WHERE name = 'former_records'") !== undefined;
  if (!isPending()) return;
  connection.exec('PRAGMA foreign_keys = OFF');
  connection.writeNow(() => {
    // Another process may have been faster.
    if (!isPending()) return;
    readFormerStore(connection, connection);
    for (const table of kept) connection.exec(`DROP TABLE former_${table}`);
  });
  connection.exec('PRAGMA foreign_keys = ON');
}
