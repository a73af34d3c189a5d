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
  const found = new Set(highest(heights).map((place) => first + place));
  const [top] = found;
  for (const u of found)
    for (const cited of referencesIn(counts, u))
      if (heights[cited - first] === heights[u - first]! - 1) found.add(cited);
  return { longest: top === undefined ? 0 : heights[top - first]! - 1, papers: new Uint32Array(found).sort() };
}

/** The places of the highest papers that cite any. */
function highest(heights: Int32Array): number[] {
  let most = 2;
  const places: number[] = [];
  for (let place = 0; place < heights.length; place++) {
    if (heights[place]! < most) continue;
    if (heights[place]! > most) places.length = 0;
    most = heights[place]!;
    places.push(place);
  }
  return places;
}
