/** Owns what lies between two papers: all that the newer one descends from and that itself builds on the older one. */
import type { CitationGraph } from './citation-graph.ts';
import { borrowScratch, returnScratch, type Scratch } from './scratch.ts';
import { larger } from './sorted-numbers.ts';
import { checkPaper } from './two-fronts.ts';
import { rowEnd, rowOf, type WalkRows, walkRows } from './walk-rows.ts';

const ancestor = 1;
const between = 2;

/**
 * Papers on some lineage chain from `newer` down to `older`, both included, ascending; empty when there is none.
 *
 * Numbers are an order of lineage, so two sweeps over them do: down for what the newer paper descends from, up for what of that
 * descends from the older one. For many papers that is several times faster than to follow citations from each to the next.
 *
 * @throws StemmaError `bad-input` for a number that is no paper
 */
export function papersBetween(graph: CitationGraph, newer: number, older: number): Uint32Array {
  const list = (rows: WalkRows, { seen, queue }: Scratch) =>
    queue.slice(0, listBetween(rows, newer, older, seen, queue));
  return amongAncestors(graph, newer, older, list) ?? new Uint32Array();
}

/** Marks the ancestors of the newer paper in `seen`, and calls `read` if the older one is among them. */
function amongAncestors<T>(
  graph: CitationGraph,
  newer: number,
  older: number,
  read: (rows: WalkRows, scratch: Scratch) => T,
): T | undefined {
  checkPaper(graph, newer);
  checkPaper(graph, older);
  if (newer < older) return undefined;
  const rows = walkRows(graph, 'references', 'lineage');
  const scratch = borrowScratch(graph.paperCount);
  markAncestors(rows, newer, older, scratch.seen);
  const result = scratch.seen[older] === ancestor ? read(rows, scratch) : undefined;
  scratch.seen.fill(0, older, newer + 1);
  returnScratch(scratch);
  return result;
}

function markAncestors(rows: WalkRows, newer: number, older: number, marks: Uint8Array): void {
  const { offsets, targets } = rows;
  marks[newer] = ancestor;
  for (let u = newer; u > older; u--) {
    if (marks[u] === 0) continue;
    const start = offsets[u]!;
    for (let e = rowEnd(rows, u) - 1; e >= start && targets[e]! >= older; e--) marks[targets[e]!] = ancestor;
  }
}

/** Lists the marked ancestors that descend from the older paper, and returns their number. */
function listBetween(rows: WalkRows, newer: number, older: number, marks: Uint8Array, list: Uint32Array): number {
  const { offsets, targets } = rows;
  marks[older] = between;
  list[0] = older;
  let count = 1;
  for (let u = older + 1; u <= newer; u++) {
    if (marks[u] === 0) continue;
    for (let e = rowEnd(rows, u) - 1; e >= offsets[u]! && targets[e]! >= older; e--) {
      if (marks[targets[e]!] !== between) continue;
      marks[u] = between;
      list[count++] = u;
      break;
    }
  }
  return count;
}

/** The lengths of all chains of citations from a newer paper down to an older one. */
export class Chains {
  readonly newer: number;
  readonly older: number;
  readonly #rows: WalkRows;
  /** For each paper from the older one on, side by side: `far` minus its shortest chain, and its longest plus 1. Both 0 without one. */
  readonly #lengths: Int32Array;

  /** @throws StemmaError `bad-input` for a number that is no paper */
  constructor(graph: CitationGraph, newer: number, older: number) {
    this.newer = newer;
    this.older = older;
    this.#rows = walkRows(graph, 'references', 'lineage');
    this.#lengths =
      amongAncestors(graph, newer, older, (rows, { seen }) => lengthsOfChains(rows, newer, older, seen)) ??
      new Int32Array();
  }

  get exist(): boolean {
    return this.#lengths.length > 0;
  }

  /** The references of a paper through which a chain goes on, ascending. */
  stepsFrom(paper: number): Uint32Array {
    return rowOf(this.#rows, paper).filter((cited) => cited >= this.older && this.longestFrom(cited) >= 0);
  }

  shortestFrom(paper: number): number {
    return far - this.#lengths[2 * (paper - this.older)]!;
  }

  longestFrom(paper: number): number {
    return this.#lengths[2 * (paper - this.older) + 1]! - 1;
  }
}

/** Longer than any chain. */
const far = 2 ** 29;

function lengthsOfChains(rows: WalkRows, newer: number, older: number, marks: Uint8Array): Int32Array {
  const { offsets, targets } = rows;
  const lengths = new Int32Array(2 * (newer - older + 1));
  lengths.set([far, 1]);
  for (let u = older + 1; u <= newer; u++) {
    if (marks[u] === 0) continue;
    const start = offsets[u]!;
    let nearest = 0;
    let longest = 0;
    for (let e = rowEnd(rows, u) - 1; e >= start && targets[e]! >= older; e--) {
      const at = (targets[e]! - older) << 1;
      nearest = larger(nearest, lengths[at]!);
      longest = larger(longest, lengths[at + 1]!);
    }
    if (longest === 0) continue;
    lengths[2 * (u - older)] = nearest - 1;
    lengths[2 * (u - older) + 1] = longest + 1;
  }
  return lengths;
}
