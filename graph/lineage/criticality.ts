/**
 * Finds the papers that lie on a longest chain of citations: those of unit criticality zero.
 *
 * Source: M. C. Price and T. S. Evans (2025), arXiv:2512.12355: the papers of criticality zero hold most of what main
 * path methods find, with whole numbers instead of path counts.
 */
import { referencesIn, type SearchPathCounts } from './search-path-count.ts';

export interface CriticalPapers {
  /** Citations on the longest chain of all. */
  readonly longest: number;
  /** Ascending; none if there is no citation. */
  readonly papers: Uint32Array;
}

/** Walks from the highest papers toward older ones, one lower at each step. */
export function criticalPapers(counts: SearchPathCounts): CriticalPapers {
  const { heights, first } = counts;
  const most = highest(heights);
  const found = new Set<number>();
  for (let at = heights.indexOf(most); at >= 0 && most > 1; at = heights.indexOf(most, at + 1)) found.add(first + at);
  for (const u of found)
    for (const cited of referencesIn(counts, u))
      if (heights[cited - first] === heights[u - first]! - 1) found.add(cited);
  return { longest: most - 1, papers: new Uint32Array(found).sort() };
}

function highest(heights: Int32Array): number {
  let most = 1;
  for (let place = 0; place < heights.length; place++) if (heights[place]! > most) most = heights[place]!;
  return most;
}
