/**
 * Merges what is new with what was merged before. Only forms that are connected with a change are looked at, and the result
 * is the same as merging everything at once.
 *
 * Forms are *connected* when they share an identity key, when a pair of them is accepted, or when a person said that they
 * are one work; a *component* is all that is connected, directly or through others. `merge-forms.ts` never lets one component
 * influence another, so a component can be merged again by itself.
 */
import type { Evidence } from '../evidence.ts';
import type { Decided } from './clusters.ts';
import { type Form, FormReader, inFormOrder, type Print, toPrint, withPrints } from './forms.ts';
import { type MergedForms, mergeForms } from './merge-forms.ts';
import { findPairs, type Pair, toPair } from './pairs.ts';
import { identityKeys, pairKeys } from './shared-keys.ts';

/** Forms that were merged before. */
export interface KnownForms {
  /** True spares the look-ups of a first merge. */
  readonly isEmpty?: boolean;
  /** Those that have one of these as their `key`. */
  named(keys: readonly string[]): readonly KnownForm[];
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
): MergedChange {
  const { forms, gone, touched } = changeForms(change, known, reader);
  const { again = [] } = change;
  const replaced = new Set([
    ...touched,
    ...again.map(({ component }) => component),
    ...known.withIdentity(changedPairs),
  ]);
  if (known.isEmpty !== true) addConnected(replaced, [...forms, ...again.map(({ form }) => form)], known, decided);
  const changed = new Set([...gone, ...forms.map(({ key }) => key)]);
  const others = known.ofComponents([...replaced]).filter(({ key }) => !changed.has(key));
  const all = [...others, ...forms].sort(inFormOrder);
  const pairs = findPairs(all);
  return {
    replaced: [...replaced],
    components: toComponents(all, pairs, decided),
    merged: mergeForms(all, decided, pairs),
  };
}

/** The forms as they are to stand, the keys of those that changed or went, and the components that these were in. */
function changeForms({ added, removed }: EvidenceChange, known: KnownForms, reader: FormReader) {
  const prints = new Map<string, { readonly mold: Omit<Form, 'prints' | 'strings'>; readonly prints: Print[] }>();
  const count = (references: Evidence['references'], sign: 1 | -1) => {
    for (const reference of references) {
      const mold = reader.ofReference(reference);
      const entry = prints.get(mold.key) ?? { mold, prints: [] };
      entry.prints.push({ ...toPrint(reference), count: sign });
      prints.set(mold.key, entry);
    }
  };
  count(added.references, 1);
  count(removed.references, -1);
  const records = added.records.map((record) => reader.ofRecord(record));
  const gone = new Set([...removed.records.map(({ key }) => key), ...records.map(({ key }) => key), ...prints.keys()]);
  const before = known.isEmpty === true ? [] : known.named([...gone]);
  const printsBefore = new Map(before.map(({ form }) => [form.key, form.prints]));
  const printed = [...prints.values()]
    .map((entry) => withPrints(entry.mold, [...(printsBefore.get(entry.mold.key) ?? []), ...entry.prints]))
    .filter(({ strings }) => strings > 0);
  return { forms: [...records, ...printed], gone, touched: before.map(({ component }) => component) };
}

/** Forms whose keys are looked up together. */
const formsAtOnce = 500;

/** Adds the components that these forms are connected with. */
function addConnected(components: Set<number>, forms: readonly Form[], known: KnownForms, decided: Decided): void {
  for (let start = 0; start < forms.length; start += formsAtOnce) {
    const part = forms.slice(start, start + formsAtOnce);
    for (const component of known.withIdentity(part.flatMap((form) => keysMeant(form, decided))))
      components.add(component);
    const byTitle = known.withTitles(part.map((form) => pairKeys(form).asks));
    for (const [at, form] of part.entries()) {
      for (const { component, form: other } of byTitle[at]!)
        if (!components.has(component) && toPair(form, other) !== null) components.add(component);
    }
  }
}

/** The identity keys of a form, and those that a person said are the same. */
function keysMeant(form: Form, { same }: Decided): string[] {
  if (same.length === 0) return identityKeys(form);
  const own = new Set(identityKeys(form));
  return [...own, ...same.flatMap(([one, other]) => (own.has(one) ? [other] : own.has(other) ? [one] : []))];
}

/** Forms by component, each in form order. */
function toComponents(forms: readonly Form[], pairs: readonly Pair[], { same }: Decided): Form[][] {
  const parent = new Map(forms.map((form) => [form, form]));
  const rootOf = (form: Form): Form => {
    let root = form;
    while (parent.get(root) !== root) root = parent.get(root)!;
    parent.set(form, root);
    return root;
  };
  const firstWith = new Map<string, Form>();
  for (const form of forms) {
    for (const key of identityKeys(form)) {
      const first = firstWith.get(key);
      if (first === undefined) firstWith.set(key, form);
      else parent.set(rootOf(form), rootOf(first));
    }
  }
  for (const { a, b } of pairs) parent.set(rootOf(a), rootOf(b));
  for (const [one, other] of same) {
    const [a, b] = [firstWith.get(one), firstWith.get(other)];
    if (a !== undefined && b !== undefined) parent.set(rootOf(a), rootOf(b));
  }
  const components = new Map<Form, Form[]>();
  for (const form of forms) {
    const root = rootOf(form);
    const known = components.get(root);
    if (known === undefined) components.set(root, [form]);
    else known.push(form);
  }
  return [...components.values()];
}
