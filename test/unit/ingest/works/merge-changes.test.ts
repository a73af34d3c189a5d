/** Merging piece by piece is held against merging everything at once. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bundledBibliographies } from '../../../../data/index.ts';
import type { Evidence } from '../../../../ingest/evidence.ts';
import { openBibliography } from '../../../../ingest/sources/bibliography/bibliography-source.ts';
import { toForms } from '../../../../ingest/works/forms/forms.ts';
import type { Decided } from '../../../../ingest/works/merge/clusters.ts';
import { mergeChange } from '../../../../ingest/works/merge/merge-changes.ts';
import { type MergedForms, mergeForms } from '../../../../ingest/works/merge/merge-forms.ts';
import { numberOf } from '../../../standin/seeded.ts';
import { decisions, evidence } from '../../../support/evidence-arbitrary.ts';
import { FormsInMemory } from '../../../support/known-forms.ts';

const none: Evidence = { records: [], references: [] };
const undecided: Decided = { same: [], different: [] };

/** All that follows from a merge, as text: papers, aliases, and which work each form means by which rule. */
function told(merged: readonly MergedForms[]): string {
  const lines = merged.flatMap(({ works, aliases, meanings }) => [
    ...works.map(({ paper }) => JSON.stringify(paper)),
    ...aliases.map((alias) => JSON.stringify(alias)),
    ...[...meanings].map(([{ key }, { work, rule }]) => JSON.stringify([key, work.paper.id, rule])),
  ]);
  return lines.sort().join('\n');
}

describe('merging what is new', () => {
  it('gives the works of merging everything at once, whatever the order, what was taken away and what persons decided', () => {
    fc.assert(
      fc.property(evidence, evidence, decisions, fc.nat(), (kept, removed, decided, seed) => {
        const steps = [
          ...toPieces(kept).map((piece) => ({ piece, leaves: false })),
          ...toPieces(renamed(removed)).map((piece) => ({ piece, leaves: true })),
        ];
        const known = new FormsInMemory();
        const inOrder = shuffled(steps, seed);
        for (const { piece } of inOrder) known.apply(mergeChange({ added: piece, removed: none }, known, undecided));
        const named = [...decided.same, ...decided.different].flat();
        known.apply(mergeChange({ added: none, removed: none }, known, decided, named));
        for (const { piece } of inOrder.filter(({ leaves }) => leaves))
          known.apply(mergeChange({ added: none, removed: piece }, known, decided));
        const piecewise = known.all().map((forms) => mergeForms(forms, decided));
        expect(told(piecewise)).toBe(told([mergeForms(toForms(kept), decided)]));
      }),
      { numRuns: 200 },
    );
  });

  it('gives the same for real papers with their reference lists, in any order', async () => {
    const { papers } = await openBibliography(bundledBibliographies(), { name: 'bundled', names: false });
    const some = papers.slice(0, 40).map(({ record, references }) => ({ records: [record], references }));
    const all = { records: some.flatMap(({ records }) => records), references: some.flatMap((one) => one.references) };
    const expected = told([mergeForms(toForms(all))]);
    for (const seed of [1, 2]) {
      const known = new FormsInMemory();
      for (const added of shuffled(some, seed)) known.apply(mergeChange({ added, removed: none }, known, undecided));
      expect(told(known.all().map((forms) => mergeForms(forms)))).toBe(expected);
    }
  });
});

function shuffled<T>(items: readonly T[], seed: number): T[] {
  return items
    .map((item, at) => ({ item, place: numberOf(seed, at, 'order') }))
    .sort((a, b) => a.place - b.place)
    .map(({ item }) => item);
}

/** One record or string at a time. */
function toPieces({ records, references }: Evidence): Evidence[] {
  return [
    ...records.map((record) => ({ records: [record], references: [] })),
    ...references.map((reference) => ({ records: [], references: [reference] })),
  ];
}

/** The same under other record keys. */
function renamed({ records, references }: Evidence): Evidence {
  return {
    records: records.map((record) => ({ ...record, key: `${record.key}-later` })),
    references: references.map((reference) => ({ ...reference, record: `${reference.record}-later` })),
  };
}
