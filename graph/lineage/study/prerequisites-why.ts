/** Why a paper is a prerequisite: facts of the graph that a reader can check one by one. */
import { type CitationGraph, citersOf, unknownYear } from '../arrays/citation-graph.ts';
import { rowHolds } from '../arrays/compressed-rows.ts';
import { mostCitedThenOldest } from '../arrays/ranked-papers.ts';
import { rowOf, walkRows } from '../arrays/walk-rows.ts';
import { countRoutes } from '../paths/route-flow.ts';
import { distance, shortestPaths } from '../paths/shortest-paths.ts';

export interface Why {
  /** A shortest chain of references from the paper asked about (first) to the prerequisite (last); empty when there is none. */
  readonly path: readonly number[];
  /** Chains that share no paper in between; 5 means five or more. */
  readonly routes: number;
  /** Whether the paper asked about cites it directly. */
  readonly inReferenceList: boolean;
  /** How many of the references of the paper asked about cite it, of how many; and the first three, most cited first. */
  readonly citedByReferences: { readonly count: number; readonly of: number; readonly examples: readonly number[] };
  /** How many papers cite both, and the first three, most cited first. */
  readonly coCitation: { readonly count: number; readonly examples: readonly number[] };
  /** From the prerequisite to the paper asked about; null when either has no year. */
  readonly yearsBetween: number | null;
}

export const routesCap = 5;
const exampleCount = 3;

/** The reasons for each of `papers`, seen from the roots. */
export function explain(graph: CitationGraph, roots: readonly number[], papers: readonly number[]): Why[] {
  const references = new Set(roots.flatMap((root) => [...rowOf(walkRows(graph, 'references', 'lineage'), root)]));
  const citesRoot = new Uint8Array(graph.paperCount);
  for (const root of roots) for (const citing of citersOf(graph, root)) citesRoot[citing] = 1;
  const citations = walkRows(graph, 'citations', 'lineage');
  const counted = (all: Uint32Array) => ({
    count: all.length,
    examples: mostCitedThenOldest(graph, all, exampleCount),
  });
  return papers.map((paper) => {
    const path = shortestChain(graph, roots, paper);
    const citing = [...references].filter((other) => other > paper && rowHolds(citations, paper, other));
    const { count, examples } = counted(new Uint32Array(citing));
    return {
      path,
      routes: path.length === 0 ? 0 : countRoutes(graph, paper, roots, routesCap),
      inReferenceList: references.has(paper),
      citedByReferences: { count, of: references.size, examples },
      coCitation: counted(citersOf(graph, paper).filter((other) => citesRoot[other] === 1)),
      yearsBetween: yearsBetween(graph, paper, path[0] ?? roots[0]!),
    };
  });
}

/** From the nearest root; empty for a root itself, and where there is none. */
function shortestChain(graph: CitationGraph, roots: readonly number[], paper: number): readonly number[] {
  const [nearest] = roots
    .map((root) => ({ root, steps: distance(graph, root, paper) }))
    .filter(({ steps }) => steps >= 0)
    .sort((a, b) => a.steps - b.steps || a.root - b.root);
  return nearest === undefined || nearest.steps === 0 ? [] : shortestPaths(graph, nearest.root, paper)!.paths[0]!;
}

function yearsBetween(graph: CitationGraph, older: number, newer: number): number | null {
  const [from, to] = [graph.years[older]!, graph.years[newer]!];
  return from === unknownYear || to === unknownYear ? null : to - from;
}
