/** Finds how a main path goes on from a paper: along the way with the heaviest sum. Of equal ways, the smaller number wins. */

import { rowEnd } from '../arrays/walk-rows.ts';
import { add, compareScaled, scaledAt, scaledNumbers, setScaled, tieTolerance } from './scaled-numbers.ts';
import { referencesIn, type SearchPathCounts, searchPathWeight, sumThrough } from './search-path-count.ts';

/** Follows the heaviest way toward older papers, from the paper down to a foundation. */
export function wayToOlder(counts: SearchPathCounts, from: number): number[] {
  const way = [from];
  for (const paper of way) {
    const heaviest = scaledAt(counts.below, 2 * (paper - counts.first) + 1);
    const isHeaviest = (cited: number) => compareScaled(sumThrough(counts, paper, cited), heaviest) >= 0;
    const next = referencesIn(counts, paper).find(isHeaviest);
    if (next !== undefined) way.push(next);
  }
  return way;
}

/** Finds the heaviest way toward newer papers from each of the papers up to a tip. Takes a pass over the citations above them. */
export function waysToNewer(counts: SearchPathCounts, papers: readonly number[]): Map<number, number[]> {
  if (papers.length === 0) return new Map();
  const oldest = Math.min(...papers);
  // By number minus `oldest`: the next paper, or 0 at a tip.
  const next = new Uint32Array(counts.first + counts.heights.length - oldest);
  (counts.arePlain ? continuePlain : continueScaled)(counts, oldest, next);
  return new Map(
    papers.map((from) => {
      const way = [from];
      for (const paper of way) if (next[paper - oldest] !== 0) way.push(next[paper - oldest]!);
      return [from, way];
    }),
  );
}

/** Ways are offered from the larger number to the smaller, so a later one wins if it is nearly as heavy. */
const nearly = 1 - tieTolerance;

function continuePlain(
  { references, first, below, leaving }: SearchPathCounts,
  oldest: number,
  next: Uint32Array,
): void {
  const { offsets, targets } = references;
  const arriving = below.mantissas;
  const sums = new Float64Array(next.length);
  for (let u = oldest + next.length - 1; u > oldest; u--) {
    const paths = leaving.mantissas[u - first]!;
    if (paths === 0) continue;
    const onward = sums[u - oldest]!;
    const start = offsets[u]!;
    for (let e = rowEnd(references, u) - 1; e >= start && targets[e]! >= oldest; e--) {
      const cited = targets[e]!;
      const sum = paths * arriving[2 * (cited - first)]! + onward;
      if (sum < nearly * sums[cited - oldest]!) continue;
      sums[cited - oldest] = sum;
      next[cited - oldest] = u;
    }
  }
}

function continueScaled(counts: SearchPathCounts, oldest: number, next: Uint32Array): void {
  const sums = scaledNumbers(next.length);
  for (let u = oldest + next.length - 1; u > oldest; u--) {
    if (counts.heights[u - counts.first] === 0) continue;
    for (const cited of referencesIn(counts, u).filter((paper) => paper >= oldest)) {
      const sum = add(searchPathWeight(counts, u, cited), scaledAt(sums, u - oldest));
      if (compareScaled(sum, scaledAt(sums, cited - oldest)) < 0) continue;
      setScaled(sums, cited - oldest, sum);
      next[cited - oldest] = u;
    }
  }
}
