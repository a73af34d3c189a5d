/**
 * Owns the walk that answers "what came before" and "what builds on this": breadth first, level by level.
 *
 * Visited papers are bits, so that they stay in the processor's cache and each level is read off in order. When a level is large,
 * the papers not yet visited look for a visited neighbour instead (S. Beamer, K. Asanović and D. Patterson 2012,
 * "Direction-optimizing breadth-first search", doi:10.1109/SC.2012.50).
 */
import type { LineageDirection } from '../../model/citation.ts';
import { StemmaError } from '../../model/errors.ts';
import { lowestBit, mark, markAll } from '../arrays/bits.ts';
import type { CitationGraph } from '../arrays/citation-graph.ts';
import { rowHolds } from '../arrays/compressed-rows.ts';
import { borrowScratch, returnScratch } from '../arrays/scratch.ts';
import { firstCommon } from '../arrays/sorted-numbers.ts';
import {
  opposite,
  rowEnd,
  rowOf,
  rowStart,
  toNeighbours,
  type WalkRows,
  type Within,
  walkRows,
} from '../arrays/walk-rows.ts';

export interface TraversalOptions {
  /** Default `lineage`. */
  readonly within?: Within;
  /** Steps from the roots; default without bound, 0 reaches nothing. */
  readonly maxDepth?: number;
}

export interface Traversal {
  /** Papers reached, by depth, then number; never a root. */
  readonly papers: Uint32Array;
  /** How many papers at each depth; the first entry counts the roots. */
  readonly countsByDepth: readonly number[];
  /** Steps from the nearest root; -1 for a paper that was not reached. */
  depthOf(paper: number): number;
  /** The neighbour of a reached paper that is one step nearer to a root; the smallest number where there are several. */
  via(paper: number): number;
}

/**
 * Walks from the roots along references toward older papers (`ancestors`) or along citations toward newer ones
 * (`descendants`). Repeated roots count once.
 *
 * @throws StemmaError `bad-input` for a root that is no paper of the graph
 */
export function traverse(
  graph: CitationGraph,
  roots: ArrayLike<number>,
  direction: LineageDirection,
  options: TraversalOptions = {},
): Traversal {
  const { within = 'lineage', maxDepth = graph.paperCount } = options;
  const forward = walkRows(graph, toNeighbours(direction), within);
  const backward = walkRows(graph, opposite(toNeighbours(direction)), within);
  const first = checkedRoots(graph, roots);
  // Lineage leads only to larger numbers or only to smaller ones.
  const low = forward.part === 'larger' ? (first[0] ?? 0) : 0;
  const high = forward.part === 'smaller' ? (first.at(-1) ?? 0) : graph.paperCount;
  const scratch = borrowScratch(graph.paperCount);
  const ends = new Walk(forward, backward, scratch.queue, low, high).levels(first, maxDepth);
  const levels = { offsets: new Uint32Array([0, ...ends]), targets: scratch.queue.slice(0, ends.at(-1)) };
  returnScratch(scratch);
  const depthOf = (paper: number): number => ends.findIndex((_, depth) => rowHolds(levels, depth, paper));
  return {
    papers: levels.targets.subarray(first.length),
    countsByDepth: ends.map((end, depth) => end - levels.offsets[depth]!),
    depthOf,
    via: (paper) => {
      const depth = depthOf(paper) - 1;
      return firstCommon(levels.targets.subarray(levels.offsets[depth], ends[depth]), rowOf(backward, paper))!;
    },
  };
}

/** Distinct roots, ascending. */
export function checkedRoots(graph: CitationGraph, roots: ArrayLike<number>): Uint32Array {
  for (let i = 0; i < roots.length; i++) {
    const root = roots[i]!;
    if (!Number.isInteger(root) || root < 0 || root >= graph.paperCount) {
      throw new StemmaError('bad-input', `${root} is not the number of a paper (0 to ${graph.paperCount - 1}).`);
    }
  }
  return Uint32Array.from(new Set(Array.from(roots))).sort();
}

/** What it costs to look for a visited neighbour of one paper, in citations followed forward. */
const backwardCost = 8;
/** What it costs to begin a row, in the same unit. */
const rowCost = 4;

/** One walk among the papers numbered from `low` to `high` - 1. */
class Walk {
  readonly #forward: WalkRows;
  readonly #backward: WalkRows;
  readonly #queue: Uint32Array;
  readonly #low: number;
  readonly #high: number;
  /** A bit for each paper of the finished levels. */
  readonly #visited: Int32Array;
  /** A bit for each paper that a step has led to. */
  readonly #met: Int32Array;

  constructor(forward: WalkRows, backward: WalkRows, queue: Uint32Array, low: number, high: number) {
    this.#forward = forward;
    this.#backward = backward;
    this.#queue = queue;
    this.#low = low;
    this.#high = high;
    this.#visited = new Int32Array((forward.rowCount >>> 5) + 1);
    this.#met = new Int32Array(this.#visited.length);
  }

  /** Fills the queue with the roots and the levels, each ascending. Returns where each ends. */
  levels(roots: Uint32Array, maxDepth: number): number[] {
    this.#queue.set(roots);
    for (const root of roots) mark(this.#visited, root);
    const ends = [roots.length];
    while (ends.length <= maxDepth) {
      const end = ends.at(-1)!;
      const level = this.#queue.subarray(ends.at(-2) ?? 0, end);
      const isLarge = this.#costsMore(level, backwardCost * (this.#high - this.#low - end));
      const next = isLarge ? this.#stepBackward(end) : this.#stepForward(level, end);
      if (next === end) break;
      ends.push(next);
    }
    return ends;
  }

  #costsMore(level: Uint32Array, bound: number): boolean {
    const { offsets } = this.#forward;
    let cost = rowCost * level.length;
    for (let i = 0; i < level.length && cost <= bound; i++) cost += offsets[level[i]! + 1]! - offsets[level[i]!]!;
    return cost > bound;
  }

  #stepForward(level: Uint32Array, tail: number): number {
    const rows = this.#forward;
    const { targets } = rows;
    const met = this.#met;
    let least = this.#high;
    let most = 0;
    for (let i = 0; i < level.length; i++) {
      const start = rowStart(rows, level[i]!);
      const end = rowEnd(rows, level[i]!);
      if (start === end) continue;
      markAll(met, targets, start, end);
      if (targets[start]! < least) least = targets[start]!;
      if (targets[end - 1]! > most) most = targets[end - 1]!;
    }
    return this.#enqueueMet(least, most, tail);
  }

  #stepBackward(tail: number): number {
    const rows = this.#backward;
    const { targets } = rows;
    const visited = this.#visited;
    const high = this.#high;
    for (let word = this.#low >>> 5; word << 5 < high; word++) {
      let found = 0;
      for (let left = ~visited[word]!; left !== 0; left &= left - 1) {
        const paper = (word << 5) + lowestBit(left);
        if (paper >= high) break;
        const end = rowEnd(rows, paper);
        let e = rowStart(rows, paper);
        while (e < end && (visited[targets[e]! >>> 5]! & (1 << targets[e]!)) === 0) e++;
        if (e < end) found |= 1 << paper;
      }
      this.#met[word] = found;
    }
    return this.#enqueueMet(this.#low, high, tail);
  }

  /** Appends the papers from `least` to `most` that were met for the first time. Returns the new end of the queue. */
  #enqueueMet(least: number, most: number, tail: number): number {
    const queue = this.#queue;
    const visited = this.#visited;
    const met = this.#met;
    let end = tail;
    for (let word = least >>> 5; word <= most >>> 5; word++) {
      let fresh = met[word]! & ~visited[word]!;
      visited[word]! |= fresh;
      for (; fresh !== 0; fresh &= fresh - 1) queue[end++] = (word << 5) + lowestBit(fresh);
    }
    return end;
  }
}
