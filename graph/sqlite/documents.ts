/** Objects and id lists as JSON text, the form in which they pass into SQL. */

import { chunks } from '../model/arrays.ts';
import { type Connection, isStorable, type SqlValue } from './connection.ts';

/** The same text for the same content, whatever the order of properties. Undefined properties are left out. */
export function canonicalJson(value: unknown): string {
  return JSON.stringify(withSortedKeys(value));
}

export function withSortedKeys<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(withSortedKeys) as T;
  const sorted: Record<string, unknown> = {};
  for (const key of Object.keys(value).sort()) sorted[key] = withSortedKeys((value as Record<string, unknown>)[key]);
  return sorted as T;
}

/** The object of a JSON text that was read; undefined when damage has broken it, which is told. */
export function parsedBody<T>(connection: Connection, body: string): T | undefined {
  try {
    return JSON.parse(body) as T;
  } catch {
    connection.onWarning(`${connection.location}: damaged text, left out: ${body.slice(0, 80)}…`);
    return undefined;
  }
}

/** The objects of all texts that can be read. */
export function parsedBodies<T>(connection: Connection, bodies: readonly string[]): T[] {
  return bodies.flatMap((body) => parsedBody<T>(connection, body) ?? []);
}

/** Ids for `json_each`, without repeats. Those that no store can hold are left out: they are unknown anyway. */
export function idList(ids: readonly string[]): string {
  const all = [...new Set(ids)];
  const list = JSON.stringify(all);
  // JSON escapes what cannot be stored.
  return list.includes('\\u') ? JSON.stringify(all.filter(isStorable)) : list;
}

/** The objects of rows that hold one JSON text each; nothing for a key that no row can have. */
export function bodies<T>(connection: Connection, sql: string, parameters: readonly SqlValue[] = []): T[] {
  if (parameters.some((value) => typeof value === 'string' && !isStorable(value))) return [];
  return parsedBodies(
    connection,
    connection.all<[string]>(sql, parameters).map(([body]) => body),
  );
}

/**
 * Runs a statement for many rows at once: a call into the driver costs more than a row.
 * @param sql takes the table of rows, each the JSON array `row.value`: `INSERT INTO t SELECT row.value ->> 0 FROM …`
 */
export function runForAll(
  connection: Connection,
  sql: (rows: string) => string,
  rows: readonly (readonly SqlValue[])[],
): void {
  for (const part of chunks(rows, 1_000)) connection.run(sql('json_each(?) AS row'), [JSON.stringify(part)]);
}

const rowsAtOnce = 100;

/**
 * Inserts many rows with few calls into the driver, and without the JSON that `runForAll` makes and SQLite parses.
 * @param into the statement up to its rows: `INSERT INTO t (a, b)`
 * @param conflict what follows them
 * @returns how many rows changed
 */
export function insertAll(
  connection: Connection,
  into: string,
  rows: readonly (readonly SqlValue[])[],
  conflict = '',
): number {
  const columns = rows[0] ?? [];
  const many = `${into} VALUES ${Array(rowsAtOnce).fill(`(${columns.map(() => '?')})`)} ${conflict}`;
  const any = `${into} SELECT ${columns.map((_, at) => `value ->> ${at}`)} FROM json_each(?) WHERE true ${conflict}`;
  let changes = 0;
  for (const part of chunks(rows, rowsAtOnce)) {
    const values: SqlValue[] = [];
    for (const row of part) for (const value of row) values.push(value);
    // JSON takes any number of rows, and texts that cannot be bound.
    const canBind =
      part.length === rowsAtOnce && values.every((value) => typeof value !== 'string' || isStorable(value));
    changes += (canBind ? connection.run(many, values) : connection.run(any, [JSON.stringify(part)])).changes;
  }
  return changes;
}
