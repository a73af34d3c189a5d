/** Compares given evidence with what is stored. */
import { isDeepStrictEqual } from 'node:util';
import { chunks } from '../../../graph/model/arrays.ts';
import { groupBy } from '../../../graph/model/group-by.ts';
import { canonicalJson } from '../../../graph/sqlite/documents.ts';
import { packReference, unpackReference } from '../../../graph/sqlite/packed.ts';
import {
  type Evidence,
  type ReferenceLists,
  type SourceRecord,
  type SourceReference,
  withAliases,
} from '../../evidence.ts';
import type { EvidenceChanges, RecordRows } from './record-rows.ts';

export interface EvidenceGiven extends Evidence {
  /** More references, of `records`. */
  readonly cited?: ReferenceLists;
  /** Records that print nothing but what is given. */
  readonly whole?: readonly string[];
  /** Keys of records and lists that go with their strings. */
  readonly removed?: readonly string[];
}

/** A record that comes, changes or goes, with those of its strings that do. */
export interface RecordChange {
  readonly key: string;
  /** The strings of a new record are read only now, so that those of a large export are never all in memory. */
  readonly read: () => EvidenceChanges;
}

/** What differs from what is stored. Strings of a list that only move need no merge: they get their new positions here. */
export function changedRecords(
  rows: RecordRows,
  { records, references, cited, whole = [], removed = [] }: EvidenceGiven,
): RecordChange[] {
  const wanted = new Map(records.map((record) => [record.key, record]));
  const strings = groupBy(references, ({ record }) => record);
  const goes = new Set(removed);
  const isWhole = new Set([...whole, ...removed]);
  const compare = (key: string, before?: SourceRecord, printed?: ReadonlyMap<number, string>): EvidenceChanges => {
    const [added, gone] = [empty(), empty()];
    const fetched = wanted.get(key);
    // A source shows some aliases only when it is asked for them, so they outlive a newer record.
    const after = fetched && withAliases(fetched, before?.aliases);
    if (before !== undefined && (goes.has(key) || (after !== undefined && !isSame(before, after))))
      gone.records.push(before);
    if (after !== undefined && !goes.has(key) && !isSame(before, after)) added.records.push(after);
    const given = goes.has(key)
      ? new Map<number, SourceReference>()
      : byPosition(key, strings.get(key), cited?.get(key));
    const isList = before === undefined && after === undefined && isWhole.has(key);
    let stored = new Map<number, SourceReference>();
    for (const [order, body] of printed ?? []) {
      // Most are as they were, which their text tells sooner than their fields.
      if (!isList && given.has(order) && packReference(given.get(order)!) === body) given.delete(order);
      else stored.set(order, { record: key, order, ...unpackReference(body) });
    }
    if (isList && stored.size > 0) stored = renumbered(rows, key, stored, given);
    for (const [order, former] of stored) {
      const now = given.get(order);
      if (now === undefined ? isWhole.has(key) : !isSame(former, now)) gone.references.push(former);
    }
    for (const [order, now] of given) if (!isSame(stored.get(order), now)) added.references.push(now);
    return { added, removed: gone };
  };
  const whenRead = (key: string): RecordChange => ({ key, read: () => compare(key) });
  const all = [...new Set([...wanted.keys(), ...strings.keys(), ...isWhole])].sort();
  // Removals come last, so that a work which only moves to another record exists throughout.
  all.sort((a, b) => Number(goes.has(a)) - Number(goes.has(b)));
  return [...chunks(all, 500)].flatMap((keys) => {
    const [stored, printed] = [rows.records(keys), rows.strings(keys)];
    return keys.flatMap((key) => {
      const isNew = wanted.has(key) && !goes.has(key) && !stored.has(key) && !printed.has(key);
      return isNew ? whenRead(key) : unlessEmpty(key, compare(key, stored.get(key), printed.get(key)));
    });
  });
}

/** Strings merged at once: a bound on memory. */
const batchSize = 30_000;

/** Takes as many changes as are merged at once. */
export function nextPart(changes: Iterator<RecordChange>): EvidenceChanges & { readonly size: number } {
  const part = { added: empty(), removed: empty(), size: 0 };
  while (part.added.references.length + part.removed.references.length < batchSize) {
    const next = changes.next();
    if (next.done) break;
    const change = next.value.read();
    for (const side of ['added', 'removed'] as const) {
      part[side].records.push(...change[side].records);
      for (const reference of change[side].references) part[side].references.push(reference);
    }
    part.size++;
  }
  return part;
}

function unlessEmpty(key: string, change: EvidenceChanges): RecordChange[] {
  const isEmpty = [change.added, change.removed].every((one) => one.records.length + one.references.length === 0);
  return isEmpty ? [] : [{ key, read: () => change }];
}

function byPosition(
  record: string,
  placed: readonly SourceReference[] = [],
  listed: Iterable<Omit<SourceReference, 'record' | 'order'>> = [],
): Map<number, SourceReference> {
  const strings = new Map(placed.map((reference) => [reference.order, reference]));
  let order = 0;
  for (const reference of listed) strings.set(++order, Object.assign({ record, order }, reference));
  return strings;
}

type Strings = ReadonlyMap<number, SourceReference>;

/** Moves each stored string to where it is given. One that is not given stays, unless another needs its place. */
function renumbered(rows: RecordRows, key: string, stored: Strings, given: Strings): Map<number, SourceReference> {
  const textOf = ({ record, order, ...string }: SourceReference) => canonicalJson(string);
  const places = groupBy([...given.values()].reverse(), textOf);
  let last = [...stored.keys(), ...given.keys()].reduce((most, order) => Math.max(most, order));
  const moves = new Map([...stored].map(([order, string]) => [order, places.get(textOf(string))?.pop()?.order]));
  if ([...moves].every(([from, to = from]) => from === to)) return new Map(stored);
  const taken = new Set(moves.values());
  const all = new Map([...moves].map(([from, to = taken.has(from) ? ++last : from]) => [from, to]));
  rows.moveStrings(key, new Map([...all].filter(([from, to]) => from !== to)));
  return new Map([...all].map(([from, order]) => [order, { ...stored.get(from)!, order }]));
}

function empty(): { records: SourceRecord[]; references: SourceReference[] } {
  return { records: [], references: [] };
}

/** Absent fields and those that are undefined are the same once stored. */
function isSame(before: unknown, after: unknown): boolean {
  return (
    before !== undefined &&
    (isDeepStrictEqual(before, after) || isDeepStrictEqual(before, JSON.parse(JSON.stringify(after))))
  );
}
