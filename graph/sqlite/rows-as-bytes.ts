/**
 * Rows of a query as one JSON text in bytes. The driver ends the whole process when it reads text that is not UTF-8, as in a
 * damaged file; bytes pass, and are decoded here. It takes less time than a call of the driver for each value, too.
 */
import { isUtf8 } from 'node:buffer';

export type SqlValue = string | number | null;
export type Row = readonly SqlValue[];

/** Questions that are no query, such as PRAGMA, cannot be wrapped; they give numbers and words of SQLite. */
export function isQuery(sql: string): boolean {
  return /^\s*(?:SELECT|WITH)\b/i.test(sql);
}

/** @param columns how many the query gives */
export function asBytes(sql: string, columns: number): string {
  const names = Array.from({ length: columns }, (_, at) => `c${at}`).join(', ');
  return `WITH wrapped (${names}) AS (${sql}) SELECT CAST(json_group_array(json_array(${names})) AS BLOB) FROM wrapped`;
}

/** @param onDamage told of each row with letters that cannot be read; they are U+FFFD in it */
export function decodeRows(bytes: Uint8Array, onDamage: (row: Row) => void): Row[] {
  const rows = JSON.parse(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('utf8')) as Row[];
  if (!isUtf8(bytes)) for (const row of rows) if (row.some(isDamaged)) onDamage(row);
  return rows;
}

function isDamaged(value: Row[number]): boolean {
  return typeof value === 'string' && value.includes('\ufffd');
}
