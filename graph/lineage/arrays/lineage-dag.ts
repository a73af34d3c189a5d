/**
 * Owns the part of the graph that methods on acyclic graphs run on: all of lineage, or what it looks like among some
 * papers, numbered anew from 0 in the same order.
 */

import { bitCount } from './bits.ts';
import type { CitationGraph } from './citation-graph.ts';
import type { CompressedRows } from './compressed-rows.ts';
import { asWalkRows, rowEnd, rowStart, type WalkRows, type Within, walkRows } from './walk-rows.ts';

/** Acyclic: every reference has a smaller number than the paper that cites it. */
export interface LineageDag {
  readonly paperCount: number;
  /** Toward older papers. */
  readonly references: WalkRows;
  /** Number in the graph of each paper here; undefined when they are the same. */
  readonly papers: Uint32Array | undefined;
}

/** All papers and all citations that lineage follows. */
export function lineageDag(graph: CitationGraph): LineageDag {
  return {
    paperCount: graph.paperCount,
    references: walkRows(graph, 'references', 'lineage'),
    papers: undefined,
  };
}

/** The citations that lineage follows among some papers. Repeated papers count once. */
export function lineageAmong(graph: CitationGraph, papers: ArrayLike<number>): LineageDag {
  const { papers: sorted, references } = citationsAmong(graph, papers, 'lineage');
  return { paperCount: sorted.length, references: asWalkRows(references), papers: sorted };
}

export interface CitationsAmong {
  /** Distinct papers, ascending; rows use places in this array. */
  readonly papers: Uint32Array;
  readonly references: CompressedRows;
}

/** The citations among some papers, as rows toward the cited ones. Cost: O(references of the papers). */
export function citationsAmong(graph: CitationGraph, papers: ArrayLike<number>, within: Within): CitationsAmong {
  const sorted = ascending(papers);
  return { papers: sorted, references: rowsAmong(walkRows(graph, 'references', within), sorted) };
}

/** The same as a map from each paper to those that it cites, all ascending and numbered as in the graph. */
export function referencesAmong(graph: CitationGraph, some: ArrayLike<number>, within: Within): Map<number, number[]> {
  const {
    papers,
    references: { offsets, targets },
  } = citationsAmong(graph, some, within);
  const references = new Map<number, number[]>();
  for (let place = 0; place < papers.length; place++) {
    const cited: number[] = [];
    for (let e = offsets[place]!; e < offsets[place + 1]!; e++) cited.push(papers[targets[e]!]!);
    references.set(papers[place]!, cited);
  }
  return references;
}

function rowsAmong(rows: WalkRows, papers: Uint32Array): CompressedRows {
  // For each 32 papers: a bit for those that belong, and the place of the first of them. This fits into the processor's cache.
  const places = new Int32Array(2 * ((rows.rowCount >>> 5) + 1));
  const room = markPlaces(rows, papers, places);
  const among = { offsets: new Uint32Array(papers.length + 1), targets: new Uint32Array(room + 1) };
  copyMarked(rows, papers, places, among);
  const targets = among.targets.subarray(0, among.offsets[papers.length]);
  renumber(targets, places);
  return { offsets: among.offsets, targets };
}

/** Returns the number of all references of the papers. */
function markPlaces({ offsets }: WalkRows, papers: Uint32Array, places: Int32Array): number {
  let references = 0;
  for (let place = papers.length - 1; place >= 0; place--) {
    const paper = papers[place]!;
    places[2 * (paper >>> 5)]! |= 1 << paper;
    places[2 * (paper >>> 5) + 1] = place;
    references += offsets[paper + 1]! - offsets[paper]!;
  }
  return references;
}

function copyMarked(
  rows: WalkRows,
  papers: Uint32Array,
  places: Int32Array,
  { offsets, targets }: CompressedRows,
): void {
  const all = rows.targets;
  let size = 0;
  for (let place = 0; place < papers.length; place++) {
    const end = rowEnd(rows, papers[place]!) | 0;
    for (let e = rowStart(rows, papers[place]!) | 0; e < end; e++) {
      const cited = all[e]!;
      // Write in any case, and move on if it belongs.
      targets[size] = cited;
      size += (places[(cited >>> 5) << 1]! >>> cited) & 1;
    }
    offsets[place + 1] = size;
  }
}

function renumber(papers: Uint32Array, places: Int32Array): void {
  for (let e = 0; e < papers.length; e++) {
    const at = (papers[e]! >>> 5) << 1;
    papers[e] = places[at + 1]! + bitCount(places[at]! & ~(-1 << papers[e]!));
  }
}

/** The distinct papers in order; most callers have them so. */
function ascending(papers: ArrayLike<number>): Uint32Array {
  const given = papers instanceof Uint32Array ? papers : new Uint32Array(papers);
  for (let at = 1; at < given.length; at++)
    if (given[at]! <= given[at - 1]!) return new Uint32Array(new Set(given)).sort();
  return given;
}

/** The number in the graph of a paper of the dag. */
export function graphNumber(dag: LineageDag, paper: number): number {
  return dag.papers === undefined ? paper : dag.papers[paper]!;
}
