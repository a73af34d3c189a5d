/** Reading lists as they were read: their text, what became of each line and why, and what persons decided. */

import type { ReadingList, StoredEntry } from '../../../graph/model/reading-list.ts';
import { type Connection, isStorable } from '../../../graph/sqlite/connection.ts';
import { bodies, canonicalJson, idList, runForAll } from '../../../graph/sqlite/documents.ts';
import { hashKey } from '../evidence/key-hash.ts';
import { keepMatches } from '../schema.ts';

export interface StoredList {
  readonly list: ReadingList;
  /** In the order of the text. */
  readonly entries: readonly StoredEntry[];
}

/** Keys of records by the link or name for which a source gave them. */
export type ToldRecords = ReadonlyMap<string, readonly string[]>;

/** An entry with the keys of forms that may change what it means. */
export interface KeyedEntry {
  readonly entry: StoredEntry;
  readonly keys: readonly string[];
  /** What sources said about its links and names, so that it need not be asked again. */
  readonly told?: ToldRecords;
}

type ListRow = readonly [body: string, text: string];

export class ListRows {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** By id, without their entries. */
  all(): ReadingList[] {
    return this.#connection.all<ListRow>('SELECT body, text FROM read_lists ORDER BY id').map(toList);
  }

  /** By id, without their entries; unknown ids are passed over. */
  some(ids: readonly string[]): ReadingList[] {
    const sql = `SELECT l.body, l.text FROM json_each(?) AS asked CROSS JOIN read_lists AS l ON l.id = asked.value ORDER BY l.id`;
    return this.#connection.all<ListRow>(sql, [idList(ids)]).map(toList);
  }

  find(id: string): StoredList | undefined {
    const [list] = this.some([id]);
    return list === undefined ? undefined : { list, entries: this.entries(id) };
  }

  entries(id: string): StoredEntry[] {
    return bodies(this.#connection, 'SELECT body FROM list_lines WHERE list = ? ORDER BY position', [id]);
  }

  write({ text, ...list }: ReadingList): void {
    this.#connection.run('INSERT OR REPLACE INTO read_lists (id, origin, body, text) VALUES (?, ?, ?, ?)', [
      list.id,
      list.origin,
      canonicalJson(list),
      text.replaceAll('\0', ''),
    ]);
  }

  /** @returns whether an entry is new or different */
  writeEntries(list: string, entries: readonly KeyedEntry[]): boolean {
    const wanted = entries.map(({ entry }) => canonicalJson(entry));
    const stored = this.entries(list).map((entry) => canonicalJson(entry));
    const isSame = wanted.length === stored.length && wanted.every((body, at) => body === stored[at]);
    this.#removeEntries(list);
    const insert = (into: string, values: string, rows: readonly (readonly (string | number)[])[]) =>
      runForAll(this.#connection, (all) => `INSERT OR IGNORE INTO ${into} SELECT ${values} FROM ${all}`, rows);
    const three = 'row.value ->> 0, row.value ->> 1, row.value ->> 2';
    const lines = entries.map(({ told = [] }, at) => [list, at, wanted[at]!, JSON.stringify([...told])]);
    const papers = entries.flatMap(({ entry }, at) => entry.papers.filter(isStorable).map((id) => [list, at, id]));
    const keys = entries.flatMap((line, at) => line.keys.map((key) => [list, at, hashKey(key)]));
    insert('list_lines (list, position, body, told)', `${three}, row.value ->> 3`, lines);
    insert('line_papers (list, position, paper)', three, papers);
    insert('line_keys (list, position, key)', three, keys);
    return !isSame;
  }

  /** What sources said about the links and names of its lines. */
  told(list: string): ToldRecords {
    const rows = this.#connection.all<[string]>('SELECT told FROM list_lines WHERE list = ? ORDER BY position', [list]);
    return new Map(rows.flatMap(([told]) => JSON.parse(told) as [string, string[]][]));
  }

  /** Remembers the papers of the lines that rules have matched, for `keptMatch`. */
  keepMatches(list: string): void {
    this.#connection.run(`${keepMatches} AND list = ?`, [list]);
  }

  /** The papers to which an earlier release matched a line. */
  keptMatch(list: string, entry: string): string[] {
    const sql = 'SELECT papers FROM released_matches WHERE list = ? AND entry = ?';
    return bodies<string[]>(this.#connection, sql, [list, entry]).flat();
  }

  ids(): string[] {
    return this.#connection.all<[string]>('SELECT id FROM read_lists').map(([id]) => id);
  }

  remove(list: string): void {
    this.#connection.run('DELETE FROM released_matches WHERE list = ?', [list]);
    this.#removeEntries(list);
    this.#connection.run('DELETE FROM read_lists WHERE id = ?', [list]);
    this.#connection.run('DELETE FROM list_decisions WHERE list = ?', [list]);
  }

  /** Lists with a line that one of these forms may concern, or that means one of these papers. */
  concerned(hashedKeys: Iterable<number>, papers: readonly string[]): string[] {
    const rows = this.#connection.all<[string]>(
      `SELECT DISTINCT k.list FROM json_each(?) AS asked CROSS JOIN line_keys AS k ON k.key = asked.value
       UNION SELECT DISTINCT p.list FROM json_each(?) AS asked CROSS JOIN line_papers AS p ON p.paper = asked.value`,
      [JSON.stringify([...hashedKeys]), idList(papers)],
    );
    return rows.map(([list]) => list);
  }

  /** Lines, of any list, that mean the paper. */
  entriesFor(paper: string): { readonly list: string; readonly entry: StoredEntry }[] {
    const rows = this.#connection.all<[string, string]>(
      `SELECT l.list, l.body FROM line_papers AS p CROSS JOIN list_lines AS l ON l.list = p.list AND l.position = p.position
         WHERE p.paper = ? ORDER BY l.list, l.position`,
      [paper],
    );
    return rows.map(([list, body]) => ({ list, entry: JSON.parse(body) as StoredEntry }));
  }

  /** The JSON text of each list's decisions, by list. */
  decisions(): Map<string, string> {
    return new Map(this.#connection.all<[string, string]>('SELECT list, json FROM list_decisions ORDER BY list'));
  }

  writeDecisions(list: string, json: string): void {
    this.#connection.run('INSERT OR REPLACE INTO list_decisions (list, json) VALUES (?, ?)', [list, json]);
  }

  #removeEntries(list: string): void {
    for (const table of ['list_lines', 'line_papers', 'line_keys'])
      this.#connection.run(`DELETE FROM ${table} WHERE list = ?`, [list]);
  }
}

function toList([body, text]: ListRow): ReadingList {
  return { ...(JSON.parse(body) as Omit<ReadingList, 'text'>), text };
}
