/** Fields that version 0.1 released. They keep their meaning for the programs that read them; `nearness` also orders drawn branches. */
import { type CitationGraph, referencesOf, unknownYear } from '../../../lineage/arrays/citation-graph.ts';
import { traverse } from '../../../lineage/paths/traversal.ts';
import { similarity, similarPapers } from '../../../lineage/similarity/similar-papers.ts';

/** Co-citation plus coupling of a paper and its parent, a little less for a root and for each year between them. */
export function nearness(graph: CitationGraph, paper: number, parent: number, isRoot: boolean): number {
  const [a, b] = [graph.years[paper]!, graph.years[parent]!];
  const years = a === unknownYear || b === unknownYear ? 0 : Math.abs(a - b);
  return 2 * similarity(graph, paper, parent) * (isRoot ? 0.9 : 1) - 0.012 * years;
}

/** The newest references stand for a long bibliography. */
const maxBasis = 30;

/** The mean similarity of a paper to the references of one root, or to several roots; from 0 to 1. */
export function relevance(graph: CitationGraph, roots: readonly number[], paper: number): number {
  const basis = roots.length === 1 ? [...referencesOf(graph, roots[0]!).slice(-maxBasis)] : roots;
  return basis.reduce((sum, each) => sum + (each === paper ? 1 : similarity(graph, each, paper)) / basis.length, 0);
}

/** Older papers that are similar to the first root, but neither ancestors nor prerequisites. */
export function relatedPapers(
  graph: CitationGraph,
  roots: readonly number[],
  prerequisites: readonly number[],
  limit: number,
): number[] {
  if (limit === 0) return [];
  const newest = Math.max(...roots);
  const similar = similarPapers(graph, roots[0]!, { limit: 100 + 10 * limit }).map(({ paper }) => paper);
  const older = similar.filter((paper) => paper < newest && !roots.includes(paper) && !prerequisites.includes(paper));
  if (older.length === 0) return [];
  const isAncestor = new Uint8Array(newest);
  for (const paper of traverse(graph, roots, 'ancestors').papers) isAncestor[paper] = 1;
  return older.filter((paper) => isAncestor[paper] === 0).slice(0, limit);
}
