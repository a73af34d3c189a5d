/**
 * Owns choosing what of a traversal is shown. The walk is never stopped by what is not shown: a paper of 2010 that is
 * reached through one of 1990 is shown in an answer "since 2000".
 */
import { type CitationGraph, timesCited, unknownYear } from '../arrays/citation-graph.ts';
import { mostCited } from '../arrays/ranked-papers.ts';
import type { Traversal } from './traversal.ts';

export interface ShownOptions {
  /** First and last year shown, inclusive; papers without a year are not shown when either is given. */
  readonly fromYear?: number;
  readonly toYear?: number;
  /** Which papers may be shown at all; every one by default. */
  readonly isShown?: (paper: number) => boolean;
  /** At most so many: nearer ones first, then those with more citations in the graph, then by id. */
  readonly limit?: number;
  /** Another count to rank by. */
  readonly citationsOf?: (paper: number) => number;
}

export interface ShownPapers {
  /** By depth, then year (none last), then id. */
  readonly papers: readonly ShownPaper[];
  /** How many may be shown, before the limit. */
  readonly total: number;
}

export interface ShownPaper {
  readonly paper: number;
  readonly depth: number;
}

/** The papers of the traversal to show, in the order in which to show them. */
export function shownPapers(graph: CitationGraph, traversal: Traversal, options: ShownOptions = {}): ShownPapers {
  const { limit = traversal.papers.length, citationsOf = (paper) => timesCited(graph, paper) } = options;
  const yearOf = (paper: number): number => (graph.years[paper] === unknownYear ? 0x8000 : graph.years[paper]!);
  const papers: ShownPaper[] = [];
  let total = 0;
  let start = 0;
  for (let depth = 1; depth < traversal.countsByDepth.length; depth++) {
    const end = start + traversal.countsByDepth[depth]!;
    const level = passing(graph, traversal.papers.subarray(start, end), options);
    const room = limit - papers.length;
    const kept = level.length <= room ? [...level] : mostCited(level, room, citationsOf, graph.ids);
    for (const paper of kept.sort((a, b) => yearOf(a) - yearOf(b) || graph.ids.compare(a, b)))
      papers.push({ paper, depth });
    total += level.length;
    start = end;
  }
  return { papers, total };
}

/** Keeps the papers that may be shown. */
function passing(
  { years }: CitationGraph,
  papers: Uint32Array,
  { fromYear, toYear, isShown }: ShownOptions,
): Uint32Array {
  const wanted = isShown === undefined ? papers : papers.filter(isShown);
  if (fromYear === undefined && toYear === undefined) return wanted;
  const [first, last] = [Math.max(fromYear ?? unknownYear, unknownYear + 1), toYear ?? Number.POSITIVE_INFINITY];
  return wanted.filter((paper) => years[paper]! >= first && years[paper]! <= last);
}
