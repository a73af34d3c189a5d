/**
 * The graph divided into subjects. Up to some thousand papers with records of their own they are divided by likeness, and what is
 * known only from citations goes where most of its neighbours are; a larger graph is divided by its citations.
 * Of a whole field, the most cited papers are divided by likeness, and the others follow their references.
 */
import { type CitationGraph, paperFlags, recordedPapers, timesCited } from '../../../lineage/arrays/citation-graph.ts';
import { identity } from '../../../lineage/arrays/compressed-rows.ts';
import { mostCited } from '../../../lineage/arrays/ranked-papers.ts';
import { rowOf, walkRows } from '../../../lineage/arrays/walk-rows.ts';
import { type ClusterStability, clusterStability, compareRuns } from '../../../lineage/clusters/cluster-stability.ts';
import type { Clustering } from '../../../lineage/clusters/leiden.ts';
import { divide, likenessesAmong } from '../../../lineage/clusters/subjects.ts';
import type { PaperFacts } from '../../../lineage/facts/paper-facts.ts';

export interface Division {
  readonly resolution: number;
  readonly seed: number;
  readonly runs: number;
}

/** Divide by likeness for this many recorded papers. More would take minutes; short lists need it, or each paper becomes a subject. */
const likenessFor = { fewest: 4, most: 5000 } as const;

/** Dividing more papers than this by their citations takes longer than a reader waits. */
export const mostDivided = 50_000;
const standingForField = 1000;

export interface DividedGraph extends Pick<ClusterStability, 'best' | 'meanAri' | 'between'> {
  /** The cluster of the papers that belong to no subject, if there are any. */
  readonly rest?: number;
}

export function dividedGraph(graph: CitationGraph, facts: PaperFacts, query: Division): DividedGraph {
  const recorded = [...recordedPapers(graph)];
  const isField = graph.paperCount > mostDivided;
  const papers = isField
    ? mostCitedOf(
        graph,
        recorded.length < likenessFor.fewest ? [...identity(graph.paperCount)] : recorded,
        standingForField,
      )
    : recorded;
  if (papers.length < likenessFor.fewest || papers.length > likenessFor.most) {
    return clusterStability(graph, query, query.runs);
  }
  const pairs = likenessesAmong(graph, facts, papers);
  const runs = Array.from({ length: query.runs }, (_, run) => divide(pairs, { ...query, seed: query.seed + run }));
  const { best, meanAri, between } = compareRuns(runs);
  return {
    best: withOthers(graph, papers, best, isField),
    rest: best.clusterCount,
    meanAri,
    between: between.map((place) => papers[place]!),
  };
}

/** Oldest first. */
export function mostCitedOf(graph: CitationGraph, papers: readonly number[], limit: number): number[] {
  const citations = (paper: number) => timesCited(graph, paper);
  return mostCited(new Uint32Array(papers), limit, citations, graph.ids).sort((a, b) => a - b);
}

/** Papers without neighbours in any subject make one more, the last. */
function withOthers(graph: CitationGraph, papers: readonly number[], found: Clustering, isField: boolean): Clustering {
  const none = found.clusterCount;
  const clusterOf = new Uint32Array(graph.paperCount).fill(none);
  papers.forEach((paper, place) => {
    clusterOf[paper] = found.clusterOf[place]!;
  });
  const counts = new Uint32Array(none + 1);
  const follow = (way: 'references' | 'citations', known: Uint32Array, among: Iterable<number> = clusterOf.keys()) => {
    const rows = walkRows(graph, way, 'all');
    for (const paper of among) {
      if (clusterOf[paper] !== none) continue;
      counts.fill(0);
      for (const other of rowOf(rows, paper)) counts[known[other]!]!++;
      counts[none] = 0;
      clusterOf[paper] = counts.reduce((best, count, cluster) => (count > counts[best]! ? cluster : best), none);
    }
  };
  if (isField) {
    // A cited work without a record links the papers that share it. It is placed anew once all of them have their cluster.
    const stubs = identity(graph.paperCount).filter((paper) => (graph.flags[paper]! & paperFlags.stub) !== 0);
    const isDivided = new Set(papers);
    for (let round = 0; round < 2; round++) {
      follow('citations', clusterOf.slice(), stubs);
      // In the order of time, so that a paper hands its subject on to those that cite it.
      follow('references', clusterOf);
      for (const stub of stubs) if (!isDivided.has(stub)) clusterOf[stub] = none;
    }
  }
  follow('citations', clusterOf.slice());
  const sizes = new Uint32Array(none + 1);
  for (const cluster of clusterOf) sizes[cluster]!++;
  const clusterCount = sizes[none] === 0 ? none : none + 1;
  return { ...found, clusterOf, clusterCount, sizes: sizes.slice(0, clusterCount) };
}
