/**
 * Owns layers: how many generations lie between a paper and the farthest foundation under it.
 * One pass, since numbers are a topological order.
 */
import type { LineageDag } from './lineage-dag.ts';
import { larger } from './sorted-numbers.ts';
import { rowEnd, rowStart } from './walk-rows.ts';

/** Citations on the longest chain from each paper down to a foundation (a paper that cites nothing here): 0 for those. */
export function layers(dag: LineageDag): Uint32Array {
  const rows = dag.references;
  const { targets } = rows;
  const layer = new Uint32Array(dag.paperCount);
  for (let u = 0; u < dag.paperCount; u++) {
    let longest = 0;
    const start = rowStart(rows, u);
    const end = rowEnd(rows, u);
    for (let e = start; e < end; e++) longest = larger(longest, layer[targets[e]!]! + 1);
    layer[u] = longest;
  }
  return layer;
}
