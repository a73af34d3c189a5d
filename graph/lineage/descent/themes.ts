/**
 * Divides a family tree into its lines of work. Papers are first grouped by the similarity that also finds the clusters of a
 * field. Once the groups have names, each name becomes a theme of the papers that it fits, as in Lingo (Osiński and Weiss, 2005).
 */
import { type CitationGraph, citersOf, referencesOf } from '../arrays/citation-graph.ts';
import { divide, likenessesAmong } from '../clusters/subjects.ts';
import type { PaperFacts } from '../facts/paper-facts.ts';
import type { TreePaper } from './family-tree.ts';

/** Of a larger tree the best papers are divided, and the others follow their parents. */
const maxDivided = 300;
export const themeCount = { min: 3, max: 8 } as const;
/** The resolution changes by this factor, at most so many times, until the number of groups is in range. */
const search = { factor: 1.07, steps: 4, maxGroups: 10 } as const;
/** A name needs this score, or this part of the median of the groups' first names, which is low where few works have titles. */
const minScore = { always: 0.05, ofMedian: 0.35 } as const;
const minThemePapers = 3;
/** A name fits a paper of its own group from an abstract's mention on, and takes a paper of another group only by its title. */
const minFit = { own: 0.35, foreign: 1 } as const;
/** A name that fits this share of its group stands for the rest of it too. */
const minCoverage = 0.2;

interface Name {
  readonly score: number;
  /** How well it fits a paper, from 0 to 1. */
  readonly fit: (paper: number) => number;
}

/** Returns groups of similar papers, each with its best papers first. @param worth of each paper of the tree, the highest first */
export function groupsOfTree(
  graph: CitationGraph,
  facts: PaperFacts,
  tree: readonly TreePaper[],
  worth: ReadonlyMap<number, number>,
): number[][] {
  const divided = [...worth.keys()].slice(0, maxDivided).sort((a, b) => a - b);
  const pairs = likenessesAmong(graph, facts, divided);
  let found = divide(pairs, { rounds: 1 });
  for (let step = 0, resolution = 1; step < search.steps; step++) {
    if (found.clusterCount >= themeCount.min && found.clusterCount <= search.maxGroups) break;
    resolution *= found.clusterCount < themeCount.min ? search.factor : 1 / search.factor;
    found = divide(pairs, { resolution, rounds: 1 });
  }
  const { clusterOf, clusterCount } = found;
  const groupOf = new Map(divided.map((paper, at) => [paper, clusterOf[at]]));
  for (const { paper, parent } of tree) if (!groupOf.has(paper)) groupOf.set(paper, groupOf.get(parent ?? -1));
  return Array.from({ length: clusterCount }, (_, at) =>
    [...worth.keys()].filter((paper) => groupOf.get(paper) === at),
  );
}

/**
 * Gives each paper to the name that fits it best, else to the name of its group whose papers it cites or is cited by most.
 * Other papers get no theme, and a name that fits too few papers is dropped.
 * @param proposed the names of each group, best first
 */
export function papersOfNames<N extends Name>(
  graph: CitationGraph,
  groups: readonly (readonly number[])[],
  proposed: readonly (readonly N[])[],
): Map<N, number[]> {
  const names = bestNames(groups, proposed);
  const themes = new Map(names.flat().map((name): [N, number[]] => [name, []]));
  const nameOf = new Map<number, N>();
  const coverages = new Map(names.flatMap((own, at) => own.map((name) => [name, mean(groups[at]!.map(name.fit))])));
  groups.forEach((group, at) => {
    for (const paper of group) {
      const lead = (name: N): number =>
        name.fit(paper) - (names[at]!.includes(name) ? Math.min(minFit.own, coverages.get(name)!) : minFit.foreign);
      const name = bestOf([...names[at]!, ...themes.keys()], lead, 0);
      if (name === undefined) continue;
      nameOf.set(paper, name);
      themes.get(name)!.push(paper);
    }
  });
  for (const [name, papers] of themes) if (papers.length < minThemePapers) themes.delete(name);
  groups.forEach((group, at) => {
    const own = names[at]!.filter((name) => themes.has(name));
    for (const paper of group.filter((each) => !themes.has(nameOf.get(each)!))) {
      const neighbours = [...referencesOf(graph, paper), ...citersOf(graph, paper)];
      const links = (name: N): number => neighbours.filter((other) => nameOf.get(other) === name).length;
      const name =
        bestOf(own, links, 1) ??
        own.find((each) => coverages.get(each)! >= minCoverage) ??
        bestOf([...themes.keys()], links, 2);
      if (name !== undefined) themes.get(name)!.push(paper);
    }
  });
  return themes;
}

/** Keeps the names that tell most papers from the others. */
function bestNames<N extends Name>(groups: readonly (readonly number[])[], proposed: readonly (readonly N[])[]): N[][] {
  const scores = proposed.flatMap(([first]) => first?.score ?? []).sort((a, b) => a - b);
  const kept = proposed
    .flatMap((own, at) => own.map((name, place) => ({ name, weight: (name.score * groups[at]!.length) / (1 + place) })))
    .filter(({ name }) => name.score >= Math.min(minScore.always, minScore.ofMedian * scores[scores.length >> 1]!))
    .sort((a, b) => b.weight - a.weight)
    .slice(0, themeCount.max);
  return proposed.map((own) => own.filter((each) => kept.some(({ name }) => name === each)));
}

/** The first item with the highest score, if that is at least `min`. */
function bestOf<T>(items: readonly T[], score: (item: T) => number, min: number): T | undefined {
  const scores = items.map(score);
  return items[scores.indexOf(Math.max(min, ...scores))];
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
