/** Compares given evidence with what is stored. */
import { isDeepStrictEqual } from 'node:util';
import { groupBy } from '../../../graph/model/group-by.ts';
import { canonicalJson, chunks } from '../../../graph/sqlite/documents.ts';
import { type Evidence, type SourceRecord, type SourceReference, withAliases } from '../../evidence.ts';
import type { EvidenceChanges, RecordRows } from './record-rows.ts';

export interface EvidenceGiven extends Evidence {
  /** Records that print nothing but what is given. */
  readonly whole?: readonly string[];
  /** Keys of records and lists that go with their strings. */
  readonly removed?: readonly string[];
}

/** Strings merged at once: a bound on memory. */
const batchSize = 30_000;

/**
 * What differs from what is stored, in parts of bounded size; a record comes with its own strings. Strings of a list that
 * only move need no merge: they get their new positions here.
 */
export function changedParts(
  rows: RecordRows,
  { records, references, whole = [], removed = [] }: EvidenceGiven,
): EvidenceChanges[] {
  const wanted = new Map(records.map((record) => [record.key, record]));
  const strings = new Map<string, Map<number, SourceReference>>();
  for (const reference of references) {
    const own = strings.get(reference.record) ?? new Map<number, SourceReference>();
    strings.set(reference.record, own.set(reference.order, reference));
  }
  const goes = new Set(removed);
  const isWhole = new Set([...whole, ...removed]);
  const parts: EvidenceChanges[] = [];
  let part = { added: empty(), removed: empty() };
  const all = [...new Set([...wanted.keys(), ...strings.keys(), ...isWhole])].sort();
  // Removals come last, so that a work which only moves to another record exists throughout.
  for (const keys of chunks(
    all.sort((a, b) => Number(goes.has(a)) - Number(goes.has(b))),
    500,
  )) {
    const stored = rows.records(keys);
    const printed = rows.strings(keys);
    for (const key of keys) {
      const [before, fetched] = [stored.get(key), wanted.get(key)];
      // A source shows some aliases only when it is asked for them, so they outlive a newer record.
      const after = fetched && withAliases(fetched, before?.aliases);
      if (before !== undefined && (goes.has(key) || (after !== undefined && !isSame(before, after))))
        part.removed.records.push(before);
      if (after !== undefined && !goes.has(key) && !isSame(before, after)) part.added.records.push(after);
      const given = goes.has(key) ? new Map<number, SourceReference>() : (strings.get(key) ?? new Map());
      if (before === undefined && after === undefined && isWhole.has(key) && printed.has(key))
        printed.set(key, renumbered(rows, key, printed.get(key)!, given));
      for (const [order, former] of printed.get(key) ?? []) {
        const now = given.get(order);
        if (now === undefined ? isWhole.has(key) : !isSame(former, now)) part.removed.references.push(former);
      }
      for (const [order, now] of given) if (!isSame(printed.get(key)?.get(order), now)) part.added.references.push(now);
      if (part.added.references.length + part.removed.references.length < batchSize) continue;
      parts.push(part);
      part = { added: empty(), removed: empty() };
    }
  }
  const isEmpty = [part.added, part.removed].every((one) => one.records.length + one.references.length === 0);
  return isEmpty ? parts : [...parts, part];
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
