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

/** All chains of citations from a newer paper down to an older one. */
export interface Chains {
  readonly newer: number;
  readonly older: number;
  /** The references of a paper through which a chain goes on, ascending. */
  stepsFrom(paper: number): Uint32Array;
  /** Citations on the shortest chain from a paper between the two. */
  shortestFrom(paper: number): number;
  longestFrom(paper: number): number;
}

/**
 * Lets `read` look at the chains, and takes their memory back afterwards. Returns undefined if there is no chain.
 * @throws StemmaError `bad-input` for a number that is no paper
 */
export function withChains<T>(
  graph: CitationGraph,
  newer: number,
  older: number,
  read: (chains: Chains) => T,
): T | undefined {
  return amongAncestors(graph, newer, older, (rows, { seen, pairs: lengths }) => {
    measureChains(rows, newer, older, seen, lengths);
    return read({
      newer,
      older,
      stepsFrom: (paper) => rowOf(rows, paper).filter((cited) => cited >= older && lengths[2 * cited]! > 0),
      shortestFrom: (paper) => far - lengths[2 * paper]!,
      longestFrom: (paper) => lengths[2 * paper + 1]! - 1,
    });
  });
}

/** Longer than any chain. */
const far = 2 ** 29;

/** Writes for each marked paper, side by side, `far` minus its shortest chain and its longest chain plus 1; both 0 if it has none. */
function measureChains(rows: WalkRows, newer: number, older: number, marks: Uint8Array, lengths: Int32Array): void {
  const { offsets, targets } = rows;
  lengths.set([far, 1], 2 * older);
  for (let u = older + 1; u <= newer; u++) {
    if (marks[u] === 0) continue;
    const start = offsets[u]!;
    let nearest = 0;
    let longest = 0;
    for (let e = rowEnd(rows, u) - 1; e >= start && targets[e]! >= older; e--) {
      const at = targets[e]! << 1;
      nearest = larger(nearest, lengths[at]!);
      longest = larger(longest, lengths[at + 1]!);
    }
    lengths[2 * u] = longest === 0 ? 0 : nearest - 1;
    lengths[2 * u + 1] = longest === 0 ? 0 : longest + 1;
  }
}
