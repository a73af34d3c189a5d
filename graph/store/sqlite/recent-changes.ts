/** Which papers the last transactions were about, so that whoever holds the graph reads only these anew. */
import { randomUUID } from 'node:crypto';
import type { Connection } from '../../sqlite/connection.ts';
import { idList } from '../../sqlite/documents.ts';
import { changedPapers } from '../changed-papers.ts';
import type { GraphChanges } from '../graph-store.ts';

/** A transaction about more papers says so little that reading everything is as fast. */
const mostPapers = 20_000;
const transactionsKept = 500;
/** Limits the total size of the stored id lists; the oldest are deleted first. */
const mostBytes = 1_000_000;

/** @param version that the transaction has led to */
export function noteChange(connection: Connection, version: number, changes: GraphChanges): void {
  connection.run('INSERT OR REPLACE INTO version_marks VALUES (?, ?)', [version, randomUUID()]);
  connection.run('DELETE FROM version_marks WHERE version < ?', [version - transactionsKept]);
  const papers = changedPapers(changes);
  if (changes.clear === true || papers.size > mostPapers) {
    connection.run('DELETE FROM recent_changes');
    return;
  }
  connection.run('INSERT INTO recent_changes VALUES (?, ?)', [version, idList([...papers])]);
  connection.run(
    `DELETE FROM recent_changes WHERE version <= ? OR version IN (SELECT version FROM (
       SELECT version, sum(octet_length(papers)) OVER (ORDER BY version DESC) AS bytes FROM recent_changes) WHERE bytes > ?)`,
    [version - transactionsKept, mostBytes],
  );
}

/** null: some of the transactions since then are not known any more. */
export function readChangedSince(connection: Connection, version: number, now: number): string[] | null {
  const rows = connection.all<[string]>('SELECT papers FROM recent_changes WHERE version > ?', [version]);
  if (rows.length !== now - version) return null;
  return [...new Set(rows.flatMap(([papers]) => JSON.parse(papers) as string[]))];
}

export function readMark(connection: Connection, version: number): string | null {
  return connection.get<[string]>('SELECT mark FROM version_marks WHERE version = ?', [version])?.[0] ?? null;
}
