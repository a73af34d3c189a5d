/** Writing papers and their aliases, within a transaction that the caller holds. */

import { chunks, distinctBy } from '../../model/arrays.ts';
import { StemmaError } from '../../model/errors.ts';
import type { Alias, StoredPaper } from '../../model/paper.ts';
import { type Connection, type SqlValue, storable } from '../../sqlite/connection.ts';
import { canonicalJson, idList, insertAll, parsedBody } from '../../sqlite/documents.ts';
import { packPaper, unpackPaper } from '../../sqlite/packed.ts';
import { searchText } from '../search-text.ts';

/** Row numbers of papers by id; unknown ids are absent. Aliases are not followed. */
export function paperNumbers(connection: Connection, ids: Iterable<string>): Map<string, number> {
  const numbers = new Map<string, number>();
  for (const part of chunks([...new Set(ids)], 5_000)) {
    const rows = connection.all<[string, number]>(
      'SELECT p.id, p.n FROM json_each(?) AS asked CROSS JOIN papers AS p ON p.id = asked.value',
      [idList(part)],
    );
    for (const [id, n] of rows) numbers.set(id, n);
  }
  return numbers;
}

export interface WrittenPapers {
  readonly created: number;
  readonly updated: number;
  readonly unchanged: number;
}

/** Each row replaces what was there under its id; of several with one id the last counts. */
export function writePapers(connection: Connection, papers: readonly StoredPaper[]): WrittenPapers {
  const counts = { created: 0, updated: 0, unchanged: 0 };
  const latest = distinctBy(papers, ({ id }) => id);
  for (const part of chunks(latest, 5_000)) {
    const known = storedBodies(connection, part);
    const fresh: BodiedPaper[] = [];
    for (const paper of part) {
      const stored = known.get(paper.id);
      const body = packPaper(paper);
      if (stored === undefined) fresh.push({ paper, body });
      else if (stored.body !== body && stored.body !== canonicalJson(paper)) {
        updatePaper(connection, paper, { ...stored, newBody: body });
        counts.updated++;
      } else counts.unchanged++;
    }
    insertPapers(connection, fresh);
    counts.created += fresh.length;
  }
  return counts;
}

function storedBodies(connection: Connection, papers: readonly StoredPaper[]) {
  const rows = connection.all<[string, number, string]>(
    `SELECT p.id, p.n, b.body FROM json_each(?) AS asked
       CROSS JOIN papers AS p ON p.id = asked.value CROSS JOIN paper_bodies AS b ON b.n = p.n`,
    [idList(papers.map(({ id }) => id))],
  );
  return new Map(rows.map(([id, n, body]) => [id, { n, body }]));
}

interface BodiedPaper {
  readonly paper: StoredPaper;
  readonly body: string;
}

function insertPapers(connection: Connection, papers: readonly BodiedPaper[]): void {
  if (papers.length === 0) return;
  const unnamed = papers.find(({ paper: { id } }) => id === '');
  if (unnamed !== undefined)
    throw new StemmaError('bad-input', `A paper without an id cannot be stored ("${unnamed.paper.title}").`);
  const [last] = connection.get<[number]>('SELECT coalesce(max(n), 0) FROM papers')!;
  const insert = (into: string, rowOf: (one: BodiedPaper) => SqlValue[]) =>
    insertAll(
      connection,
      `INSERT INTO ${into}`,
      papers.map((one, at) => [last + 1 + at, ...rowOf(one)]),
    );
  insert('papers (n, id, year, published_on, stub)', ({ paper }) => storable([paper.id, ...columns(paper)]));
  insert('paper_bodies (n, body)', ({ body }) => [body]);
  // In one statement, because FTS5 writes a segment of its index at the end of each.
  connection.run('INSERT INTO paper_words (rowid, words) SELECT ? + key, value FROM json_each(?)', [
    last + 1,
    JSON.stringify(papers.map(({ paper }) => searchText(paper))),
  ]);
  // A paper that takes the name of an alias displaces it.
  connection.run('DELETE FROM aliases WHERE alias IN (SELECT value FROM json_each(?))', [
    idList(papers.map(({ paper }) => paper.id)),
  ]);
}

function updatePaper(
  connection: Connection,
  paper: StoredPaper,
  row: { n: number; body: string; newBody: string },
): void {
  const words = searchText(paper);
  connection.run('UPDATE papers SET year = ?, published_on = ?, stub = ? WHERE n = ?', [...columns(paper), row.n]);
  connection.run('UPDATE paper_bodies SET body = ? WHERE n = ?', [row.newBody, row.n]);
  const former = parsedBody(connection, row.body);
  if (former !== undefined && words === searchText(unpackPaper(paper.id, former))) return;
  connection.run('DELETE FROM paper_words WHERE rowid = ?', [row.n]);
  connection.run('INSERT INTO paper_words (rowid, words) VALUES (?, ?)', [row.n, words]);
}

function columns(paper: StoredPaper): [number | null, string | null, number] {
  return [paper.year, paper.publishedOn, paper.status === 'stub' ? 1 : 0];
}

/** Deletes papers that have no citations left, with the aliases that lead to them. */
export function deletePapers(connection: Connection, numbers: readonly number[]): void {
  const list = JSON.stringify(numbers);
  const among = 'IN (SELECT value FROM json_each(?))';
  connection.run(`DELETE FROM aliases WHERE paper ${among}`, [list]);
  connection.run(`DELETE FROM paper_words WHERE rowid ${among}`, [list]);
  connection.run(`DELETE FROM paper_bodies WHERE n ${among}`, [list]);
  connection.run(`DELETE FROM papers WHERE n ${among}`, [list]);
}

/** Aliases of these papers that are not among those given. @returns how many went */
export function removeOtherAliases(connection: Connection, papers: readonly string[], kept: readonly Alias[]): number {
  if (papers.length === 0) return 0;
  return connection.run(
    `DELETE FROM aliases WHERE alias IN (
       SELECT a.alias FROM json_each(?1) AS asked CROSS JOIN papers AS p ON p.id = asked.value
         CROSS JOIN aliases AS a ON a.paper = p.n WHERE a.alias NOT IN (SELECT value FROM json_each(?2)))`,
    [idList(papers), idList(kept.map(({ alias }) => alias))],
  ).changes;
}

/**
 * @returns how many aliases are new or lead elsewhere
 * @throws StemmaError `bad-input` for an alias of a paper that does not exist, or with the id of one that does
 */
export function writeAliases(connection: Connection, aliases: readonly Alias[]): number {
  const numbers = paperNumbers(
    connection,
    aliases.flatMap(({ alias, paper }) => [alias, paper]),
  );
  const rows = aliases.map(({ alias, paper }) => {
    const n = numbers.get(paper);
    if (n === undefined) {
      throw new StemmaError('bad-input', `The alias "${alias}" leads to the paper "${paper}", which does not exist.`);
    }
    if (numbers.has(alias)) {
      throw new StemmaError('bad-input', `"${alias}" is the id of a paper and cannot be an alias of "${paper}".`);
    }
    return storable([alias, n]);
  });
  const conflict = 'ON CONFLICT (alias) DO UPDATE SET paper = excluded.paper WHERE paper <> excluded.paper';
  return insertAll(connection, 'INSERT INTO aliases (alias, paper)', rows, conflict);
}
