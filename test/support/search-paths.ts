/** Counts search paths without pauses, and weighs a path. */
import type { CitationGraph } from '../../graph/lineage/arrays/citation-graph.ts';
import { atOnce } from '../../graph/lineage/arrays/steps.ts';
import { add, type ScaledNumber } from '../../graph/lineage/main-path/scaled-numbers.ts';
import {
  type Collection,
  type SearchPathCounts,
  type SearchPathMethod,
  searchPathCounts,
  searchPathWeight,
} from '../../graph/lineage/main-path/search-path-count.ts';
import { traverse } from '../../graph/lineage/paths/traversal.ts';

export function countsOf(collection: Collection, method: SearchPathMethod = 'spc'): SearchPathCounts {
  return atOnce(searchPathCounts(collection, method));
}

/** @param path oldest first */
export function pathWeight(counts: SearchPathCounts, path: readonly number[]): ScaledNumber {
  const weights = path.slice(1).map((citing, at) => searchPathWeight(counts, citing, path[at]!));
  return weights.reduce(add, { mantissa: 0, exponent: 0 });
}

/** Finds the papers on chains between two, both included, by two plain walks. */
export function papersBetween(graph: CitationGraph, newer: number, older: number): number[] {
  const below = new Set([newer, ...traverse(graph, [newer], 'ancestors').papers]);
  return [older, ...traverse(graph, [older], 'descendants').papers].filter((paper) => below.has(paper));
}
