/** Finds the papers that stand for a group. */
import { type CitationGraph, citersOf, paperFlags } from '../arrays/citation-graph.ts';
import { compareByAge } from '../arrays/ranked-papers.ts';

/**
 * Returns the papers most cited from within their group, then by age; those with a record of their own first.
 * @param isMember whether a citing paper belongs to the group; by default, whether it is among `papers`
 */
export function keyPapersOf(
  graph: CitationGraph,
  papers: readonly number[],
  limit: number,
  isMember: (paper: number) => boolean = Set.prototype.has.bind(new Set(papers)),
): number[] {
  const within = new Map(papers.map((paper) => [paper, citersOf(graph, paper).filter(isMember).length]));
  const isStub = (paper: number): number => graph.flags[paper]! & paperFlags.stub;
  return [...papers]
    .sort((a, b) => isStub(a) - isStub(b) || within.get(b)! - within.get(a)! || compareByAge(graph, a, b))
    .slice(0, limit);
}
