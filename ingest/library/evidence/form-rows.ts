/** Forms as rows of the library, found by the keys that follow from each of them. */

import { groupPairs } from '../../../graph/model/group-by.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { insertAll } from '../../../graph/sqlite/documents.ts';
import { unpackReference } from '../../../graph/sqlite/packed.ts';
import type { SourceRecord, SourceReference } from '../../evidence.ts';
import { type Form, type FormReader, type Print, toPrint, withPrints } from '../../works/forms/forms.ts';
import type { KnownForm, KnownForms } from '../../works/merge/merge-changes.ts';
import { hashedKeysOf, hashes, titleHash } from './form-keys.ts';

/** A printed form without what follows from its prints. */
interface PrintedBody extends Pick<SourceReference, 'year' | 'identifiers' | 'print'> {
  readonly isUntitled?: true;
  readonly prints: readonly Print[];
}

export interface FormRow extends KnownForm {
  readonly n: number;
  /** Row of its work. */
  readonly work: number;
  readonly rule: string;
}

/** A form where a merge puts it. */
export interface PlacedForm extends Pick<FormRow, 'component' | 'work' | 'rule' | 'form'> {
  /** Absent for a new row. */
  readonly n?: number;
  /** Row of the record, if it is one. */
  readonly record?: number;
}

type Columns = readonly [
  n: number,
  component: number,
  work: number,
  rule: string,
  body: string | null,
  record: string | null,
  string: string | null,
];
/** Most forms are printed in one way. They follow from any of their strings, so the body is only how many there are: null for 1. */
const columns = `f.n, f.component, f.work, f.rule, f.body, r.body,
  iif(f.record IS NULL AND coalesce(f.body, '') NOT GLOB '{*', (SELECT body FROM reference_strings WHERE form = f.n), NULL)`;

/** Rows that were read are kept, so that a merge reads each once; for one transaction. */
export class FormRows implements KnownForms {
  /** All that `ofComponents` gave, by key: what a merge replaces. */
  readonly taken = new Map<string, FormRow>();
  readonly #connection: Connection;
  readonly #reader: FormReader;
  readonly #rows = new Map<number, FormRow>();

  constructor(connection: Connection, reader: FormReader) {
    this.#connection = connection;
    this.#reader = reader;
  }

  get isEmpty(): boolean {
    return this.#connection.get('SELECT 1 FROM forms LIMIT 1') === undefined;
  }

  withIdentity(keys: readonly string[]): number[] {
    const rows = this.#connection.all<[number]>(
      `SELECT DISTINCT f.component FROM json_each(?) AS asked CROSS JOIN form_keys AS k ON k.key = asked.value
         CROSS JOIN forms AS f ON f.n = k.form`,
      [hashes(keys, 'id ')],
    );
    return rows.map(([component]) => component);
  }

  withTitles(asked: readonly (readonly string[])[]): FormRow[][] {
    const hashed = asked.map((keys) => keys.map(titleHash));
    const rows = this.#connection.all<[number, number]>(
      'SELECT k.key, k.form FROM json_each(?) AS asked CROSS JOIN form_keys AS k ON k.key = asked.value',
      [JSON.stringify([...new Set(hashed.flat())])],
    );
    const having = groupPairs(rows);
    this.#read(rows.map(([, form]) => form));
    return hashed.map((keys) =>
      [...new Set(keys.flatMap((key) => having.get(key) ?? []))].map((n) => this.#rows.get(n)!),
    );
  }

  ofComponents(components: readonly number[]): Form[] {
    const rows = this.rowsOfComponents(components);
    for (const row of rows) this.taken.set(row.form.key, row);
    return rows.map(({ form }) => form);
  }

  rowsOfComponents(components: readonly number[]): FormRow[] {
    const rows = this.#connection.all<Columns>(
      `SELECT ${columns} FROM json_each(?) AS asked CROSS JOIN forms AS f ON f.component = asked.value
         LEFT JOIN source_records AS r ON r.n = f.record`,
      [JSON.stringify(components)],
    );
    return rows.map((row) => this.#toRow(row));
  }

  /** Takes some of the forms that wait to be merged by today's rules. */
  takeStale(limit: number): FormRow[] {
    const taken = this.#connection.all<[number, number]>('SELECT n, form FROM stale_forms ORDER BY n LIMIT ?', [limit]);
    this.#connection.run('DELETE FROM stale_forms WHERE n <= ?', [taken.at(-1)?.[0] ?? 0]);
    this.#read(taken.map(([, form]) => form));
    return taken.flatMap(([, form]) => this.#rows.get(form) ?? []);
  }

  /** Brings rows up to date; those without a number are new, and get theirs here. @returns the numbers, in the same order */
  write(forms: readonly PlacedForm[]): number[] {
    let [next] = this.#connection.get<[number]>('SELECT coalesce(max(n), 0) + 1 FROM forms')!;
    const numbers = forms.map(({ n }) => n ?? next++);
    insertAll(
      this.#connection,
      'INSERT OR REPLACE INTO forms (n, component, work, record, rule, body)',
      forms.map(({ n, component, work, record, rule, form }, at) => {
        const body = record === undefined ? toBody(form, n === undefined) : null;
        return [numbers[at]!, component, work, record ?? null, rule, body];
      }),
    );
    writeFormKeys(
      this.#connection,
      forms.flatMap(({ n, form }, at) => (n === undefined ? [[numbers[at]!, hashedKeysOf(form)]] : [])),
    );
    return numbers;
  }

  remove(rows: readonly FormRow[]): void {
    this.#connection.run(
      `DELETE FROM form_keys WHERE (key, form) IN (SELECT k.value, row.value ->> 0 FROM json_each(?) AS row
         CROSS JOIN json_each(row.value, '$[1]') AS k)`,
      [JSON.stringify(rows.map(({ n, form }) => [n, hashedKeysOf(form)]))],
    );
    this.#connection.run('DELETE FROM forms WHERE n IN (SELECT value FROM json_each(?))', [
      JSON.stringify(rows.map(({ n }) => n)),
    ]);
  }

  #read(numbers: readonly number[]): void {
    const unread = [...new Set(numbers)].filter((n) => !this.#rows.has(n));
    if (unread.length === 0) return;
    const read = this.#connection.all<Columns>(
      `SELECT ${columns} FROM json_each(?) AS asked CROSS JOIN forms AS f ON f.n = asked.value
         LEFT JOIN source_records AS r ON r.n = f.record`,
      [JSON.stringify(unread)],
    );
    for (const row of read) this.#toRow(row);
  }

  #toRow([n, component, work, rule, body, record, string]: Columns): FormRow {
    const known = this.#rows.get(n);
    if (known !== undefined) return known;
    const form =
      record !== null
        ? this.#reader.ofRecord(JSON.parse(record) as SourceRecord)
        : string !== null
          ? this.#fromString(string, Number(body ?? 1))
          : this.#fromBody(JSON.parse(body!) as PrintedBody);
    const row = { n, component, work, rule, form };
    this.#rows.set(n, row);
    return row;
  }

  #fromString(text: string, count: number): Form {
    const string = unpackReference(text);
    return withPrints(this.#reader.ofReference({ record: '', order: 0, ...string }), [toPrint(string, count)]);
  }

  #fromBody({ prints, year, identifiers, isUntitled, print }: PrintedBody): Form {
    const { title, authors, venue } = prints[0]!;
    const mold = this.#reader.ofReference({
      record: '',
      order: 0,
      raw: title,
      title: isUntitled === true ? null : title,
      authors,
      year,
      venue,
      identifiers,
      ...(print && { print }),
    });
    return withPrints(mold, prints);
  }
}

/** Inserts in the order of the table, which is many times larger than what is new. */
export function writeFormKeys(connection: Connection, forms: readonly (readonly [number, readonly number[]])[]): void {
  connection.run(
    `INSERT OR IGNORE INTO form_keys (key, form) SELECT k.value, CAST(row.key AS INTEGER) FROM json_each(?) AS row
       CROSS JOIN json_each(row.value) AS k ORDER BY k.value`,
    [JSON.stringify(Object.fromEntries(forms))],
  );
}

function toBody(
  { comparable, identifiers, wholeString, prints, locator, strings }: Form,
  isNew: boolean,
): string | null {
  if (isNew && strings === 1) return null;
  if (prints.length === 1 && wholeString !== null && locator !== undefined) return String(strings);
  return JSON.stringify({
    year: comparable.year,
    identifiers,
    prints,
    ...(locator && { print: locator.print }),
    ...(wholeString === null ? {} : { isUntitled: true }),
  } satisfies PrintedBody);
}
