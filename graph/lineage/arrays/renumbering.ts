/**
 * Carries arrays over a change that gives the papers new numbers. Nearly all papers keep their neighbours in the order, so the
 * arrays are copied in long runs.
 */
import { type CompressedRows, continueOffsets, sortRow } from './compressed-rows.ts';

export interface Renumbering {
  readonly count: number;
  /** By former number; -1: the paper went or was read again. */
  readonly numberOf: Int32Array;
  /** The numbers of the papers that were read again, ascending. Their data is numbered by its place here. */
  readonly fresh: readonly number[];
  /** Cover all new numbers, in order. */
  readonly runs: readonly Run[];
}

/** Consecutive papers whose data is consecutive too: in the former arrays, or in the fresh ones. */
interface Run {
  readonly isFresh: boolean;
  readonly from: number;
  readonly to: number;
  length: number;
}

/** @param formerOf by new number; -1: the paper was read again */
export function renumbering(formerOf: Int32Array, formerCount: number): Renumbering {
  const numberOf = new Int32Array(formerCount).fill(-1);
  const fresh: number[] = [];
  const runs: Run[] = [];
  let run: Run | undefined;
  for (let to = 0; to < formerOf.length; to++) {
    const isFresh = formerOf[to]! < 0;
    const from = isFresh ? fresh.push(to) - 1 : formerOf[to]!;
    if (!isFresh) numberOf[from] = to;
    if (run !== undefined && run.isFresh === isFresh && run.from + run.length === from) run.length++;
    else runs.push((run = { isFresh, from, to, length: 1 }));
  }
  return { count: formerOf.length, numberOf, fresh, runs };
}

/** One value for each paper. */
export function joinedValues<T extends Uint8Array | Uint16Array | Uint32Array>(
  known: T,
  fresh: T,
  { count, runs }: Renumbering,
): T {
  const values = new (known.constructor as new (length: number) => T)(count);
  for (const { isFresh, from, to, length } of runs)
    values.set((isFresh ? fresh : known).subarray(from, from + length), to);
  return values;
}

/** One row for each paper; its targets stay as they are. */
export function joinedRows(known: CompressedRows, fresh: CompressedRows, { count, runs }: Renumbering): CompressedRows {
  const offsets = new Uint32Array(count + 1);
  const targets = new Uint32Array(known.targets.length + fresh.targets.length);
  for (const { isFresh, from, to, length } of runs) {
    const rows = isFresh ? fresh : known;
    targets.set(rows.targets.subarray(rows.offsets[from]!, rows.offsets[from + length]!), offsets[to]);
    continueOffsets(offsets, to, rows.offsets, from, length);
  }
  return { offsets, targets: targets.subarray(0, offsets[count]) };
}

/** A row and a paper in it. */
export type Entry = readonly [row: number, paper: number];

/**
 * Ascending rows of papers, such as references or the papers of each word, under the new numbers.
 * @param formerRows the row of `known` that each row continues; -1: none
 * @param entries all that the fresh papers add, in any order, each once
 */
export function changedRows(
  known: CompressedRows,
  formerRows: Int32Array,
  { numberOf }: Renumbering,
  entries: readonly Entry[],
): CompressedRows {
  const added = entries.toSorted((a, b) => a[0] - b[0] || a[1] - b[1]);
  const rows = {
    offsets: new Uint32Array(formerRows.length + 1),
    targets: new Uint32Array(known.targets.length + added.length),
  };
  let next = 0;
  for (let at = 0; at < added.length; ) {
    const row = added[at]![0];
    copyRows(known, formerRows, numberOf, rows, next, row + 1);
    next = row + 1;
    for (; added[at]?.[0] === row; at++) rows.targets[rows.offsets[next]!++] = added[at]![1];
    sortRow(rows.targets, rows.offsets[row]!, rows.offsets[next]!);
  }
  copyRows(known, formerRows, numberOf, rows, next, formerRows.length);
  return { offsets: rows.offsets, targets: rows.targets.subarray(0, rows.offsets[formerRows.length]) };
}

function copyRows(
  { offsets: formerOffsets, targets: formerTargets }: CompressedRows,
  formerRows: Int32Array,
  numberOf: Int32Array,
  { offsets, targets }: CompressedRows,
  firstRow: number,
  endRow: number,
): void {
  let size = offsets[firstRow]! | 0;
  for (let row = firstRow; row < endRow; row++) {
    const former = formerRows[row]!;
    if (former >= 0) {
      const end = formerOffsets[former + 1]! | 0;
      let last = -1;
      // Negative once a paper is below the one before it.
      let steps = 0;
      for (let e = formerOffsets[former]! | 0; e < end; e++) {
        const paper = numberOf[formerTargets[e]!]!;
        if (paper < 0) continue;
        targets[size++] = paper;
        steps |= paper - last;
        last = paper;
      }
      if (steps < 0) sortRow(targets, offsets[row]!, size);
    }
    offsets[row + 1] = size;
  }
}
