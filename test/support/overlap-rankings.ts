/** Papers ranked by co-citation or coupling alone, as other libraries rank them: what the oracles are compared with. */
import { type CitationGraph, citersOf, referenceCount, timesCited } from '../../graph/lineage/arrays/citation-graph.ts';
import { type WeightSums, withSums } from '../../graph/lineage/arrays/weighted-papers.ts';
import { addCoCitations, addCouplings } from '../../graph/lineage/similarity/similar-papers.ts';

interface ScoredPaper {
  readonly paper: number;
  readonly score: number;
}

export interface OverlapOptions {
  /** The plain `count` (default) or `salton`: count / sqrt(degree · degree). */
  readonly measure?: 'count' | 'salton';
  readonly limit?: number;
}

export function coCitedPapers(graph: CitationGraph, paper: number, options: OverlapOptions = {}): ScoredPaper[] {
  return ranked(graph, paper, options, timesCited, (sums) => addCoCitations(graph, citersOf(graph, paper), sums));
}

export function coupledPapers(graph: CitationGraph, paper: number, options: OverlapOptions = {}): ScoredPaper[] {
  return ranked(graph, paper, options, referenceCount, (sums) => addCouplings(graph, paper, sums, 1));
}

function ranked(
  graph: CitationGraph,
  paper: number,
  { measure = 'count', limit = 20 }: OverlapOptions,
  degree: typeof timesCited,
  count: (sums: WeightSums) => void,
): ScoredPaper[] {
  return withSums(graph, (sums) => {
    count(sums);
    sums.weights[paper] = 0;
    if (measure === 'salton')
      for (const p of sums.papers) sums.weights[p]! /= Math.sqrt(degree(graph, paper) * degree(graph, p));
    return sums.heaviest(graph, limit).map(([other, score]) => ({ paper: other, score }));
  });
}
