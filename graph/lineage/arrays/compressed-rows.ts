/**
 * Compressed sparse rows: row u holds targets[offsets[u]] … targets[offsets[u + 1] - 1]. Owns building, turning around
 * and renumbering them.
 */
import { lowerBound } from './sorted-numbers.ts';

export interface CompressedRows {
  /** One more than there are rows. */
  readonly offsets: Uint32Array;
  readonly targets: Uint32Array;
}

/**
 * The same arcs from the other end. Rows of the result are ascending.
 * @param count rows of the result
 */
export function transpose({ offsets, targets }: CompressedRows, count = offsets.length - 1): CompressedRows {
  const turned = countTargets(count, targets);
  const cursor = turned.slice(0, count);
  const sources = new Uint32Array(targets.length);
  for (let u = 0; u < offsets.length - 1; u++) {
    const end = offsets[u + 1]!;
    for (let e = offsets[u]!; e < end; e++) sources[cursor[targets[e]!]!++] = u;
  }
  return { offsets: turned, targets: sources };
}

/** Gives the same arcs new numbers; `oldOf` has the old number of each. Rows of the result are ascending. */
export function renumberedRows(rows: CompressedRows, oldOf: Uint32Array): CompressedRows {
  const numberOf = inverse(oldOf);
  const offsets = new Uint32Array(rows.offsets.length);
  const targets = new Uint32Array(rows.targets.length);
  const oldTargets = rows.targets;
  let size = 0;
  for (let u = 0; u < oldOf.length; u++) {
    const end = rows.offsets[oldOf[u]! + 1]!;
    for (let e = rows.offsets[oldOf[u]!]!; e < end; e++) targets[size++] = numberOf[oldTargets[e]!]!;
    offsets[u + 1] = size;
  }
  for (let u = 0; u < oldOf.length; u++) sortRow(targets, offsets[u]!, offsets[u + 1]!);
  return { offsets, targets };
}

/** Sorts by insertion, which takes one pass if the row is nearly in order. Gives that up when it takes several. */
export function sortRow(targets: Uint32Array, start: number, end: number): void {
  let moves = 10_000 + 16 * (end - start);
  for (let e = start + 1; e < end && moves >= 0; e++) {
    const value = targets[e]!;
    let at = e;
    for (; at > start && targets[at - 1]! > value; at--) targets[at] = targets[at - 1]!;
    targets[at] = value;
    moves -= e - at;
  }
  if (moves < 0) targets.subarray(start, end).sort();
}

/** Gives `count` rows from row `to` on the lengths that `source` has from row `from` on. */
export function continueOffsets(
  offsets: Uint32Array,
  to: number,
  source: Uint32Array,
  from: number,
  count: number,
): void {
  const shift = offsets[to]! - source[from]!;
  for (let at = 1; at <= count; at++) offsets[to + at] = source[from + at]! + shift;
}

/** The numbers from 0 to `count` - 1. */
export function identity(count: number): Uint32Array {
  const numbers = new Uint32Array(count);
  for (let i = 0; i < count; i++) numbers[i] = i;
  return numbers;
}

export function inverse(permutation: Uint32Array): Uint32Array {
  const result = new Uint32Array(permutation.length);
  for (let i = 0; i < permutation.length; i++) result[permutation[i]!] = i;
  return result;
}

/** Sorted rows without loops and repeats, and how many of each there were. */
export function withoutLoopsAndRepeats(rows: CompressedRows): { rows: CompressedRows; loops: number; repeats: number } {
  if (areClean(rows)) return { rows, loops: 0, repeats: 0 };
  const sorted = transpose(transpose(rows));
  const { offsets, targets } = sorted;
  const count = offsets.length - 1;
  const kept = new Uint32Array(count + 1);
  let loops = 0;
  let write = 0;
  let start = 0;
  for (let u = 0; u < count; u++) {
    const end = offsets[u + 1]!;
    for (let e = start; e < end; e++) {
      const v = targets[e]!;
      if (v === u) loops++;
      else if (e === start || targets[e - 1] !== v) targets[write++] = v;
    }
    start = end;
    kept[u + 1] = write;
  }
  const repeats = targets.length - loops - write;
  return { rows: { offsets: kept, targets: targets.slice(0, write) }, loops, repeats };
}

/** Whether they are as `withoutLoopsAndRepeats` makes them: those of a graph that was built before are. */
function areClean({ offsets, targets }: CompressedRows): boolean {
  for (let u = 0; u < offsets.length - 1; u++) {
    for (let e = offsets[u]!; e < offsets[u + 1]!; e++) {
      if (targets[e] === u || (e > offsets[u]! && targets[e]! <= targets[e - 1]!)) return false;
    }
  }
  return true;
}

/** Where in `targets` the entries of ascending row u that are larger than u begin. */
export function firstAbove({ offsets, targets }: CompressedRows, u: number): number {
  return lowerBound(targets, offsets[u]!, offsets[u + 1]!, u);
}

/** Does ascending row u hold v? */
export function rowHolds({ offsets, targets }: CompressedRows, u: number, v: number): boolean {
  const at = lowerBound(targets, offsets[u]!, offsets[u + 1]!, v);
  return at < offsets[u + 1]! && targets[at] === v;
}

function countTargets(count: number, targets: Uint32Array): Uint32Array {
  const offsets = new Uint32Array(count + 1);
  for (let e = 0; e < targets.length; e++) offsets[targets[e]! + 1]!++;
  for (let u = 0; u < count; u++) offsets[u + 1]! += offsets[u]!;
  return offsets;
}
