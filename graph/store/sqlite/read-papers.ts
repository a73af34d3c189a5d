/** Questions on papers and their citations. All answers are in the order of SQLite's BINARY collation: code points. */

import type { Citation, Influence, NeighbourDirection } from '../../model/citation.ts';
import { type Connection, isStorable } from '../../sqlite/connection.ts';
import { idList, parsedBody } from '../../sqlite/documents.ts';
import { unpackPaper } from '../../sqlite/packed.ts';
import { compareCodePoints } from '../code-points.ts';
import type { CountedPaper, Expansion, Page, PaperOutline, StoreStats } from '../graph-store.ts';

/** `p`: the paper behind each id or alias of the JSON list ?1. */
const asked = `json_each(?1) AS list CROSS JOIN papers AS p
  ON p.n = coalesce((SELECT n FROM papers WHERE id = list.value), (SELECT paper FROM aliases WHERE alias = list.value))`;

export function readPapers(connection: Connection, ids: readonly string[]): Map<string, CountedPaper> {
  const keys = [...new Set(ids)].filter(isStorable);
  const rows = connection.all<[number, string, string, number, number]>(
    `SELECT list.key, p.id, b.body, p.reference_count, p.citation_count FROM ${asked} CROSS JOIN paper_bodies AS b ON b.n = p.n`,
    [JSON.stringify(keys)],
  );
  const papers = new Map<string, CountedPaper>();
  for (const [place, id, body, references, citations] of rows) {
    const paper = parsedBody(connection, body);
    if (paper !== undefined)
      papers.set(keys[place]!, Object.assign(unpackPaper(id, paper), { counts: { references, citations } }));
  }
  return papers;
}

export function resolvePapers(connection: Connection, ids: readonly string[]): Map<string, string> {
  return new Map(connection.all<[string, string]>(`SELECT list.value, p.id FROM ${asked}`, [idList(ids)]));
}

export function readAliasesOf(connection: Connection, paper: string): string[] {
  if (!isStorable(paper)) return [];
  const sql = 'SELECT alias FROM aliases WHERE paper = (SELECT n FROM papers WHERE id = ?) ORDER BY alias';
  return connection.all<[string]>(sql, [paper]).map(([alias]) => alias);
}

/** The cursor is the id of the last neighbour: it holds when others come and go. */
export function readNeighbours(
  connection: Connection,
  paper: string,
  { direction, limit, cursor }: { direction: NeighbourDirection; limit: number; cursor: string | undefined },
): Page<Citation> {
  if (!isStorable(paper)) return { items: [], next: null };
  const [here, there] = direction === 'references' ? ['citing', 'cited'] : ['cited', 'citing'];
  const rows = connection.all<[string, string, string | null]>(
    `SELECT p.id, s.names, i.body FROM citations AS c CROSS JOIN papers AS p ON p.n = c.${there}
       CROSS JOIN source_sets AS s ON s.n = c.source_set ${withInfluence}
     WHERE c.${here} = (SELECT n FROM papers WHERE id = ?) AND p.id > ? ORDER BY p.id LIMIT ?`,
    [paper, cursor ?? '', limit + 1],
  );
  const items = toCitations(
    connection,
    rows
      .slice(0, limit)
      .map(([id, ...rest]) => (direction === 'references' ? [paper, id, ...rest] : [id, paper, ...rest])),
  );
  return { items, next: rows.length > limit ? rows[limit - 1]![0] : null };
}

export function readNotableNeighbours(
  connection: Connection,
  paper: string,
  direction: NeighbourDirection,
  limit: number,
): Citation[] {
  if (!isStorable(paper)) return [];
  const [here, there, ends] =
    direction === 'references' ? ['citing', 'cited', '?1, p.id'] : ['cited', 'citing', 'p.id, ?1'];
  const known = (field: string) => `iif(json_valid(i.body), i.body ->> '${field}', NULL)`;
  const rows = connection.all<CitationRow>(
    `SELECT ${ends}, (SELECT names FROM source_sets WHERE n = c.source_set), i.body
       FROM citations AS c CROSS JOIN papers AS p ON p.n = c.${there} ${withInfluence}
     WHERE c.${here} = (SELECT n FROM papers WHERE id = ?1)
     ORDER BY ${known('how')} IS NULL, coalesce(${known('mentions')}, 1) DESC, p.citation_count DESC, p.id LIMIT ?2`,
    [paper, limit],
  );
  return toCitations(connection, rows);
}

/** `chosen(n, id, place)`: the papers with the ids of the JSON list ?1. */
const chosen = `WITH chosen AS MATERIALIZED (
  SELECT p.n, p.id, list.key AS place FROM json_each(?1) AS list CROSS JOIN papers AS p ON p.id = list.value)`;

/** Reads places in the list instead of ids, because 300 papers may have thousands of citations among them. */
export function readCitationsAmong(connection: Connection, ids: readonly string[]): Citation[] {
  const keys = [...new Set(ids)].filter(isStorable).sort(compareCodePoints);
  const rows = connection.all<[number, number, string, string | null]>(
    `${chosen} SELECT a.place, b.place, s.names, i.body FROM chosen AS a CROSS JOIN citations AS c ON c.citing = a.n
       CROSS JOIN chosen AS b ON b.n = c.cited CROSS JOIN source_sets AS s ON s.n = c.source_set ${withInfluence}`,
    [JSON.stringify(keys)],
  );
  rows.sort((a, b) => a[0] - b[0] || a[1] - b[1]);
  return toCitations(
    connection,
    rows.map((row) => [keys[row[0]]!, keys[row[1]]!, row[2], row[3]]),
  );
}

export function expandFrom(
  connection: Connection,
  frontier: readonly string[],
  { direction, limit }: { direction: NeighbourDirection; limit: number },
): Expansion {
  const [here, there] = direction === 'references' ? ['citing', 'cited'] : ['cited', 'citing'];
  const [from, to] = direction === 'references' ? ['near', 'far'] : ['far', 'near'];
  const rows = connection.all<[string, string]>(
    `${chosen} SELECT ${from}.id, ${to}.id FROM chosen AS near CROSS JOIN citations AS c ON c.${here} = near.n
       CROSS JOIN papers AS far ON far.n = c.${there}
     ORDER BY ${from}.id, ${to}.id LIMIT ?2`,
    [idList(frontier), limit + 1],
  );
  const citations = rows.slice(0, limit).map(([citing, cited]) => ({ citing, cited }));
  return { citations, truncated: rows.length > limit };
}

/** A loop is one of both counts of its paper, and no other paper's. */
export function readOutlines(connection: Connection, ids: readonly string[]): PaperOutline[] {
  const rows = connection.all<[string, number | null, string | null, number, number, number, number]>(
    `${chosen} SELECT p.id, p.year, p.published_on, p.stub, p.reference_count, p.citation_count,
       EXISTS (SELECT 1 FROM citations AS c WHERE c.citing = p.n AND c.cited = p.n)
     FROM chosen CROSS JOIN papers AS p ON p.n = chosen.n GROUP BY p.n`,
    [idList(ids)],
  );
  return rows.map(([id, year, publishedOn, stub, references, citations, loop]) => ({
    id,
    year,
    publishedOn,
    stub: stub === 1,
    counts: { references: references - loop, citations: citations - loop },
  }));
}

export function readSize(connection: Connection): Pick<StoreStats, 'papers' | 'citations'> {
  const [papers, citations] = connection.get<[number, number]>(
    'SELECT (SELECT count(*) FROM papers), (SELECT coalesce(sum(citations), 0) FROM source_sets)',
  )!;
  return { papers, citations };
}

/** Joins what is known of the influence of each citation `c`. */
export const withInfluence = 'LEFT JOIN citation_influence AS i ON i.citing = c.citing AND i.cited = c.cited';

/** Citing id, cited id, and as JSON text the sources and the influence. */
export type CitationRow = readonly [citing: string, cited: string, sources: string, influence: string | null];

/** The few sets of sources are parsed once each. */
export function toCitations(connection: Connection, rows: readonly CitationRow[]): Citation[] {
  const parsed = new Map<string, readonly string[]>();
  return rows.map(([citing, cited, names, influence]) => {
    let sources = parsed.get(names);
    if (sources === undefined) parsed.set(names, (sources = parsedBody(connection, names) ?? []));
    const citation = { citing, cited, sources };
    return influence === null ? citation : Object.assign(citation, parsedBody<Influence>(connection, influence));
  });
}

export function readStats(connection: Connection): StoreStats {
  const [papers, stubs, lists] = connection.get<[number, number, number]>(
    `SELECT (SELECT count(*) FROM papers), (SELECT count(*) FROM papers WHERE stub = 1), (SELECT count(*) FROM lists)`,
  )!;
  const sources: Record<string, number> = {};
  let citations = 0;
  const sets = 'SELECT names, citations FROM source_sets WHERE citations > 0 ORDER BY names';
  for (const [names, count] of connection.all<[string, number]>(sets)) {
    citations += count;
    for (const name of parsedBody<string[]>(connection, names) ?? []) sources[name] = (sources[name] ?? 0) + count;
  }
  return { papers, full: papers - stubs, stubs, citations, lists, sources };
}
