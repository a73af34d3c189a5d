/**
 * Ready-made graphs, taken at their word: one row a paper with what it cites. They are never merged by title; a paper of
 * theirs is a work of the library when that has its id.
 */

import type { StoredPaper } from '../../../graph/model/paper.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { canonicalJson, idList, runForAll } from '../../../graph/sqlite/documents.ts';
import type { Changes } from '../change-notes.ts';
import type { ReplacedWorks } from '../papers/work-rows.ts';

/** What a ready-made graph says that a paper cites. */
export interface ImportedReferences {
  readonly id: string;
  readonly source: string;
  readonly cited: readonly string[];
}

export class ImportRows {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  #rowOf(id: string, source: string): number | undefined {
    return this.#connection.get<[number]>('SELECT n FROM imported_papers WHERE id = ? AND source = ?', [
      id,
      source,
    ])?.[0];
  }

  /** A paper that is only named (`stub`) never replaces a description. */
  write(id: string, source: string, paper: StoredPaper): { readonly n: number; readonly isChanged: boolean } {
    const row = this.#rowOf(id, source);
    const body = canonicalJson(paper);
    if (row === undefined) {
      const sql = 'INSERT INTO imported_papers (id, source, body) VALUES (?, ?, ?)';
      return { n: this.#connection.run(sql, [id, source, body]).rowNumber, isChanged: true };
    }
    const { changes } = this.#connection.run(
      `UPDATE imported_papers SET body = ?1 WHERE n = ?2 AND body <> ?1
         AND (?3 = 'full' OR json_extract(body, '$.status') = 'stub')`,
      [body, row, paper.status],
    );
    return { n: row, isChanged: changes > 0 };
  }

  /** Adds what papers cite, by row. */
  cite(references: ReadonlyMap<number, ReadonlySet<number>>) {
    const written = { changed: [] as string[], added: 0, repeated: 0 };
    const pairs: [cited: number, citing: number][] = [];
    const sql = 'SELECT id, cites FROM imported_papers WHERE n = ?';
    for (const [citing, cited] of references) {
      const [id, before] = this.#connection.get<[string, string]>(sql, [citing])!;
      const known = JSON.parse(before) as number[];
      const all = new Set([...known, ...cited]);
      const added = all.size - known.length;
      written.added += added;
      written.repeated += cited.size - added;
      if (added === 0) continue;
      const cites = JSON.stringify([...all].sort((a, b) => a - b));
      this.#connection.run('UPDATE imported_papers SET cites = ? WHERE n = ?', [cites, citing]);
      written.changed.push(id);
      for (const one of cited) pairs.push([one, citing]);
    }
    // In the order of the table, which may be many times larger.
    pairs.sort(([a], [b]) => a - b);
    runForAll(
      this.#connection,
      (rows) => `INSERT OR IGNORE INTO imported_citations SELECT row.value ->> 0, row.value ->> 1 FROM ${rows}`,
      pairs,
    );
    return written;
  }

  /** How the papers are described, by id; of several graphs the first by name that describes one speaks. */
  find(ids: readonly string[]): Map<string, StoredPaper> {
    if (ids.length === 0) return new Map();
    const rows = this.#connection.all<[string, string]>(
      `SELECT i.id, i.body FROM json_each(?) AS asked CROSS JOIN imported_papers AS i ON i.id = asked.value
         ORDER BY i.id, json_extract(i.body, '$.status'), i.source`,
      [idList(ids)],
    );
    const papers = new Map<string, StoredPaper>();
    for (const [id, body] of rows) {
      if (!papers.has(id)) papers.set(id, JSON.parse(body) as StoredPaper);
    }
    return papers;
  }

  /** The same with the name of their graph, and without the papers that a citation only names. */
  described(ids: readonly string[]): Map<string, StoredPaper & { readonly source: string }> {
    if (this.#isEmpty()) return new Map();
    const rows = this.#connection.all<[string, string, string]>(
      `SELECT i.id, i.source, i.body FROM json_each(?) AS asked CROSS JOIN imported_papers AS i ON i.id = asked.value
         WHERE i.body ->> 'status' = 'full' ORDER BY i.source DESC`,
      [idList(ids)],
    );
    return new Map(rows.map(([id, source, body]) => [id, { ...(JSON.parse(body) as StoredPaper), source }]));
  }

  referencesOf(ids: readonly string[]): ImportedReferences[] {
    if (this.#isEmpty()) return [];
    const rows = this.#connection.all<[string, string, string | null]>(
      `SELECT i.id, i.source, (SELECT json_group_array(cited.id) FROM json_each(i.cites) AS c
           CROSS JOIN imported_papers AS cited ON cited.n = c.value)
         FROM json_each(?) AS asked CROSS JOIN imported_papers AS i ON i.id = asked.value WHERE i.cites <> '[]'`,
      [idList(ids)],
    );
    return rows.map(([id, source, cited]) => ({ id, source, cited: JSON.parse(cited ?? '[]') as string[] }));
  }

  /** Ids in their order, a part at a time: all papers of ready-made graphs, works of the library among them. */
  idsAfter(id: string, limit: number): string[] {
    const sql = 'SELECT DISTINCT id FROM imported_papers WHERE id > ? ORDER BY id LIMIT ?';
    return this.#connection.all<[string]>(sql, [id, limit]).map(([found]) => found);
  }

  /** What becomes of imported papers when works get or lose their ids. */
  affected({ rows, before, aliases, aliasesBefore }: ReplacedWorks): Pick<Changes, 'moves' | 'papers'> {
    if (this.#isEmpty()) return { moves: [], papers: [] };
    const had = (id: string) => before.has(id) || aliasesBefore.has(id);
    const gained = [...rows.keys(), ...aliases.keys()].filter((id) => !had(id));
    const lost = [...before, ...aliasesBefore.keys()].filter((id) => !rows.has(id) && !aliases.has(id));
    const joined = this.#known(gained).flatMap((from) => {
      const to = aliases.get(from);
      return to === undefined ? [] : [{ from, to }];
    });
    const free = this.#known(lost);
    return { moves: joined, papers: free.length === 0 ? [] : [...free, ...this.#citing(free)] };
  }

  #isEmpty(): boolean {
    return this.#connection.get('SELECT 1 FROM imported_papers LIMIT 1') === undefined;
  }

  #known(ids: readonly string[]): string[] {
    const sql = `SELECT DISTINCT i.id FROM json_each(?) AS asked
      CROSS JOIN imported_papers AS i ON i.id = asked.value ORDER BY i.id`;
    return this.#connection.all<[string]>(sql, [idList(ids)]).map(([id]) => id);
  }

  #citing(ids: readonly string[]): string[] {
    const sql = `SELECT DISTINCT i.id FROM json_each(?) AS asked CROSS JOIN imported_papers AS gone ON gone.id = asked.value
      CROSS JOIN imported_citations AS c ON c.cited = gone.n CROSS JOIN imported_papers AS i ON i.n = c.citing`;
    return this.#connection.all<[string]>(sql, [idList(ids)]).map(([id]) => id);
  }
}
