/**
 * Merges what is new with what was merged before. Only forms that are connected with a change are looked at, and the result
 * is the same as merging everything at once.
 *
 * Forms are *connected* when they share an identity key, when a pair of them is accepted, or when a person said that they
 * are one work; a *component* is all that is connected, directly or through others. `merge-forms.ts` never lets one component
 * influence another, so a component can be merged again by itself.
 */
import { groupBy } from '../../../graph/model/group-by.ts';
import type { Evidence } from '../../evidence.ts';
import { type Form, FormReader, inFormOrder, printedForms, withPrints } from '../forms/forms.ts';
import { findPairs, type Pair, toPair } from '../pairs/pairs.ts';
import { identityKeys, pairKeys } from '../pairs/shared-keys.ts';
import type { FindImported } from './borrowed-identifiers.ts';
import type { Decided } from './clusters.ts';
import { type MergedForms, mergeForms } from './merge-forms.ts';

/** Forms that were merged before. */
export interface KnownForms {
  /** True spares the look-ups of a first merge. */
  readonly isEmpty?: boolean;
  /** Components of forms that have one of these identity keys. */
  withIdentity(keys: readonly string[]): Iterable<number>;
  /** For each of these lists of title keys the forms that have one of them. */
  withTitles(asked: readonly (readonly string[])[]): readonly Iterable<KnownForm>[];
  ofComponents(components: readonly number[]): readonly Form[];
}

export interface KnownForm {
  readonly form: Form;
  readonly component: number;
}

export interface EvidenceChange {
  /** Records with a known key replace the former ones; these must stand in `removed` as they were. */
  readonly added: Evidence;
  readonly removed: Evidence;
  /** Known forms that are to be merged again, because the rules have changed. */
  readonly again?: readonly KnownForm[];
}

export interface MergedChange {
  /** Components that are no more; `components` stand in their place. */
  readonly replaced: readonly number[];
  readonly components: readonly (readonly Form[])[];
  readonly merged: MergedForms;
}

/** @param changedPairs keys in decisions that were made or taken back, each with the form or work that it names */
export function mergeChange(
  change: EvidenceChange,
  known: KnownForms,
  decided: Decided,
  changedPairs: readonly string[] = [],
  reader = new FormReader(),
  findImported?: FindImported,
): MergedChange {
  const { added, removed, again = [] } = change;
  const printed = printedForms(added.references, reader, removed.references);
  const records = added.records.map((record) => reader.ofRecord(record));
  const stale = again.map(({ form }) => form);
  const gone = new Set([...removed.records, ...records].map(({ key }) => key));
  const replaced = new Set<number>();
  const take = (components: Iterable<number>) => {
    const further = [...new Set(components)].filter((component) => !replaced.has(component));
    for (const component of further) replaced.add(component);
    return known.ofComponents(further);
  };
  const named = [...changedPairs, ...gone];
  const isFirst = known.isEmpty === true;
  if (!isFirst) for (const form of [...records, ...printed.values(), ...stale]) named.push(...keysMeant(form, decided));
  const before = take([...again.map(({ component }) => component), ...known.withIdentity(named)]);
  const { kept, fresh } = withChangedPrints(
    before.filter(({ key }) => !gone.has(key)),
    printed,
  );
  // A form that was known is connected with all that it pairs with already.
  const paired = isFirst ? [] : take(pairedComponents([...records, ...fresh, ...stale], known, replaced));
  const all = [...kept, ...paired, ...records, ...fresh].sort(inFormOrder);
  const pairs = findPairs(all);
  const components = toComponents(all, pairs, decided);
  const alone = new Set(components.filter(({ length }) => length === 1).map(([form]) => form!));
  return { replaced: [...replaced], components, merged: mergeForms(all, decided, pairs, alone, findImported) };
}

/** The known forms and the new ones as they are to stand. Those that no string prints any more are left out. */
function withChangedPrints(known: readonly Form[], changes: ReadonlyMap<string, Form>) {
  const isThere = ({ record, strings }: Form) => record !== undefined || strings > 0;
  const kept = known.map((form) => {
    const change = changes.get(form.key);
    return change === undefined ? form : withPrints(change, [...form.prints, ...change.prints]);
  });
  const keys = new Set(known.map(({ key }) => key));
  const fresh = [...changes.values()].filter(({ key }) => !keys.has(key)).map((form) => withPrints(form, form.prints));
  return { kept: kept.filter(isThere), fresh: fresh.filter(isThere) };
}

/** Forms whose keys are looked up together. */
const formsAtOnce = 500;

/** The components, other than `but`, with a form that pairs with one of these. */
function pairedComponents(forms: readonly Form[], known: KnownForms, but: ReadonlySet<number>): Set<number> {
  const components = new Set<number>();
  for (let start = 0; start < forms.length; start += formsAtOnce) {
    const part = forms.slice(start, start + formsAtOnce);
    const byTitle = known.withTitles(part.map((form) => pairKeys(form).asks));
    for (const [at, form] of part.entries()) {
      for (const { component, form: other } of byTitle[at]!)
        if (!but.has(component) && !components.has(component) && toPair(form, other) !== null)
          components.add(component);
    }
  }
  return components;
}

/** The identity keys of a form, and those that a person said are the same. */
function keysMeant(form: Form, { same }: Decided): string[] {
  if (same.length === 0) return identityKeys(form);
  const own = new Set(identityKeys(form));
  return [...own, ...same.flatMap(([one, other]) => (own.has(one) ? [other] : own.has(other) ? [one] : []))];
}

/** Forms by component, each in form order. */
function toComponents(forms: readonly Form[], pairs: readonly Pair[], { same }: Decided): Form[][] {
  const parent = Int32Array.from(forms.keys());
  const rootOf = (at: number): number => {
    let root = at;
    while (parent[root] !== root) root = parent[root]!;
    parent[at] = root;
    return root;
  };
  const join = (a: number | undefined, b: number | undefined) => {
    if (a !== undefined && b !== undefined) parent[rootOf(a)] = rootOf(b);
  };
  const firstWith = new Map<string, number>();
  forms.forEach((form, at) => {
    for (const key of identityKeys(form)) {
      const first = firstWith.get(key);
      if (first === undefined) firstWith.set(key, at);
      else join(at, first);
    }
  });
  const placeOf = new Map(forms.map((form, at) => [form, at]));
  for (const { a, b } of pairs) join(placeOf.get(a), placeOf.get(b));
  for (const [one, other] of same) join(firstWith.get(one), firstWith.get(other));
  let at = 0;
  return [...groupBy(forms, () => rootOf(at++)).values()];
}
