import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { CitationGraph } from '../../../../graph/lineage/arrays/citation-graph.ts';
import { countRoutes } from '../../../../graph/lineage/paths/route-flow.ts';
import { draw, numberOf, referenceSets } from '../../../support/graphs.ts';

/** Menger: as many routes as papers that must be removed to cut all ways, plus the direct citations. */
function routesByCuts(graph: CitationGraph, ends: readonly number[], to: number): number {
  const references = referenceSets(graph, 'lineage');
  const between = [...references.keys()].filter((paper) => paper > to && !ends.includes(paper));
  const reaches = (removed: Set<number>): boolean => {
    const seen = new Set(ends);
    for (const u of seen) {
      for (const v of references[u]!) {
        if (v === to && !ends.includes(u)) return true;
        if (v > to && !removed.has(v)) seen.add(v);
      }
    }
    return false;
  };
  let fewest = between.length;
  for (let mask = 0; mask < 1 << between.length; mask++) {
    const removed = new Set(between.filter((_, i) => (mask >> i) & 1));
    if (removed.size < fewest && !reaches(removed)) fewest = removed.size;
  }
  return fewest + ends.filter((end) => references[end]!.has(to)).length;
}

describe('disjoint routes', () => {
  it('counts as many as Menger allows, to one end or two, on random graphs', () => {
    let several = 0;
    fc.assert(
      fc.property(
        fc.array(fc.nat(99), { minLength: 55, maxLength: 55 }),
        fc.integer({ min: 20, max: 70 }),
        fc.constantFrom([10], [10, 9], [10, 6]),
        (dice, share, ends) => {
          const ids = Array.from({ length: 11 }, (_, i) => `p${i}`);
          const pairs = ids.flatMap((citing, i) => ids.slice(0, i).map((cited) => [citing, cited] as const));
          const papers = Object.fromEntries(ids.map((id, i) => [id, 1990 + i]));
          const { graph } = draw({ papers, citations: pairs.filter((_, i) => dice[i]! < share) });
          for (const to of [0, 1, 2, 4, 7]) {
            const expected = routesByCuts(graph, ends, to);
            if (expected > 2) several++;
            expect(countRoutes(graph, to, ends, 100)).toBe(expected);
            for (const patience of [0, 8]) expect(countRoutes(graph, to, ends, 100, patience)).toBe(expected);
            expect(countRoutes(graph, to, ends, 2)).toBe(Math.min(expected, 2));
          }
        },
      ),
      { numRuns: 400 },
    );
    expect(several).toBeGreaterThan(20);
  });

  it('takes a found route apart when that makes room for two', () => {
    // The first route found, x-b-c-t, blocks both x-a-c-t and x-b-d-t.
    const { graph } = draw({
      papers: { t: 1990, c: 2000, d: 2001, b: 2005, a: 2006, x: 2010 },
      citations: [
        ['x', 'a'],
        ['x', 'b'],
        ['a', 'c'],
        ['b', 'c'],
        ['b', 'd'],
        ['c', 't'],
        ['d', 't'],
      ],
    });
    expect(countRoutes(graph, numberOf(graph, 't'), [numberOf(graph, 'x')], 5)).toBe(2);
  });
});
