/**
 * Owns weighing citations by the paths that run through them.
 *
 * Source: N. P. Hummon and P. Doreian (1989), "Connectivity in a citation network", doi:10.1016/0378-8733(89)90017-8;
 * linear time by V. Batagelj (2003), "Efficient algorithms for citation network analysis", arXiv:cs/0309023. Paths run the
 * way knowledge does, cited -> citing. The weight of a citation is the product of two numbers per paper: ways to come to
 * the cited paper from older ones, and ways to go on from the citing paper to newer ones.
 *
 * SPC   paths from foundations to tips
 * SPLC  paths from any paper to tips
 * SPNP  paths from any paper to any paper
 */

import { larger } from '../arrays/bits.ts';
import type { LineageDag } from '../arrays/lineage-dag.ts';
import type { Steps } from '../arrays/steps.ts';
import { rowEnd, type WalkRows } from '../arrays/walk-rows.ts';
import {
  add,
  compareScaled,
  multiply,
  type ScaledNumber,
  type ScaledNumbers,
  scaledAt,
  scaledNumbers,
  scaleUp,
  setScaled,
} from './scaled-numbers.ts';

export const searchPathMethods = ['spc', 'splc', 'spnp'] as const;
export type SearchPathMethod = (typeof searchPathMethods)[number];

/** The papers of a dag that count. */
export interface Collection extends LineageDag {
  /** Count only the papers on chains from the newer one down to the older one. They are found while counting. */
  readonly between?: readonly [older: number, newer: number];
}

/** The arrays are indexed by place: a paper's number minus `first`. All entries are 0 for a paper outside the collection. */
interface Counts {
  readonly references: WalkRows;
  readonly first: number;
  /**
   * Two numbers per paper, side by side because they are read together: the paths that arrive from older papers, and the sum of
   * the weights on its heaviest way down to a foundation.
   */
  readonly below: ScaledNumbers;
  /** Paths that begin in the paper and go to newer ones. */
  readonly leaving: ScaledNumbers;
  /** Papers on its longest chain down to a foundation, itself included. */
  readonly heights: Int32Array;
  /** 1 if no paper of the collection cites it. */
  readonly isTip: Uint8Array;
}

export interface SearchPathCounts extends Counts {
  readonly paperCount: number;
  readonly citationCount: number;
  /** Paths from foundations to tips under SPC, whole or begun anywhere under the others. A lone paper is a path. */
  readonly total: ScaledNumber;
  /** Whether all exponents are 0, as they nearly always are. */
  readonly arePlain: boolean;
}

/** Counts the paths through each paper, in two passes over the citations. */
export function* searchPathCounts(collection: Collection, method: SearchPathMethod): Steps<SearchPathCounts> {
  const [first, last] = collection.between ?? [0, collection.paperCount - 1];
  const size = Math.max(0, last - first + 1);
  const numbers = () => ({ below: scaledNumbers(2 * size), leaving: scaledNumbers(size) });
  const { references, between } = collection;
  const counts = { references, first, ...numbers(), heights: new Int32Array(size), isTip: new Uint8Array(size) };
  countLeaving(counts, method === 'spnp', between !== undefined);
  yield;
  const citationCount = countArriving(counts, method !== 'spc', between !== undefined);
  const paperCount = countPapers(counts.heights);
  const total = countPaths(counts, method === 'spnp');
  // No weight exceeds the total, and no way has more citations than there are papers.
  if (total * paperCount < scaleUp) {
    return { ...counts, paperCount, citationCount, total: { mantissa: total, exponent: 0 }, arePlain: true };
  }
  const scaled = { ...counts, ...numbers() };
  return { ...scaled, paperCount, citationCount, total: countScaled(scaled, method), arePlain: false };
}

/** The weight of one citation; it need not exist. */
export function searchPathWeight({ below, leaving, first }: Counts, citing: number, cited: number): ScaledNumber {
  return multiply(scaledAt(below, 2 * (cited - first)), scaledAt(leaving, citing - first));
}

/** The sum of the weights on the heaviest way that begins with this citation and goes on toward older papers. */
export function sumThrough(counts: Counts, citing: number, cited: number): ScaledNumber {
  return add(searchPathWeight(counts, citing, cited), scaledAt(counts.below, 2 * (cited - counts.first) + 1));
}

/** The references of a paper within the collection, ascending. */
export function referencesIn({ references, first, heights }: Counts, paper: number): number[] {
  const within: number[] = [];
  const end = rowEnd(references, paper);
  for (let e = references.offsets[paper]!; e < end; e++) {
    const cited = references.targets[e]!;
    if (cited >= first && heights[cited - first]! > 0) within.push(cited);
  }
  return within;
}

/** Hands each paper's count down to its references. */
function countLeaving(counts: Counts, endsAnywhere: boolean, hasOneTip: boolean): void {
  const { references, first, isTip } = counts;
  const { offsets, targets } = references;
  const leaving = counts.leaving.mantissas;
  for (let place = leaving.length - 1; place >= 0; place--) {
    const u = first + place;
    const isUncited = leaving[place] === 0;
    if (isUncited && hasOneTip && place < leaving.length - 1) continue;
    if (isUncited) isTip[place] = 1;
    if (isUncited || endsAnywhere) leaving[place]!++;
    const paths = leaving[place]!;
    const start = offsets[u]! | 0;
    for (let e = (rowEnd(references, u) | 0) - 1; e >= start; e--) {
      const cited = (targets[e]! - first) | 0;
      if (cited < 0) break;
      leaving[cited]! += paths;
    }
  }
}

/** Fills `below` and `heights`. Returns the number of citations in the collection. */
function countArriving(counts: Counts, startsAnywhere: boolean, hasOneFoundation: boolean): number {
  const { references, first, heights } = counts;
  const { offsets, targets } = references;
  const [below, leaving] = [counts.below.mantissas, counts.leaving.mantissas];
  let citations = 0;
  for (let place = 0; place < leaving.length; place++) {
    const paths = leaving[place]!;
    if (paths === 0) continue;
    const start = offsets[first + place]! | 0;
    let arriving = 0;
    let heaviest = 0;
    let height = 0;
    for (let e = (rowEnd(references, first + place) | 0) - 1; e >= start; e--) {
      const cited = (targets[e]! - first) | 0;
      if (cited < 0) break;
      arriving += below[cited << 1]!;
      const sum = paths * below[cited << 1]! + below[(cited << 1) + 1]!;
      if (sum > heaviest) heaviest = sum;
      height = larger(height, heights[cited]!);
      citations = (citations + ((0 - heights[cited]!) >>> 31)) | 0;
    }
    if (height === 0 && hasOneFoundation && place > 0) {
      leaving[place] = counts.isTip[place] = 0;
      continue;
    }
    below[2 * place] = height === 0 || startsAnywhere ? arriving + 1 : arriving;
    below[2 * place + 1] = heaviest;
    heights[place] = height + 1;
  }
  return citations;
}

function countPapers(heights: Int32Array): number {
  let count = 0;
  for (let place = 0; place < heights.length; place++) count += (0 - heights[place]!) >>> 31;
  return count;
}

function countPaths({ below: { mantissas: below }, isTip }: Counts, endsAnywhere: boolean): number {
  let total = 0;
  for (let place = 0; place < isTip.length; place++) if (endsAnywhere || isTip[place] === 1) total += below[2 * place]!;
  return total;
}

/** Fills `leaving` and `below` again, with exponents. Returns the total. */
function countScaled(counts: Counts, method: SearchPathMethod): ScaledNumber {
  const { first, below, leaving, heights, isTip } = counts;
  const one = { mantissa: 1, exponent: 0 };
  const addTo = (numbers: ScaledNumbers, at: number, more: ScaledNumber) =>
    setScaled(numbers, at, add(scaledAt(numbers, at), more));
  const isEnd = (place: number) => method === 'spnp' || isTip[place] === 1;
  const places = [...heights.keys()].filter((place) => heights[place]! > 0);
  for (const place of places.toReversed()) {
    if (isEnd(place)) addTo(leaving, place, one);
    for (const cited of referencesIn(counts, first + place)) addTo(leaving, cited - first, scaledAt(leaving, place));
  }
  let total: ScaledNumber = { mantissa: 0, exponent: 0 };
  for (const place of places) {
    if (method !== 'spc' || heights[place] === 1) addTo(below, 2 * place, one);
    for (const cited of referencesIn(counts, first + place)) {
      addTo(below, 2 * place, scaledAt(below, 2 * (cited - first)));
      const sum = sumThrough(counts, first + place, cited);
      if (compareScaled(sum, scaledAt(below, 2 * place + 1)) > 0) setScaled(below, 2 * place + 1, sum);
    }
    if (isEnd(place)) total = add(total, scaledAt(below, 2 * place));
  }
  return total;
}
