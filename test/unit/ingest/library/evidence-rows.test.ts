/** What the library says after evidence came and went piece by piece is held against merging all that is left at once. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Evidence } from '../../../../ingest/evidence.ts';
import type { Library } from '../../../../ingest/library/library.ts';
import { numberOf } from '../../../standin/seeded.ts';
import { evidence } from '../../../support/evidence-arbitrary.ts';
import { mergeEvidence } from '../../../support/merge-everything.ts';
import { temporaryLibrary } from '../../../support/temporary-store.ts';

const decided = { same: [], different: [] };

/** Everything that a graph is to have, and what every string means. Keys and former ids depend on history. */
function contentsOf(library: Library) {
  const { papers, aliases, citations } = library.papers.followed([...library.papers.allIds()]);
  const references = papers.flatMap(({ id }) => library.papers.referencesOf(id));
  return {
    papers: sorted(papers.map(({ citationKey: _, ...paper }) => paper)),
    aliases: sorted(aliases.filter(({ alias }) => library.formerIds.present([alias]).size === 0)),
    citations: sorted(citations),
    references: sorted(references.map(({ record, order, paper, rule }) => [record, order, paper, rule])),
  };
}

function expected({ records, references }: Evidence) {
  const merged = mergeEvidence({ records, references });
  const known = new Set(records.map(({ key }) => key));
  return {
    papers: sorted(merged.works.map(({ paper }) => paper)),
    aliases: sorted(merged.aliases),
    citations: sorted(merged.citations),
    references: sorted(
      merged.references
        .filter(({ record }) => known.has(record))
        .map(({ record, order, paper, rule }) => [record, order, paper, rule]),
    ),
  };
}

function sorted(rows: readonly unknown[]): string[] {
  return rows.map((row) => JSON.stringify(withSortedKeys(row))).sort();
}

function withSortedKeys(value: unknown): unknown {
  if (Array.isArray(value) || typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

describe('evidence in the library', () => {
  it('gives what merging everything at once gives, in any order and after parts of it went', async () => {
    await fc.assert(
      fc.asyncProperty(evidence, evidence, fc.nat(), async (kept, others, seed) => {
        const library = await temporaryLibrary();
        const later = renamed(others);
        const pieces = [...toPieces(kept), ...toPieces(later)]
          .map((piece, at) => ({ piece, place: numberOf(seed, at, 'order') }))
          .sort((a, b) => a.place - b.place);
        for (const { piece } of pieces) library.evidence.write({ ...piece, decided });
        const keys = [...later.records.map(({ key }) => key), ...later.references.map(({ record }) => record)];
        library.evidence.write({ records: [], references: [], removed: keys, decided });
        expect(contentsOf(library)).toEqual(expected(kept));
      }),
      { numRuns: 25 },
    );
  });
});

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
