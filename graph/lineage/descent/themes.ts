/** Divides a family tree into its lines of work, with the similarity that also finds the clusters of a field. */
import { type CitationGraph, citersOf } from '../arrays/citation-graph.ts';
import type { Clustering } from '../clusters/leiden.ts';
import { divide, likenessesAmong } from '../clusters/subjects.ts';
import type { PaperFacts } from '../facts/paper-facts.ts';
import type { TreePaper } from './family-tree.ts';

/** A smaller tree is read at a glance. */
export const minThemedPapers = 16;
/** Of a larger tree the best papers are divided, and the others follow their parents. */
const maxDivided = 300;
export const themeCount = { min: 3, max: 8 } as const;
const minThemePapers = 3;
/** No phrase fits a group of this many papers and this share of all, so it is divided again, at the first resolution that suits. */
const giant = { papers: 40, share: 0.2, resolutions: [0.9, 0.8, 0.7, 0.6] } as const;
/** The resolution changes by this factor, at most so many times, until the number of themes is in range. */
const search = { factor: 1.2, rounds: 5 } as const;

/**
 * Returns three to eight groups, the weightiest first, or none. Within each, papers have a score: their worth, raised by
 * citations from their own group. Papers that fit no group are left out.
 * @param worth of each paper of the tree, the highest first
 */
export function themesOf(
  graph: CitationGraph,
  facts: PaperFacts,
  tree: readonly TreePaper[],
  worth: ReadonlyMap<number, number>,
): Map<number, number>[] {
  if (tree.length < minThemedPapers) return [];
  const divided = [...worth.keys()].slice(0, maxDivided).sort((a, b) => a - b);
  const groups = withoutGiants(graph, facts, groupsOf(graph, facts, divided));
  const groupOf = new Map(groups.flatMap((group) => group.map((paper) => [paper, group] as const)));
  for (const { paper, parent } of tree) {
    const group = groupOf.get(parent ?? -1);
    if (group === undefined || groupOf.has(paper) || divided.includes(paper)) continue;
    group.push(paper);
    groupOf.set(paper, group);
  }
  const weightOf = (group: readonly number[]): number => group.reduce((sum, paper) => sum + worth.get(paper)!, 0);
  const themes = groups.sort((a, b) => weightOf(b) - weightOf(a)).slice(0, themeCount.max);
  if (themes.length < themeCount.min) return [];
  return themes.map((group) => {
    const within = (paper: number) => citersOf(graph, paper).filter((citing) => groupOf.get(citing) === group).length;
    return new Map(group.map((paper) => [paper, worth.get(paper)! * Math.log2(2 + within(paper))]));
  });
}

function groupsOf(graph: CitationGraph, facts: PaperFacts, papers: readonly number[]): number[][] {
  const pairs = likenessesAmong(graph, facts, papers);
  // More papers deserve more themes: four to six from 48 papers on, five to seven from 96, six to eight from 192.
  const wanted = Math.max(themeCount.min, Math.floor(Math.log2(papers.length / 3)));
  const max = Math.min(themeCount.max, wanted + 2);
  let groups: number[][] = [];
  for (let round = 0, resolution = 1; round < search.rounds; round++) {
    const large = partsOf(papers, divide(pairs, { resolution })).filter(({ length }) => length >= minThemePapers);
    if (large.length >= Math.min(themeCount.min, groups.length)) groups = large;
    if (groups.length >= wanted && groups.length <= max) break;
    resolution *= groups.length < wanted ? search.factor : 1 / search.factor;
  }
  return groups;
}

/** Divides the largest groups by what their own papers differ in, as long as there is room for more themes. */
function withoutGiants(graph: CitationGraph, facts: PaperFacts, groups: readonly number[][]): number[][] {
  const minGiant = Math.max(giant.papers, giant.share * groups.flat().length);
  let room = themeCount.max - groups.length;
  return groups.flatMap((group) => {
    if (group.length < minGiant || room <= 0) return [group];
    const pairs = likenessesAmong(graph, facts, group);
    for (const resolution of giant.resolutions) {
      const parts = partsOf(group, divide(pairs, { resolution }));
      if (parts.length > Math.min(room + 1, 3)) continue;
      room -= parts.length - 1;
      return parts;
    }
    return [group];
  });
}

function partsOf(papers: readonly number[], { clusterOf, clusterCount }: Clustering): number[][] {
  return Array.from({ length: clusterCount }, (_, at) => papers.filter((_, place) => clusterOf[place] === at));
}
