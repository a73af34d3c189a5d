/**
 * Owns choosing what of a traversal is shown. The walk is never stopped by what is not shown: a paper of 2010 that is
 * reached through one of 1990 is shown in an answer "since 2000".
 */
import { type CitationGraph, unknownYear } from './citation-graph.ts';
import { mostCited } from './ranked-papers.ts';
import type { Traversal } from './traversal.ts';

export interface ShownOptions {
  /** First and last year shown, inclusive; papers without a year are not shown when either is given. */
  readonly fromYear?: number;
  readonly toYear?: number;
  /** Which papers may be shown at all; every one by default. */
  readonly isShown?: (paper: number) => boolean;
  /** At most so many: nearer ones first, then those with more citations in the graph, then by id. */
  readonly limit?: number;
  /** Citations of each paper, for the limit; by default those in the graph. A part of a larger graph knows better. */
  readonly citationCount?: (paper: number) => number;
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
  /** The neighbour one step nearer to a root; it need not be shown itself. */
  readonly via: number;
}

/** The papers of the traversal to show, in the order in which to show them. Ids compare by code units. */
export function shownPapers(graph: CitationGraph, traversal: Traversal, options: ShownOptions = {}): ShownPapers {
  const passing = placesPassing(graph, traversal, options);
  const { limit = passing.length } = options;
  const places = passing.length <= limit ? passing : nearestAndMostCited(graph, traversal, passing, limit, options);
  const kept = Array.from(places, (place) => ({
    paper: traversal.papers[place]!,
    depth: traversal.depths[place]!,
    via: traversal.via[place]!,
  }));
  const yearOf = (paper: number): number => (graph.years[paper] === unknownYear ? 0x8000 : graph.years[paper]!);
  kept.sort((a, b) => a.depth - b.depth || yearOf(a.paper) - yearOf(b.paper) || compareIds(graph, a.paper, b.paper));
  return { papers: kept, total: passing.length };
}

/** Where in the traversal the papers stand that may be shown. */
function placesPassing(
  { years }: CitationGraph,
  { papers }: Traversal,
  { fromYear, toYear, isShown = () => true }: ShownOptions,
): Uint32Array {
  const filters = fromYear !== undefined || toYear !== undefined;
  const [first, last] = [fromYear ?? Number.NEGATIVE_INFINITY, toYear ?? Number.POSITIVE_INFINITY];
  const passing = new Uint32Array(papers.length);
  let count = 0;
  for (let place = 0; place < papers.length; place++) {
    const year = years[papers[place]!]!;
    if (filters && (year === unknownYear || year < first || year > last)) continue;
    if (isShown(papers[place]!)) passing[count++] = place;
  }
  return passing.subarray(0, count);
}

/** Papers come by depth, so only in the level in which the limit falls is there a choice: sorting all of it would cost more. */
function nearestAndMostCited(
  graph: CitationGraph,
  { papers, depths }: Traversal,
  passing: Uint32Array,
  limit: number,
  { citationCount = (paper) => graph.citationOffsets[paper + 1]! - graph.citationOffsets[paper]! }: ShownOptions,
): number[] {
  if (limit <= 0) return [];
  const depth = depths[passing[limit - 1]!]!;
  const start = passing.findIndex((place) => depths[place] === depth);
  let end = limit;
  while (end < passing.length && depths[passing[end]!] === depth) end++;
  const citations = (place: number) => citationCount(papers[place]!);
  const chosen = mostCited(
    passing.subarray(start, end),
    limit - start,
    citations,
    (place) => graph.ids[papers[place]!]!,
  );
  return [...passing.subarray(0, start), ...chosen];
}

function compareIds(graph: CitationGraph, a: number, b: number): number {
  const first = graph.ids[a]!;
  const second = graph.ids[b]!;
  return first < second ? -1 : first > second ? 1 : 0;
}
