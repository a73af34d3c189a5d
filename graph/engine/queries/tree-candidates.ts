/** Chooses the papers that a family tree is made from, and those that it must not miss. */
import type { LineageQuery } from '../../answers/lineage.ts';
import { type CitationGraph, timesCited, unknownYear } from '../../lineage/arrays/citation-graph.ts';
import { citedWorldwide, type PaperFacts, renown } from '../../lineage/facts/paper-facts.ts';
import { type ShownPaper, type ShownPapers, shownPapers } from '../../lineage/paths/shown-papers.ts';
import type { Traversal } from '../../lineage/paths/traversal.ts';
import type { LoadedGraph } from '../memory/loaded-graph.ts';
import { yearOptions } from './lineage.ts';

/** A tree is chosen from at least this many of the nearest papers. */
const minCandidates = 400;
/** Landmarks take at most this share of the limit, and need this many citations. */
const landmarks = { share: 1 / 4, max: 25, minRenown: 10 } as const;

/** Returns the nearest and most cited papers of the walk, and the `wanted` ones with those that lead to them. */
export async function treeCandidates(
  loaded: LoadedGraph,
  { roots, walk }: { readonly roots: readonly number[]; readonly walk: Traversal },
  query: LineageQuery,
  wanted: ReadonlySet<number>,
): Promise<ShownPapers> {
  const { graph } = loaded;
  const facts = loaded.scope === null ? await loaded.facts([]) : undefined;
  const citationsOf = (paper: number): number =>
    facts === undefined ? timesCited(graph, paper) : citedWorldwide(graph, facts, paper);
  const options = { ...yearOptions(query), limit: Math.max(minCandidates, query.limit), citationsOf };
  const nearest = shownPapers(graph, walk, options);
  if (nearest.papers.length === nearest.total || wanted.size === 0) return nearest;
  const kept = new Set([...roots, ...nearest.papers.map(({ paper }) => paper)]);
  for (const { paper } of shownPapers(graph, walk, { ...options, isShown: (each) => wanted.has(each) }).papers) {
    for (let at = paper; !kept.has(at); at = walk.via(at)) kept.add(at);
  }
  const { papers } = shownPapers(graph, walk, { ...yearOptions(query), isShown: (paper) => kept.has(paper) });
  return { papers, total: nearest.total };
}

/** Returns the best-known papers that cite a root, or that a root cites. */
export function landmarksAmong(
  graph: CitationGraph,
  facts: PaperFacts,
  candidates: readonly ShownPaper[],
  limit: number,
): Set<number> {
  const known = candidates
    .filter(({ paper, depth }) => depth === 1 && graph.years[paper] !== unknownYear)
    .map(({ paper }) => ({ paper, cited: renown(graph, facts, paper) }))
    .filter(({ cited }) => cited >= landmarks.minRenown)
    .sort((a, b) => b.cited - a.cited);
  return new Set(known.slice(0, Math.min(landmarks.max, landmarks.share * limit)).map(({ paper }) => paper));
}
