/** One transaction's worth of changes, in the order that the contract gives, and what it came to. */
import type { Connection } from '../../sqlite/connection.ts';
import type { ApplyResult, GraphChanges, GraphOrigin } from '../graph-store.ts';
import { movePapers } from './move-papers.ts';
import { noteChange } from './recent-changes.ts';
import { removeCitationsOf, writeCitations } from './write-citations.ts';
import { removeLists, writeLines, writeLists, writeSystems } from './write-lists.ts';
import { deletePapers, paperNumbers, removeOtherAliases, writeAliases, writePapers } from './write-papers.ts';

/** To be called inside a write transaction, which the caller rolls back when this throws. */
export function applyChanges(connection: Connection, changes: GraphChanges): ApplyResult {
  const { whole = [], citations: given = [], aliases = [] } = changes;
  const cleared = changes.clear === true ? clear(connection) : { papers: 0, citations: 0 };
  let aliased = movePapers(connection, changes.moves ?? []);
  const removed = removePapers(connection, changes.removePapers ?? []);
  removeLists(connection, changes.removeLists ?? []);
  const papers = writePapers(connection, changes.papers ?? []);
  aliased += removeOtherAliases(connection, whole, aliases) + writeAliases(connection, aliases);
  const citations = writeCitations(connection, given, whole);
  writeLists(connection, changes.lists ?? []);
  writeLines(connection, changes.lines ?? []);
  if (changes.systems !== undefined) writeSystems(connection, changes.systems);
  if (changes.origin !== undefined) writeOrigin(connection, changes.origin);
  const result = {
    papers: { ...papers, removed: removed.papers + cleared.papers },
    citations: { ...citations, removed: citations.removed + removed.citations + cleared.citations },
  };
  const changed = [result.papers, result.citations].flatMap((counts) => [
    counts.created,
    counts.updated,
    counts.removed,
  ]);
  const isChanged = changed.some((count) => count > 0) || aliased > 0;
  if (isChanged) connection.run('UPDATE graph_state SET version = version + 1');
  const version = readVersion(connection);
  if (isChanged) noteChange(connection, version, changes);
  return { ...result, version };
}

export function readVersion(connection: Connection): number {
  return connection.get<[number]>('SELECT version FROM graph_state')![0];
}

export function readOrigin(connection: Connection): GraphOrigin | null {
  const [library, change] = connection.get<[string | null, number | null]>(
    'SELECT library, library_change FROM graph_state',
  )!;
  return library === null || change === null ? null : { library, change };
}

function writeOrigin(connection: Connection, { library, change }: GraphOrigin): void {
  connection.run('UPDATE graph_state SET library = ?, library_change = ?', [library, change]);
}

function clear(connection: Connection) {
  const count = (table: string) => connection.get<[number]>(`SELECT count(*) FROM ${table}`)![0];
  const counts = { papers: count('papers'), citations: count('citations') };
  const tables = ['citation_influence', 'citations', 'source_sets', 'aliases', 'paper_bodies', 'papers'];
  for (const table of [...tables, 'entry_papers', 'entries', 'lists', 'systems']) {
    connection.run(`DELETE FROM ${table}`);
  }
  connection.run("INSERT INTO paper_words (paper_words) VALUES ('delete-all')");
  connection.run('UPDATE graph_state SET library = NULL, library_change = NULL');
  return counts;
}

function removePapers(connection: Connection, ids: readonly string[]): { papers: number; citations: number } {
  const numbers = [...paperNumbers(connection, ids).values()];
  if (numbers.length === 0) return { papers: 0, citations: 0 };
  const citations = removeCitationsOf(connection, numbers);
  deletePapers(connection, numbers);
  return { papers: numbers.length, citations };
}
