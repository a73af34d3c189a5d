/**
 * The chains that tell best how an older paper led to a newer one: not only short, but made of citations by which one paper
 * comes from another.
 */
import type { CitationGraph } from './citation-graph.ts';
import { Descent, type DescentFacts } from './descent.ts';
import type { LineageDag } from './lineage-dag.ts';
import { kShortestPaths } from './ranked-paths.ts';

/** Chains looked at: the shortest. */
const candidates = 300;
/** Of two chains that are equally sure, the shorter. */
const perStep = 0.85;
/** A chain is worth so much less for each paper in between that a better one has already. */
const perRepeat = 0.3;
/** The weight of a citation without a stated reason, when other references of the same paper have one. */
const unstated = 0.5;
/** A chain that is worth less than this part of the best one tells nothing: some step of it hardly matters. */
const leastPart = 1 / 3;

/**
 * At most `limit` chains, best first, each from the newer paper to the older one. Empty when none joins the two.
 * @param between see `lineageBetween`
 */
export function tellingPaths(
  graph: CitationGraph,
  facts: DescentFacts,
  between: LineageDag,
  limit: number,
): number[][] {
  const descents = new Map<number, Descent>();
  const certainty = (citing: number, cited: number): number => {
    if (!descents.has(citing)) descents.set(citing, new Descent(graph, facts, citing));
    const isUnstated =
      facts.strength?.kind(citing, cited) === undefined && (facts.strength?.kindsOf(citing).length ?? 0) > 0;
    return descents.get(citing)!.from(cited).certainty * (isUnstated ? unstated : 1);
  };
  const all = kShortestPaths(between, candidates).map((path) => ({
    path,
    worth: path.slice(1).reduce((worth, cited, at) => worth * perStep * certainty(path[at]!, cited), 1),
  }));
  const least = leastPart * Math.max(...all.map(({ worth }) => worth));
  const waiting = all.filter(({ worth }) => worth >= least);
  const chosen: number[][] = [];
  const seen = new Set<number>();
  while (chosen.length < limit && waiting.length > 0) {
    const worthOf = ({ path, worth }: (typeof waiting)[number]): number =>
      worth * perRepeat ** path.slice(1, -1).filter((paper) => seen.has(paper)).length;
    const best = waiting.reduce((a, b) => (worthOf(b) > worthOf(a) ? b : a));
    waiting.splice(waiting.indexOf(best), 1);
    chosen.push(best.path);
    for (const paper of best.path) seen.add(paper);
  }
  return chosen;
}
