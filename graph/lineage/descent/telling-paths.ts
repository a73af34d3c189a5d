/**
 * The chains that tell best how an older paper led to a newer one: not only short, but made of citations by which one paper
 * comes from another.
 */

import type { CitationGraph } from '../arrays/citation-graph.ts';
import type { Chains } from '../paths/between.ts';
import { kShortestPaths } from '../paths/ranked-paths.ts';
import { Descent, type DescentFacts } from './descent.ts';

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
 * At most `limit` chains, best first, each from the newer paper to the older one.
 */
export function tellingPaths(graph: CitationGraph, facts: DescentFacts, between: Chains, limit: number): number[][] {
  const shortest = kShortestPaths(between, candidates);
  const certainties = certaintiesOfSteps(graph, facts, shortest);
  const all = shortest.map((path) => ({
    path,
    worth: path.slice(1).reduce((worth, cited, at) => worth * perStep * certainties.get(path[at]!)!.get(cited)!, 1),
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

/** Scores each step of the chains once. The result is by citing, then by cited paper. */
function certaintiesOfSteps(
  graph: CitationGraph,
  facts: DescentFacts,
  paths: readonly (readonly number[])[],
): Map<number, Map<number, number>> {
  const steps = new Map<number, Map<number, number>>();
  for (const path of paths) {
    for (let at = 1; at < path.length; at++)
      steps.set(path[at - 1]!, (steps.get(path[at - 1]!) ?? new Map()).set(path[at]!, 0));
  }
  for (const [citing, certainties] of steps) {
    const descent = new Descent(graph, facts, citing);
    const statesSome = (facts.strength?.kindsOf(citing).length ?? 0) > 0;
    for (const cited of certainties.keys()) {
      const isUnstated = statesSome && facts.strength?.kind(citing, cited) === undefined;
      certainties.set(cited, descent.from(cited).certainty * (isUnstated ? unstated : 1));
    }
  }
  return steps;
}
