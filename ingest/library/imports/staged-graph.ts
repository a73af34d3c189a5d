/**
 * A ready graph on its way into the library, in a SQLite file of its own. Reading may take hours: meanwhile the library is not
 * locked, memory does not grow, and an interrupted import keeps the files that it has read.
 */

import { isStemmaError } from '../../../graph/model/errors.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import { removeDatabase } from '../../../graph/sqlite/closed-files.ts';
import { Connection } from '../../../graph/sqlite/connection.ts';

const tables = `
CREATE TABLE IF NOT EXISTS files (n INTEGER PRIMARY KEY, stamp TEXT NOT NULL, repeated INTEGER NOT NULL, untitled INTEGER NOT NULL);
-- name: what the files call the paper.
CREATE TABLE IF NOT EXISTS papers (n INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE, id TEXT NOT NULL, body TEXT NOT NULL);
CREATE INDEX IF NOT EXISTS papers_by_id ON papers (id);
-- cited: a JSON list of names.
CREATE TABLE IF NOT EXISTS links (n INTEGER PRIMARY KEY, citing TEXT NOT NULL, cited TEXT NOT NULL);
CREATE INDEX IF NOT EXISTS links_by_citing ON links (citing);
PRAGMA cache_size = -32000;
`;

/** Rows of a file that gave no paper. */
export interface LeftOut {
  readonly repeated: number;
  readonly untitled: number;
}

export interface StagedPaper {
  /** Counts from 1. */
  readonly number: number;
  /** The number of the first paper with the same id. */
  readonly first: number;
  readonly paper: StoredPaper;
  /** Whether the files give it references. */
  readonly cites: boolean;
}

/** By the numbers of papers; null for a name that no paper has. */
export type StagedLinks = readonly [citing: number, cited: readonly (number | null)[]];

/** About a second of work for the library. */
const batchSize = 2_500;

/** A slice has a file of its own: a small import in between must not undo hours of reading. */
export function stagingFiles(library: string) {
  return { whole: `${library}.import`, slice: `${library}.slice` };
}

function openWithTables(path: string): Connection {
  const connection = new Connection(path);
  try {
    connection.exec(tables);
    return connection;
  } catch (error) {
    connection.close();
    throw error;
  }
}

export class StagedGraph {
  readonly #connection: Connection;

  private constructor(path: string) {
    this.#connection = openWithTables(path);
  }

  static async open(path: string): Promise<StagedGraph> {
    try {
      return new StagedGraph(path);
    } catch (error) {
      if (!isStemmaError(error) || error.code !== 'store-damaged') throw error;
      // Start again: the file holds only what the input files have.
      await removeDatabase(path);
      return new StagedGraph(path);
    }
  }

  /**
   * Keeps what is staged if it came from the first of these files, and drops it otherwise.
   * @param stamps one for each file; it changes with the file and with how it is read
   * @returns how many files need not be read again
   */
  resume(stamps: readonly string[]): number {
    const read = this.#connection.all<[string]>('SELECT stamp FROM files ORDER BY n');
    if (read.every(([stamp], at) => stamp === stamps[at])) return read.length;
    this.#connection.writeNow(() => this.#connection.exec('DELETE FROM files; DELETE FROM papers; DELETE FROM links'));
    return 0;
  }

  /** Stages all that `read` adds, or nothing when it throws. */
  addFile(stamp: string, read: () => Promise<LeftOut>): Promise<void> {
    return this.#connection.writeAlone(async () => {
      const { repeated, untitled } = await read();
      this.#connection.run('INSERT INTO files VALUES (NULL, ?, ?, ?)', [stamp, repeated, untitled]);
    });
  }

  /** @returns false when a paper has this name already */
  addPaper(name: string, paper: StoredPaper): boolean {
    const row = [name, paper.id, JSON.stringify(paper)];
    return this.#connection.run('INSERT OR IGNORE INTO papers VALUES (NULL, ?, ?, ?)', row).changes > 0;
  }

  addLinks(citing: string, cited: readonly string[]): void {
    if (cited.length > 0)
      this.#connection.run('INSERT INTO links VALUES (NULL, ?, ?)', [citing, JSON.stringify(cited)]);
  }

  /** Adds a paper for each name that only citations have. No file can be added after it, so `resume` then begins anew. */
  addMissing(paperOf: (name: string) => StoredPaper): Promise<void> {
    const sql = `SELECT DISTINCT named.value FROM links CROSS JOIN json_each(json_insert(cited, '$[#]', citing)) AS named
      WHERE links.n BETWEEN ? AND ? AND NOT EXISTS (SELECT 1 FROM papers WHERE name = named.value)`;
    return this.addFile('missing papers', async () => {
      for (const range of this.#ranges('links')) {
        for (const [name] of this.#connection.all<[string]>(sql, range)) this.addPaper(name, paperOf(name));
      }
      return { repeated: 0, untitled: 0 };
    });
  }

  count(table: 'files' | 'papers' | 'links'): number {
    return this.#connection.get<[number]>(`SELECT coalesce(max(n), 0) FROM ${table}`)![0];
  }

  leftOut(): LeftOut {
    const sql = 'SELECT total(repeated), total(untitled) FROM files';
    const [repeated, untitled] = this.#connection.get<[number, number]>(sql)!;
    return { repeated, untitled };
  }

  /** In batches, in the order in which they were added. */
  *papers(): Generator<StagedPaper[]> {
    const sql = `SELECT n, (SELECT min(n) FROM papers WHERE id = own.id), body,
      EXISTS (SELECT 1 FROM links WHERE citing = own.name) FROM papers AS own WHERE n BETWEEN ? AND ? ORDER BY n`;
    for (const range of this.#ranges('papers')) {
      const rows = this.#connection.all<[number, number, string, number]>(sql, range);
      yield rows.map(([number, first, body, cites]) => ({
        number,
        first,
        cites: cites === 1,
        paper: JSON.parse(body) as StoredPaper,
      }));
    }
  }

  /** In batches; all references of a paper are in the same one. */
  *links(): Generator<StagedLinks[]> {
    const sql = `SELECT own.n, (SELECT '' || json_group_array((SELECT n FROM papers WHERE name = named.value))
        FROM json_each(cited) AS named)
      FROM papers AS own CROSS JOIN links ON citing = own.name WHERE own.n BETWEEN ? AND ?`;
    for (const range of this.#ranges('papers')) {
      yield this.#connection.all<[number, string]>(sql, range).map(([citing, cited]) => [citing, JSON.parse(cited)]);
    }
  }

  *#ranges(table: 'papers' | 'links'): Generator<[from: number, to: number]> {
    const last = this.count(table);
    for (let from = 1; from <= last; from += batchSize) yield [from, from + batchSize - 1];
  }

  async close({ keep }: { readonly keep: boolean }): Promise<void> {
    this.#connection.close();
    // Ignore a failure: the next import reuses or empties the file.
    if (!keep) await removeDatabase(this.#connection.location).catch(() => undefined);
  }
}
