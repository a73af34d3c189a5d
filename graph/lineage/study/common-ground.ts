/**
 * What two sets of papers have in common and what only one of them has: their references (toward older papers) or what cites them
 * (toward newer ones). Counted one citation away, so that a reader can check it.
 */

import { addCount } from '../../model/group-by.ts';
import { type CitationGraph, timesCited, unknownYear } from '../arrays/citation-graph.ts';
import { rowOf, walkRows } from '../arrays/walk-rows.ts';
import type { PaperFacts } from '../facts/paper-facts.ts';
import { leanStrength } from './reading-need.ts';

export interface CommonGround {
  /** Each list is ranked: well known papers that matter most to the citing side first. */
  readonly both: readonly number[];
  readonly onlyFirst: readonly number[];
  readonly onlySecond: readonly number[];
}

type Sides = readonly [first: readonly number[], second: readonly number[]];

/** Papers known only from those who cite them count less; web pages and products, which have no year, come after all others. */
const onlyCited = 0.3;
const notRead = 1e-3;

/** @param direction `references`: what the two rest on; `citations`: what builds on them. Neither of them is in the answer. */
export function commonGround(
  graph: CitationGraph,
  facts: PaperFacts,
  [first, second]: Sides,
  direction: 'references' | 'citations',
): CommonGround {
  const own = new Set([...first, ...second]);
  const ofFirst = neighbours(graph, facts, first, direction);
  const ofSecond = neighbours(graph, facts, second, direction);
  const ranked = (papers: Iterable<number>, strength: (paper: number) => number): number[] => {
    const worth = (paper: number): number =>
      Math.sqrt(strength(paper)) *
      Math.log2(2 + timesCited(graph, paper)) *
      (facts.isReadable[paper] === 1 ? 1 : graph.years[paper] === unknownYear ? notRead : onlyCited);
    return [...papers]
      .filter((paper) => !own.has(paper))
      .map((paper) => ({ paper, worth: worth(paper) }))
      .sort((a, b) => b.worth - a.worth || a.paper - b.paper)
      .map(({ paper }) => paper);
  };
  const without = (one: ReadonlyMap<number, number>, other: ReadonlyMap<number, number>) =>
    [...one.keys()].filter((paper) => !other.has(paper));
  const shared = [...ofFirst.keys()].filter((paper) => ofSecond.has(paper));
  return {
    both: ranked(shared, (paper) => Math.min(ofFirst.get(paper)!, ofSecond.get(paper)!)),
    onlyFirst: ranked(without(ofFirst, ofSecond), (paper) => ofFirst.get(paper)!),
    onlySecond: ranked(without(ofSecond, ofFirst), (paper) => ofSecond.get(paper)!),
  };
}

/** How much each neighbour makes of the papers, or they of it. */
function neighbours(
  graph: CitationGraph,
  { strength }: PaperFacts,
  papers: readonly number[],
  direction: 'references' | 'citations',
): Map<number, number> {
  const rows = walkRows(graph, direction, 'lineage');
  const found = new Map<number, number>();
  const citing = new Map<number, number>();
  for (const paper of papers) {
    for (const other of rowOf(rows, paper)) {
      addCount(citing, other);
      const [newer, older] = direction === 'references' ? [paper, other] : [other, paper];
      addCount(found, other, leanStrength(strength, newer, older));
    }
  }
  return direction === 'citations' || papers.length === 1 ? found : foundationsAmong(found, citing, papers);
}

/** What a subject of several papers rests on is cited by two of them, and older than most of them. Numbers follow time. */
function foundationsAmong(
  found: ReadonlyMap<number, number>,
  citing: ReadonlyMap<number, number>,
  papers: readonly number[],
): Map<number, number> {
  const middle = [...papers].sort((a, b) => a - b)[(papers.length - 1) >> 1] ?? 0;
  return new Map([...found].filter(([paper]) => paper < middle && citing.get(paper)! > 1));
}
