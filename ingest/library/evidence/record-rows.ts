/** Records and the strings of their reference lists as rows, as sources and lists gave them. */

import type { Connection } from '../../../graph/sqlite/connection.ts';
import { idList, insertAll, runForAll } from '../../../graph/sqlite/documents.ts';
import type { Evidence, SourceRecord, SourceReference } from '../../evidence.ts';

/** What comes and what goes. A record that changes does both. */
export interface EvidenceChanges {
  readonly added: Evidence;
  readonly removed: Evidence;
}

export type StringColumns = readonly [form: number | null, body: string];

export class RecordRows {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  records(keys: readonly string[]): Map<string, SourceRecord> {
    const rows = this.#connection.all<[string, string]>(
      `SELECT r.key, r.body FROM json_each(?) AS asked CROSS JOIN source_records AS r ON r.key = asked.value
         WHERE r.body IS NOT NULL`,
      [idList(keys)],
    );
    return new Map(rows.map(([key, body]) => [key, JSON.parse(body) as SourceRecord]));
  }

  /** Keys of records that begin so. */
  keysFrom(beginning: string): string[] {
    const sql = 'SELECT key FROM source_records WHERE key >= ? AND key < ? ORDER BY key';
    return this.#connection.all<[string]>(sql, [beginning, `${beginning}\uffff`]).map(([key]) => key);
  }

  /** The packed strings of these records, by record and place. */
  strings(keys: readonly string[]): Map<string, Map<number, string>> {
    const keyOf = new Map([...this.rowsOf(keys)].map(([key, n]) => [n, key]));
    const rows = this.#connection.all<[number, number, string]>(
      'SELECT s.record, s.position, s.body FROM json_each(?) AS asked CROSS JOIN reference_strings AS s ON s.record = asked.value',
      [JSON.stringify([...keyOf.keys()])],
    );
    const strings = new Map<string, Map<number, string>>();
    for (const [n, order, body] of rows) {
      const record = keyOf.get(n)!;
      strings.set(record, (strings.get(record) ?? new Map<number, string>()).set(order, body));
    }
    return strings;
  }

  writeRecords({ added, removed }: EvidenceChanges): void {
    const kept = new Set(added.records.map(({ key }) => key));
    const gone = removed.records.filter(({ key }) => !kept.has(key)).map(({ key }) => key);
    insertAll(
      this.#connection,
      'INSERT INTO source_records (key, source, body)',
      added.records.map((record) => [record.key, record.source, JSON.stringify(record)]),
      'ON CONFLICT (key) DO UPDATE SET source = excluded.source, body = excluded.body',
    );
    // A record whose strings stay goes without its body.
    this.#connection.run('UPDATE source_records SET body = NULL WHERE key IN (SELECT value FROM json_each(?))', [
      idList(gone),
    ]);
  }

  /** The rows of those that are stored. */
  rowsOf(keys: readonly string[]): Map<string, number> {
    const sql = 'SELECT r.key, r.n FROM json_each(?) AS asked CROSS JOIN source_records AS r ON r.key = asked.value';
    return new Map(this.#connection.all<[string, number]>(sql, [idList(keys)]));
  }

  /** The row of a record; made when there is none. */
  rowOf(key: string): number {
    const known = this.#connection.get<[number]>('SELECT n FROM source_records WHERE key = ?', [key]);
    return known?.[0] ?? this.#connection.run('INSERT INTO source_records (key) VALUES (?)', [key]).rowNumber;
  }

  /** @param moves new positions by former ones, all at once */
  moveStrings(key: string, moves: ReadonlyMap<number, number>): void {
    const record = this.rowOf(key);
    // By way of negative positions, so that no two strings ever have the same.
    runForAll(
      this.#connection,
      (rows) => `UPDATE reference_strings SET position = -1 - (row.value ->> 2) FROM ${rows}
        WHERE record = row.value ->> 0 AND position = row.value ->> 1`,
      [...moves].map((move) => [record, ...move]),
    );
    this.#connection.run('UPDATE reference_strings SET position = -1 - position WHERE record = ? AND position < 0', [
      record,
    ]);
  }

  /** @param toColumns gives the row of the form that a string prints, and the string as it is stored */
  writeStrings({ added, removed }: EvidenceChanges, toColumns: (reference: SourceReference) => StringColumns): void {
    const rows = this.rowsOf(added.references.map(({ record }) => record));
    const rowOf = (key: string) => {
      const known = rows.get(key) ?? this.rowOf(key);
      rows.set(key, known);
      return known;
    };
    runForAll(
      this.#connection,
      (all) =>
        `DELETE FROM reference_strings WHERE (record, position) IN (SELECT row.value ->> 0, row.value ->> 1 FROM ${all})`,
      removed.references.map(({ record, order }) => [rowOf(record), order]),
    );
    insertAll(
      this.#connection,
      'INSERT INTO reference_strings (record, position, form, body)',
      added.references.map((one) => [rowOf(one.record), one.order, ...toColumns(one)]),
    );
    const emptied = [...removed.references, ...removed.records.map(({ key }) => ({ record: key }))];
    this.#connection.run(
      `DELETE FROM source_records WHERE body IS NULL AND key IN (SELECT value FROM json_each(?))
         AND NOT EXISTS (SELECT 1 FROM reference_strings AS s WHERE s.record = source_records.n)`,
      [idList(emptied.map(({ record }) => record))],
    );
  }
}
