/**
 * Finds the papers that lie on a longest chain of citations: those of unit criticality zero.
 *
 * Source: M. C. Price and T. S. Evans (2025), arXiv:2512.12355: the papers of criticality zero hold most of what main
 * path methods find, with whole numbers instead of path counts.
 */
import { layers } from './layers.ts';
import type { LineageDag } from './lineage-dag.ts';
import { rowOf } from './walk-rows.ts';

export interface CriticalPapers {
  /** Citations on the longest chain of all. */
  readonly longest: number;
  /** Ascending; none if there is no citation. */
  readonly papers: Uint32Array;
}

/** Walks from the highest layer toward older papers, one layer at each step. */
export function criticalPapers(dag: LineageDag): CriticalPapers {
  const layer = layers(dag);
  let longest = 0;
  for (let u = 0; u < layer.length; u++) if (layer[u]! > longest) longest = layer[u]!;
  const found = new Set<number>();
  for (let u = layer.indexOf(longest); u >= 0 && longest > 0; u = layer.indexOf(longest, u + 1)) found.add(u);
  for (const u of found)
    for (const cited of rowOf(dag.references, u)) if (layer[cited] === layer[u]! - 1) found.add(cited);
  return { longest, papers: new Uint32Array(found).sort() };
}
