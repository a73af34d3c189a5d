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
import type { LineageDag } from './lineage-dag.ts';
import {
  add,
  multiply,
  type ScaledNumber,
  type ScaledNumbers,
  scaledAt,
  scaledNumbers,
  scaleUp,
  setScaled,
} from './scaled-numbers.ts';
import { rowEnd, rowOf, rowStart, type WalkRows } from './walk-rows.ts';

export const searchPathMethods = ['spc', 'splc', 'spnp'] as const;
export type SearchPathMethod = (typeof searchPathMethods)[number];

export interface SearchPathCounts {
  readonly method: SearchPathMethod;
  /** Per paper: paths that end in it, coming from older papers. */
  readonly arriving: ScaledNumbers;
  /** Per paper: paths that begin in it, going to newer papers. */
  readonly leaving: ScaledNumbers;
  /** Per paper: 1 if no paper cites it. */
  readonly isTip: Uint8Array;
  /** Paths from foundations to tips under SPC, whole or begun anywhere under the others. A lone paper is a path. */
  readonly total: ScaledNumber;
}

/** Counts the paths through each paper. Cost: O(papers + citations). */
export function searchPathCounts({ paperCount, references }: LineageDag, method: SearchPathMethod): SearchPathCounts {
  const empty = () => ({
    method,
    arriving: scaledNumbers(paperCount),
    leaving: scaledNumbers(paperCount),
    isTip: new Uint8Array(paperCount),
  });
  const counts = empty();
  countArriving(references, counts);
  const total = countLeaving(references, counts);
  // No count exceeds the total, which nearly always fits without an exponent.
  return total < scaleUp ? { ...counts, total: { mantissa: total, exponent: 0 } } : countScaled(references, empty());
}

/** The weight of one citation; it need not exist. */
export function searchPathWeight(counts: SearchPathCounts, citing: number, cited: number): ScaledNumber {
  return multiply(scaledAt(counts.arriving, cited), scaledAt(counts.leaving, citing));
}

type Counts = Omit<SearchPathCounts, 'total'>;

function countArriving(rows: WalkRows, { method, arriving: { mantissas: arriving } }: Counts): void {
  const { rowCount, targets } = rows;
  const startsAnywhere = method !== 'spc';
  for (let u = 0; u < rowCount; u++) {
    const start = rowStart(rows, u);
    const end = rowEnd(rows, u);
    let sum = startsAnywhere || start === end ? 1 : 0;
    for (let e = start; e < end; e++) sum += arriving[targets[e]!]!;
    arriving[u] = sum;
  }
}

/** Hands each paper's count down to its references, so that no rows of citations are needed. Returns the total. */
function countLeaving(rows: WalkRows, { method, arriving, leaving: { mantissas: leaving }, isTip }: Counts): number {
  const { rowCount, targets } = rows;
  const endsAnywhere = method === 'spnp';
  let total = 0;
  for (let u = rowCount - 1; u >= 0; u--) {
    if (leaving[u] === 0) isTip[u] = 1;
    if (endsAnywhere || isTip[u] === 1) {
      leaving[u]!++;
      total += arriving.mantissas[u]!;
    }
    const paths = leaving[u]!;
    const end = rowEnd(rows, u);
    for (let e = rowStart(rows, u); e < end; e++) leaving[targets[e]!]! += paths;
  }
  return total;
}

/** Counts arriving and leaving paths with exponents, for totals of 2^512 and more. */
function countScaled(rows: WalkRows, counts: Counts): SearchPathCounts {
  const { method, arriving, leaving, isTip } = counts;
  const one = { mantissa: 1, exponent: 0 };
  const addTo = (numbers: ScaledNumbers, u: number, more: ScaledNumber) =>
    setScaled(numbers, u, add(scaledAt(numbers, u), more));
  for (let u = 0; u < rows.rowCount; u++) {
    for (const cited of rowOf(rows, u)) addTo(arriving, u, scaledAt(arriving, cited));
    if (method !== 'spc' || arriving.mantissas[u] === 0) addTo(arriving, u, one);
  }
  let total: ScaledNumber = { mantissa: 0, exponent: 0 };
  for (let u = rows.rowCount - 1; u >= 0; u--) {
    if (leaving.mantissas[u] === 0) isTip[u] = 1;
    if (method === 'spnp' || isTip[u] === 1) {
      addTo(leaving, u, one);
      total = add(total, scaledAt(arriving, u));
    }
    for (const cited of rowOf(rows, u)) addTo(leaving, cited, scaledAt(leaving, u));
  }
  return { ...counts, total };
}
