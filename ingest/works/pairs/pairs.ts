/** Pairs of forms that are one work by what they print, each judged by the two alone. */

import { addTo } from '../../../graph/model/group-by.ts';
import { areOfOthers, compareDescriptions, mayBeOneWork } from '../compare/compare.ts';
import { haveDifferentNumerals } from '../compare/numerals.ts';
import { type Form, inFormOrder } from '../forms/forms.ts';
import { isIndexEntry } from '../forms/index-entry.ts';
import { looseRule } from './loose-references.ts';
import { type PlaceRule, placeRule } from './place-rule.ts';
import { type RecordRule, recordRule } from './record-rules.ts';
import { pairKeys } from './shared-keys.ts';
import { isNamedIn } from './title-in-string.ts';

export interface Pair {
  /** The earlier in form order. */
  readonly a: Form;
  readonly b: Form;
  readonly rule: RecordRule | PlaceRule | 'title-in-string';
  /** The surest pair has the highest; of titles inside strings, the longest. */
  readonly rank: number;
  /** How many of the two are records. */
  readonly records: number;
}

/** The pair, or null when the two are not one work by what they print. */
export function toPair(one: Form, other: Form): Pair | null {
  const [a, b] = inFormOrder(one, other) <= 0 ? [one, other] : [other, one];
  const records = Number(a.record !== undefined) + Number(b.record !== undefined);
  const byTitle = isIndexEntry(a) || isIndexEntry(b) ? null : toTitlePair(a, b, records);
  const rule = byTitle === null ? placeRule(a, b) : null;
  return rule === null ? byTitle : { a, b, rule, rank: 0, records };
}

function toTitlePair(a: Form, b: Form, records: number): Pair | null {
  if (a.wholeString !== null || b.wholeString !== null) {
    const [titled, string] = a.wholeString === null ? [a, b.wholeString!] : [b, a.wholeString];
    if (titled.wholeString !== null || !isNamedIn(titled.comparable, string)) return null;
    return { a, b, rule: 'title-in-string', rank: titled.comparable.compact.length, records };
  }
  if (!mayBeOneWork(b.comparable, a.comparable)) return null;
  // No rule accepts such a pair, and this costs less than comparing letters.
  if (a.comparable.compact !== b.comparable.compact && haveDifferentNumerals(b.comparable, a.comparable)) return null;
  if (areOfOthers(a.comparable, b.comparable)) return null;
  const verdict = compareDescriptions(b.comparable, a.comparable);
  const rule = recordRule(b, a, verdict) ?? looseRule(a, b, verdict);
  return rule === null ? null : { a, b, rule, rank: verdict.rank, records };
}

/** All pairs among the forms; only those that share a key are compared. */
export function findPairs(forms: readonly Form[]): Pair[] {
  const having = new Map<string, Form[]>();
  const pairs: Pair[] = [];
  for (const form of forms) {
    const { has, asks } = pairKeys(form);
    const sharing = new Set<Form>();
    for (const key of asks) for (const other of having.get(key) ?? []) sharing.add(other);
    for (const other of sharing) {
      const pair = toPair(form, other);
      if (pair !== null) pairs.push(pair);
    }
    for (const key of has) addTo(having, key, form);
  }
  return pairs;
}
