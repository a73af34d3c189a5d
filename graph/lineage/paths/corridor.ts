/**
 * Finds the papers on chains from an older paper up to some newer ones, at little cost where they are few.
 *
 * One sweep marks descendants upwards and one marks ancestors downwards. Once they have passed each other, each goes on only from
 * papers that the other has marked.
 */
import { lowestBit, mark, markAll } from '../arrays/bits.ts';
import type { CitationGraph } from '../arrays/citation-graph.ts';
import { rowEnd, rowStart, type WalkRows, walkRows } from '../arrays/walk-rows.ts';

/** Returns a test for lying on such a chain, ends included. */
export function corridor(graph: CitationGraph, older: number, newer: readonly number[]): (paper: number) => boolean {
  const [up, down] = [walkRows(graph, 'citations', 'lineage'), walkRows(graph, 'references', 'lineage')];
  const descendants = new Int32Array((graph.paperCount >>> 5) + 1);
  const ancestors = new Int32Array(descendants.length);
  mark(descendants, older);
  for (const paper of newer) mark(ancestors, paper);
  const [first, last] = [older >>> 5, Math.max(older, ...newer) >>> 5];
  let [low, high] = [first, last];
  // Move the sweep that has followed fewer citations.
  for (let lead = 0; low <= high; ) {
    lead += lead <= 0 ? spread(up, descendants, low++, all) : -spread(down, ancestors, high--, all);
  }
  for (; low <= last; low++) spread(up, descendants, low, ancestors[low]!);
  for (; high >= first; high--) spread(down, ancestors, high, descendants[high]!);
  return (paper) => (descendants[paper >>> 5]! & ancestors[paper >>> 5]! & (1 << paper)) !== 0;
}

const all = ~0;

/** Marks the neighbours of those papers in one word of 32 that are marked and `allowed`. Returns the citations followed. */
function spread(rows: WalkRows, marks: Int32Array, word: number, allowed: number): number {
  let followed = 0;
  for (let left = allowed; (marks[word]! & left) !== 0; ) {
    const paper = (word << 5) + lowestBit(marks[word]! & left);
    left &= ~(1 << paper);
    const start = rowStart(rows, paper);
    const end = rowEnd(rows, paper);
    markAll(marks, rows.targets, start, end);
    followed += end - start;
  }
  return followed;
}
