/** Writing reading lists and systems, within a transaction that the caller holds. */

import { distinctBy } from '../../model/arrays.ts';
import { type ListSummary, summarizeList } from '../../model/reading-list.ts';
import type { System } from '../../model/system.ts';
import type { Connection } from '../../sqlite/connection.ts';
import { bodies, canonicalJson, idList } from '../../sqlite/documents.ts';
import type { ChangedLine, ListContents, ListLine } from '../graph-store.ts';
import { readList, readSystems } from './read-lists.ts';

// Each function returns how many rows changed.

/** Lists with their entries. */
export function removeLists(connection: Connection, lists: readonly string[]): number {
  const list = idList(lists);
  const among = 'IN (SELECT value FROM json_each(?))';
  for (const table of ['entry_papers', 'entries']) connection.run(`DELETE FROM ${table} WHERE list ${among}`, [list]);
  return connection.run(`DELETE FROM lists WHERE id ${among}`, [list]).changes;
}

/** A list is replaced whole; one that is there just so is left alone. */
export function writeLists(connection: Connection, lists: readonly ListContents[]): number {
  let changes = 0;
  for (const contents of lists) {
    const { id } = contents.list;
    if (canonicalJson(readList(connection, id)) === canonicalJson(contents)) continue;
    removeLists(connection, [id]);
    insertList(connection, contents);
    changes++;
  }
  return changes;
}

function insertList(connection: Connection, { list, entries }: ListContents): void {
  connection.run('INSERT INTO lists (id, summary, body) VALUES (?, ?, ?)', [
    list.id,
    canonicalJson(summarizeList(list, entries)),
    canonicalJson(list),
  ]);
  for (const [position, line] of entries.entries()) insertLine(connection, { list: list.id, position, line });
}

function insertLine(connection: Connection, { list, position, line }: ChangedLine): void {
  connection.run('INSERT INTO entries (list, position, body) VALUES (?, ?, ?)', [list, position, canonicalJson(line)]);
  for (const paper of new Set(line.papers))
    connection.run('INSERT INTO entry_papers (list, position, paper) VALUES (?, ?, ?)', [list, position, paper]);
}

/** Replaces single lines, and keeps the counts of their lists in step. */
export function writeLines(connection: Connection, lines: readonly ChangedLine[]): void {
  const at = 'WHERE list = ? AND position = ?';
  for (const changed of lines) {
    const { list, position, line } = changed;
    const [former] = bodies<ListLine>(connection, `SELECT body FROM entries ${at}`, [list, position]);
    const [summary] = bodies<ListSummary>(connection, 'SELECT summary FROM lists WHERE id = ?', [list]);
    if (former === undefined || summary === undefined) continue;
    for (const table of ['entry_papers', 'entries']) connection.run(`DELETE FROM ${table} ${at}`, [list, position]);
    insertLine(connection, changed);
    const [less, more] = [summarizeList(summary, [former]), summarizeList(summary, [line])];
    const counts = statusCounts.map((count) => [count, summary[count] - less[count] + more[count]]);
    connection.run('UPDATE lists SET summary = ? WHERE id = ?', [
      canonicalJson({ ...summary, ...Object.fromEntries(counts) }),
      list,
    ]);
  }
}

const statusCounts = ['scholarly', 'matched', 'ambiguous', 'unresolved', 'notAPaper'] as const;

/** All systems are replaced. */
export function writeSystems(connection: Connection, systems: readonly System[]): number {
  const latest = distinctBy(systems, ({ id }) => id);
  const wanted = latest.sort((a, b) => (a.id < b.id ? -1 : 1));
  if (canonicalJson(readSystems(connection)) === canonicalJson(wanted)) return 0;
  connection.run('DELETE FROM systems');
  for (const system of wanted) {
    connection.run('INSERT INTO systems (id, body) VALUES (?, ?)', [system.id, canonicalJson(system)]);
  }
  return 1;
}
