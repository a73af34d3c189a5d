/** Owns what lies between two papers: all that the newer one descends from and that itself builds on the older one. */

import { larger } from '../arrays/bits.ts';
import type { CitationGraph } from '../arrays/citation-graph.ts';
import { borrowScratch, returnScratch } from '../arrays/scratch.ts';
import { rowEnd, rowOf, type WalkRows, walkRows } from '../arrays/walk-rows.ts';
import { checkPaper } from './two-fronts.ts';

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
 *
 * Numbers are an order of lineage, so two sweeps do: down for the ancestors of the newer paper, up for those of them that descend
 * from the older one.
 * @throws StemmaError `bad-input` for a number that is no paper
 */
export function withChains<T>(
  graph: CitationGraph,
  newer: number,
  older: number,
  read: (chains: Chains) => T,
): T | undefined {
  checkPaper(graph, newer);
  checkPaper(graph, older);
  if (newer < older) return undefined;
  const rows = walkRows(graph, 'references', 'lineage');
  const scratch = borrowScratch(graph.paperCount);
  const { seen, pairs: lengths } = scratch;
  try {
    markAncestors(rows, newer, older, seen);
    if (seen[older] === 0) return undefined;
    measureChains(rows, newer, older, seen, lengths);
    return read({
      newer,
      older,
      stepsFrom: (paper) => rowOf(rows, paper).filter((cited) => cited >= older && lengths[2 * cited]! > 0),
      shortestFrom: (paper) => far - lengths[2 * paper]!,
      longestFrom: (paper) => lengths[2 * paper + 1]! - 1,
    });
  } finally {
    seen.fill(0, older, newer + 1);
    returnScratch(scratch);
  }
}

function markAncestors(rows: WalkRows, newer: number, older: number, marks: Uint8Array): void {
  const { offsets, targets } = rows;
  marks[newer] = 1;
  for (let u = newer; u > older; u--) {
    if (marks[u] === 0) continue;
    const start = offsets[u]!;
    for (let e = rowEnd(rows, u) - 1; e >= start && targets[e]! >= older; e--) marks[targets[e]!] = 1;
  }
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
