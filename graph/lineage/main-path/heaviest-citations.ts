/** Owns finding the citations of largest weight without weighing each: nearly all are lighter than the lightest kept one. */
import { compareScaled, type ScaledNumber } from './scaled-numbers.ts';
import { referencesIn, type SearchPathCounts, searchPathWeight } from './search-path-count.ts';

export interface WeightedCitation {
  readonly citing: number;
  readonly cited: number;
  readonly weight: ScaledNumber;
}

/**
 * The k citations of largest weight, heaviest first; ties within the tolerance by citing, then cited number.
 *
 * No citation weighs more than all paths through its citing paper, since those through the cited one are part of them: most
 * papers are passed over whole.
 */
export function heaviestCitations(counts: SearchPathCounts, k: number): WeightedCitation[] {
  const kept: WeightedCitation[] = [];
  // A little less than the lightest kept weight, so that what is passed over is no tie either.
  let floor = 0;
  for (let place = nextAbove(counts, 0, floor); place >= 0 && k > 0; place = nextAbove(counts, place + 1, floor)) {
    const citing = counts.first + place;
    for (const cited of referencesIn(counts, citing)) {
      keep(kept, { citing, cited, weight: searchPathWeight(counts, citing, cited) }, k);
    }
    if (counts.arePlain && kept.length === k) floor = kept[k - 1]!.weight.mantissa * 0.999;
  }
  return kept;
}

/** Finds the next place with more paths through its paper than `floor`; -1 if there is none. */
function nextAbove(counts: SearchPathCounts, from: number, floor: number): number {
  const arriving = counts.below.mantissas;
  const leaving = counts.leaving.mantissas;
  for (let place = from; place < leaving.length; place++)
    if (arriving[2 * place]! * leaving[place]! > floor) return place;
  return -1;
}

/** Puts a citation in its place among the k heaviest so far; one of equal weight that came before stays before. */
function keep(kept: WeightedCitation[], citation: WeightedCitation, k: number): void {
  let place = kept.length;
  while (place > 0 && compareScaled(kept[place - 1]!.weight, citation.weight) < 0) place--;
  if (place >= k) return;
  kept.splice(place, 0, citation);
  if (kept.length > k) kept.pop();
}
