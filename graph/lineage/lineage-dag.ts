/**
 * Owns the part of the graph that methods on acyclic graphs run on: all of lineage, or what it looks like among some
 * papers, numbered anew from 0 in the same order.
 */
import type { CitationGraph } from './citation-graph.ts';
import type { CompressedRows } from './compressed-rows.ts';
import { borrowScratch, returnScratch, takeStamps } from './scratch.ts';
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
  const rows = walkRows(graph, 'references', within);
  const scratch = borrowScratch(graph.paperCount);
  const references = rowsAmong(rows, sorted, scratch.stamps, takeStamps(scratch, sorted.length));
  returnScratch(scratch);
  return { papers: sorted, references };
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

/** Stamps each paper with `first` plus its place, so that one look tells whether a cited paper belongs, and where. */
function rowsAmong(rows: WalkRows, papers: Uint32Array, stamps: Uint32Array, first: number): CompressedRows {
  let room = 1;
  for (let place = 0; place < papers.length; place++) {
    stamps[papers[place]!] = first + place;
    room += rows.offsets[papers[place]! + 1]! - rows.offsets[papers[place]!]!;
  }
  const offsets = new Uint32Array(papers.length + 1);
  const targets = new Uint32Array(room);
  const cited = rows.targets;
  let size = 0;
  for (let place = 0; place < papers.length; place++) {
    const end = rowEnd(rows, papers[place]!);
    for (let e = rowStart(rows, papers[place]!); e < end; e++) {
      const found = (stamps[cited[e]!]! - first) | 0;
      // Write in any case, and move on unless it is negative.
      targets[size] = found;
      size += ~found >>> 31;
    }
    offsets[place + 1] = size;
  }
  return { offsets, targets: targets.subarray(0, size) };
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
