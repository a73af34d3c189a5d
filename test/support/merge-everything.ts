/**
 * Merging everything at once, as an oracle for the library, which merges what is new: from what sources say to works, citations and, for each line of each reference list, what it means. A pure
 * function of the set of records and strings: neither order nor history shows in the result.
 */
import type { Citation } from '../../graph/model/citation.ts';
import type { Alias, PaperRecord, ReferenceString } from '../../graph/model/paper.ts';
import type { Evidence, SourceReference } from '../../ingest/evidence.ts';
import { FormReader, toForms } from '../../ingest/works/forms/forms.ts';
import type { Ambiguity, Decided } from '../../ingest/works/merge/clusters.ts';
import { type MergedForms, mergeForms } from '../../ingest/works/merge/merge-forms.ts';
import { combineInfluence } from '../../ingest/works/paper/influence.ts';
import type { Work } from '../../ingest/works/paper/work.ts';

export interface MergeCounts {
  readonly records: number;
  readonly references: number;
  readonly works: number;
  readonly stubs: number;
  /** Strings whose citing and cited work are one: set aside. */
  readonly selfCitations: number;
  /** Strings by the rule that gave them to their work. */
  readonly byRule: Readonly<Record<string, number>>;
}

export interface MergedGraph {
  /** By id. */
  readonly works: readonly Work[];
  readonly aliases: readonly Alias[];
  readonly records: readonly PaperRecord[];
  readonly references: readonly ReferenceString[];
  /** By citing id, then cited id. */
  readonly citations: readonly Citation[];
  readonly ambiguities: readonly Ambiguity[];
  readonly counts: MergeCounts;
}

export function mergeEvidence({ records, references }: Evidence, decided?: Decided): MergedGraph {
  const reader = new FormReader();
  const named = references.filter((reference) => reader.namesSomething(reference));
  const merged = mergeForms(toForms({ records, references: named }, reader), decided);
  const { works, aliases, ambiguities } = merged;
  const owners = ownersOfRecords(works);
  const nameless = references.filter((reference) => !reader.namesSomething(reference)).map(toNameless);
  const given = [...giveReferences(named, reader, merged, owners), ...nameless].sort(byPlace);
  return {
    works,
    aliases,
    records: works
      .flatMap(({ paper, forms: own }) =>
        own.flatMap(({ record }) => (record === undefined ? [] : { ...record, paper: paper.id })),
      )
      .sort(byKey),
    references: given,
    citations: toCitations(given, owners),
    ambiguities,
    counts: count(records.length, works, given),
  };
}

/** Whose reference list a record's strings are. Strings of a reading list have no owner: they cite nothing. */
interface Owner {
  readonly work: Work;
  readonly source: string;
}

function ownersOfRecords(works: readonly Work[]): Map<string, Owner> {
  const owners = new Map<string, Owner>();
  for (const work of works) {
    for (const { record } of work.forms)
      if (record !== undefined) owners.set(record.key, { work, source: record.source });
  }
  return owners;
}

function giveReferences(
  references: readonly SourceReference[],
  reader: FormReader,
  { meanings }: MergedForms,
  owners: ReadonlyMap<string, Owner>,
): ReferenceString[] {
  const meaningOf = new Map([...meanings].map(([{ key }, meaning]) => [key, meaning]));
  return references.map((reference) => {
    const { work, rule, confidence } = meaningOf.get(reader.ofReference(reference).key)!;
    const isSelf = owners.get(reference.record)?.work === work;
    return { ...reference, paper: isSelf ? null : work.paper.id, rule: isSelf ? 'self-citation' : rule, confidence };
  });
}

function toNameless(reference: SourceReference): ReferenceString {
  return { ...reference, paper: null, rule: 'no-title', confidence: 0 };
}

function toCitations(references: readonly ReferenceString[], owners: ReadonlyMap<string, Owner>): Citation[] {
  const pairs = new Map<string, { citing: string; cited: string; sources: Set<string>; meant: ReferenceString[] }>();
  for (const reference of references) {
    const owner = owners.get(reference.record);
    if (reference.paper === null || owner === undefined) continue;
    const pair = { citing: owner.work.paper.id, cited: reference.paper };
    const key = `${pair.citing}\n${pair.cited}`;
    const known = pairs.get(key) ?? { ...pair, sources: new Set(), meant: [] };
    known.sources.add(owner.source);
    known.meant.push(reference);
    pairs.set(key, known);
  }
  return [...pairs.values()]
    .map(({ meant, ...pair }) => ({ ...pair, sources: [...pair.sources].sort(), ...combineInfluence(meant) }))
    .sort((a, b) => (a.citing < b.citing ? -1 : a.citing > b.citing ? 1 : a.cited < b.cited ? -1 : 1));
}

function count(records: number, works: readonly Work[], references: readonly ReferenceString[]): MergeCounts {
  const byRule: Record<string, number> = {};
  for (const { rule } of references) byRule[rule] = (byRule[rule] ?? 0) + 1;
  return {
    records,
    references: references.length,
    works: works.length,
    stubs: works.filter(({ paper }) => paper.status === 'stub').length,
    selfCitations: byRule['self-citation'] ?? 0,
    byRule: Object.fromEntries(Object.entries(byRule).sort(([a], [b]) => (a < b ? -1 : 1))),
  };
}

function byKey(a: { readonly key: string }, b: { readonly key: string }): number {
  return a.key < b.key ? -1 : a.key > b.key ? 1 : 0;
}

function byPlace(a: SourceReference, b: SourceReference): number {
  return a.record < b.record ? -1 : a.record > b.record ? 1 : a.order - b.order;
}
