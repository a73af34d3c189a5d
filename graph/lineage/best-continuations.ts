/** Finds how a main path goes on from each paper: along the way with the heaviest sum. Of equal ways, the smaller number wins. */
import type { LineageDag } from './lineage-dag.ts';
import {
  add,
  compareScaled,
  type ScaledNumbers,
  scaledAt,
  scaledNumbers,
  scaleUp,
  setScaled,
  tieTolerance,
} from './scaled-numbers.ts';
import { type SearchPathCounts, searchPathWeight } from './search-path-count.ts';
import { rowEnd, rowOf, rowStart, type WalkRows } from './walk-rows.ts';

/** Stands where a path ends. */
export const noPaper = -1;

export interface Continuations {
  /** Per paper: the next one on the heaviest way. */
  readonly next: Int32Array;
  /** Per paper: the sum of the weights on that way. */
  readonly sums: ScaledNumbers;
}

/** Ways are offered from the larger number to the smaller, so a later one wins if it is nearly as heavy. */
const nearly = 1 - tieTolerance;

/** Finds the heaviest way from each paper toward older ones, down to a foundation. */
export function towardOlder({ paperCount, references }: LineageDag, counts: SearchPathCounts): Continuations {
  const found = noContinuations(paperCount);
  if (arePlain(counts, paperCount)) continueToOlder(references, counts, found);
  else
    for (let u = 0; u < paperCount; u++)
      for (const cited of rowOf(references, u).toReversed()) offerScaled(counts, found, u, cited);
  return found;
}

/** Finds the heaviest way toward newer papers, up to a tip, from each paper numbered `oldest` or above. */
export function towardNewer(
  { paperCount, references }: LineageDag,
  counts: SearchPathCounts,
  oldest: number,
): Continuations {
  const found = noContinuations(paperCount);
  if (arePlain(counts, paperCount)) continueToNewer(references, counts, found, oldest);
  else
    for (let u = paperCount - 1; u > oldest; u--)
      for (const cited of rowOf(references, u)) offerScaled(counts, found, cited, u);
  return found;
}

function noContinuations(paperCount: number): Continuations {
  return { next: new Int32Array(paperCount).fill(noPaper), sums: scaledNumbers(paperCount) };
}

/** Whether sums need no exponent: no weight exceeds the total, and no way has more citations than there are papers. */
function arePlain({ total }: SearchPathCounts, paperCount: number): boolean {
  return total.exponent === 0 && total.mantissa * paperCount < scaleUp;
}

function continueToOlder(
  rows: WalkRows,
  counts: SearchPathCounts,
  { next, sums: { mantissas: sums } }: Continuations,
): void {
  const { rowCount, targets } = rows;
  const arriving = counts.arriving.mantissas;
  for (let u = 0; u < rowCount; u++) {
    const leaving = counts.leaving.mantissas[u]!;
    const start = rowStart(rows, u);
    let best = 0;
    for (let e = rowEnd(rows, u) - 1; e >= start; e--) {
      const cited = targets[e]!;
      const sum = leaving * arriving[cited]! + sums[cited]!;
      if (sum < nearly * best) continue;
      best = sum;
      next[u] = cited;
    }
    sums[u] = best;
  }
}

function continueToNewer(
  rows: WalkRows,
  counts: SearchPathCounts,
  { next, sums: { mantissas: sums } }: Continuations,
  oldest: number,
): void {
  const { rowCount, targets } = rows;
  const arriving = counts.arriving.mantissas;
  for (let u = rowCount - 1; u > oldest; u--) {
    const leaving = counts.leaving.mantissas[u]!;
    const onward = sums[u]!;
    const start = rowStart(rows, u);
    for (let e = rowEnd(rows, u) - 1; e >= start && targets[e]! >= oldest; e--) {
      const cited = targets[e]!;
      const sum = leaving * arriving[cited]! + onward;
      if (sum < nearly * sums[cited]!) continue;
      sums[cited] = sum;
      next[cited] = u;
    }
  }
}

/** Lets the way from one paper go on to its neighbour, unless a heavier one is known. Computes with exponents. */
function offerScaled(counts: SearchPathCounts, { next, sums }: Continuations, from: number, to: number): void {
  const sum = add(searchPathWeight(counts, Math.max(from, to), Math.min(from, to)), scaledAt(sums, to));
  if (compareScaled(sum, scaledAt(sums, from)) < 0) return;
  setScaled(sums, from, sum);
  next[from] = to;
}
