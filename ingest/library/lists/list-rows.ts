/** Reading lists as they were read: their text, what became of each line and why, and what persons decided. */

import { groupBy } from '../../../graph/model/group-by.ts';
import type { ReadingList, StoredEntry } from '../../../graph/model/reading-list.ts';
import { type Connection, isStorable, type SqlValue } from '../../../graph/sqlite/connection.ts';
import { bodies, canonicalJson, idList, insertAll } from '../../../graph/sqlite/documents.ts';
import type { ReadItem } from '../../read/entry/read-item.ts';
import { hashKey } from '../evidence/key-hash.ts';
import { keepMatches } from '../schema.ts';
import { fromLineItem, toLineItem } from './line-item.ts';
import { fromStoredText, toStoredText } from './list-text.ts';

/** A list without its text, which may have many megabytes. */
export type ListHead = Omit<ReadingList, 'text'>;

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
  /** Absent when the list's text was not read. */
  readonly item?: ReadItem;
  /** Whether it prints a reference of its list. */
  readonly prints?: boolean;
}

export interface StoredLine {
  /** From 0. */
  readonly position: number;
  readonly entry: StoredEntry;
  readonly told: ToldRecords;
  /** Enough to look the line up again; see `line-item.ts`. */
  readonly item: ReadItem;
}

const lineTables = ['list_lines', 'line_papers', 'line_keys'];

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

  /** By id. */
  heads(): ListHead[] {
    return this.#connection.all<[string]>('SELECT body FROM read_lists ORDER BY id').map(([body]) => JSON.parse(body));
  }

  head(id: string): ListHead | undefined {
    return bodies<ListHead>(this.#connection, 'SELECT body FROM read_lists WHERE id = ?', [id])[0];
  }

  /** As stored: a compressed text has about three times as many characters. */
  textLength(id: string): number {
    return this.#connection.get<[number]>('SELECT octet_length(text) FROM read_lists WHERE id = ?', [id])?.[0] ?? 0;
  }

  find(id: string): StoredList | undefined {
    const [list] = this.some([id]);
    return list === undefined ? undefined : { list, entries: this.entries(id) };
  }

  entries(id: string): StoredEntry[] {
    return bodies(this.#connection, 'SELECT body FROM list_lines WHERE list = ? ORDER BY position', [id]);
  }

  /** Those that have one of these keys, in the order of the text. */
  entriesWith(list: string, keys: readonly string[]): StoredEntry[] {
    return [...this.entriesAt(list, this.positionsOf(list, keys)).values()];
  }

  /** By position, in the order of the text. */
  entriesAt(list: string, positions: readonly number[]): Map<number, StoredEntry> {
    return new Map(this.#at(list, positions).map(([position, body]) => [position, JSON.parse(body) as StoredEntry]));
  }

  positionsOf(list: string, keys: readonly string[]): number[] {
    const sql = `SELECT l.position FROM json_each(?) AS asked
      CROSS JOIN list_lines AS l INDEXED BY list_lines_by_key ON l.list = ? AND l.key = asked.value`;
    return this.#connection.all<[number]>(sql, [idList(keys), list]).flat();
  }

  /** Positions of the lines that print a reference of the list. */
  printing(list: string): number[] {
    const sql = 'SELECT position FROM list_lines INDEXED BY list_lines_printing WHERE list = ? AND prints';
    return this.#connection.all<[number]>(sql, [list]).flat();
  }

  /** False for a list that an earlier release stored, until its text is read again. */
  hasItems(list: string): boolean {
    const sql = 'SELECT item IS NOT NULL FROM list_lines WHERE list = ? LIMIT 1';
    return this.#connection.get<[number]>(sql, [list])?.[0] === 1;
  }

  /** In the order of the text; only for a list that `hasItems`. */
  lines(list: string, positions: readonly number[]): StoredLine[] {
    return this.#at(list, positions).map(([position, body, told, item]) => {
      const entry = JSON.parse(body) as StoredEntry;
      return { position, entry, told: new Map(JSON.parse(told)), item: fromLineItem(entry, item!) };
    });
  }

  write({ text, ...list }: ReadingList): void {
    this.#connection.run('INSERT OR REPLACE INTO read_lists (id, origin, body, text) VALUES (?, ?, ?, ?)', [
      list.id,
      list.origin,
      canonicalJson(list),
      toStoredText(text),
    ]);
  }

  /** @returns whether an entry is new or different */
  writeEntries(list: string, entries: readonly KeyedEntry[]): boolean {
    const stored = this.#connection.all<[string]>('SELECT body FROM list_lines WHERE list = ? ORDER BY position', [
      list,
    ]);
    this.#removeEntries(list);
    const written = this.#insert(list, new Map(entries.entries()));
    return written.size !== stored.length || stored.some(([body], at) => body !== written.get(at));
  }

  /** @param lines by position @returns the positions of those whose entry differs */
  replaceLines(list: string, lines: ReadonlyMap<number, KeyedEntry>): number[] {
    const positions = [...lines.keys()];
    const stored = this.#at(list, positions);
    for (const table of lineTables) {
      const sql = `DELETE FROM ${table} WHERE list = ? AND position IN (SELECT value FROM json_each(?))`;
      this.#connection.run(sql, [list, JSON.stringify(positions)]);
    }
    const written = this.#insert(list, lines);
    return stored.flatMap(([position, body]) => (body === written.get(position) ? [] : position));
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

  /** Ids of the lists that an earlier release has read, and that are to be read again. */
  stale(): string[] {
    return this.#connection.all<[string]>('SELECT id FROM stale_lists ORDER BY id').flat();
  }

  takeStale(list: string): void {
    this.#connection.run('DELETE FROM stale_lists WHERE id = ?', [list]);
  }

  remove(list: string): void {
    this.takeStale(list);
    this.#connection.run('DELETE FROM released_matches WHERE list = ?', [list]);
    this.#removeEntries(list);
    this.#connection.run('DELETE FROM read_lists WHERE id = ?', [list]);
    this.#connection.run('DELETE FROM list_decisions WHERE list = ?', [list]);
  }

  /** By list, the positions of lines that one of these forms may concern, or that mean one of these papers. */
  concerned(hashedKeys: Iterable<number>, papers: readonly string[]): Map<string, number[]> {
    const rows = this.#connection.all<[string, number]>(
      `SELECT k.list, k.position FROM json_each(?) AS asked CROSS JOIN line_keys AS k ON k.key = asked.value
       UNION SELECT p.list, p.position FROM json_each(?) AS asked CROSS JOIN line_papers AS p ON p.paper = asked.value`,
      [JSON.stringify([...hashedKeys]), idList(papers)],
    );
    return new Map([...groupBy(rows, ([list]) => list)].map(([list, own]) => [list, own.map(([, at]) => at)]));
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

  #at(list: string, positions: readonly number[]) {
    return this.#connection.all<[position: number, body: string, told: string, item: string | null]>(
      `SELECT position, body, told, item FROM list_lines
         WHERE list = ? AND position IN (SELECT value FROM json_each(?)) ORDER BY position`,
      [list, JSON.stringify(positions)],
    );
  }

  /** @returns the bodies that were written, by position */
  #insert(list: string, lines: ReadonlyMap<number, KeyedEntry>): Map<number, string> {
    const all = [...lines];
    const written = new Map(all.map(([at, { entry }]) => [at, canonicalJson(entry)]));
    const insert = (into: string, rows: readonly (readonly SqlValue[])[]) =>
      insertAll(this.#connection, `INSERT OR IGNORE INTO ${into}`, rows);
    insert(
      'list_lines (list, position, key, prints, body, told, item)',
      all.map(([at, { entry, prints = false, told = [], item }]) => [
        ...[list, at, entry.key, Number(prints), written.get(at)!, JSON.stringify([...told])],
        item === undefined ? null : toLineItem(item),
      ]),
    );
    insert(
      'line_papers (list, position, paper)',
      all.flatMap(([at, { entry }]) => entry.papers.filter(isStorable).map((id) => [list, at, id])),
    );
    insert(
      'line_keys (list, position, key)',
      all.flatMap(([at, { keys }]) => keys.map((key) => [list, at, hashKey(key)])),
    );
    return written;
  }

  #removeEntries(list: string): void {
    for (const table of lineTables) this.#connection.run(`DELETE FROM ${table} WHERE list = ?`, [list]);
  }
}

function toList([body, text]: ListRow): ReadingList {
  const head = JSON.parse(body) as ListHead;
  return { ...head, text: fromStoredText(text, head.id) };
}
