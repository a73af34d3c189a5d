/**
 * Papers with weights: what a topic is, and what a walk leaves behind. A few of many papers have one, so each sum lies in an
 * array as long as the graph beside a list of the papers that were touched, and only those are cleared. The arrays are kept
 * between calls.
 */

import { lowestBit } from './bits.ts';
import type { CitationGraph } from './citation-graph.ts';
import { topPapers } from './ranked-papers.ts';

export type PaperWeight = readonly [paper: number, weight: number];

export class WeightSums {
  readonly weights: Float64Array;
  /** A bit for each paper that has a weight. */
  readonly #bits: Int32Array;
  readonly #list: Uint32Array;
  /** Entries of the list; -1 while it is out of date. */
  #size = 0;

  constructor(paperCount: number) {
    this.weights = new Float64Array(paperCount);
    this.#bits = new Int32Array((paperCount >>> 5) + 1);
    this.#list = new Uint32Array(paperCount);
  }

  /** @param weight above 0 */
  add(paper: number, weight: number): void {
    this.weights[paper]! += weight;
    this.#bits[paper >>> 5]! |= 1 << paper;
    this.#size = -1;
  }

  /** Adds the weight to each paper of one row. */
  addRow(offsets: Uint32Array, targets: Uint32Array, row: number, weight: number): void {
    const { weights } = this;
    const bits = this.#bits;
    const end = offsets[row + 1]! | 0;
    for (let e = offsets[row]! | 0; e < end; e++) {
      const paper = targets[e]!;
      weights[paper]! += weight;
      bits[paper >>> 5]! |= 1 << paper;
    }
    this.#size = -1;
  }

  /** The papers that have a weight: a view. They ascend, so that a pass over them reads memory in order. */
  get papers(): Uint32Array {
    if (this.#size < 0) this.#size = listBits(this.#bits, this.#list);
    return this.#list.subarray(0, this.#size);
  }

  /** The heaviest, heaviest first; ties: older, then number. Papers whose weight was set to 0 are left out. */
  ranking(graph: CitationGraph, limit: number): number[] {
    return topPapers(graph, this.papers, this.weights, limit, Number.MIN_VALUE);
  }

  /** The same with their weights. */
  heaviest(graph: CitationGraph, limit: number): PaperWeight[] {
    return this.ranking(graph, limit).map((paper) => [paper, this.weights[paper]!]);
  }

  clear(): void {
    const { papers, weights } = this;
    if (16 * papers.length > weights.length) weights.fill(0);
    else for (let i = 0; i < papers.length; i++) weights[papers[i]!] = 0;
    this.#bits.fill(0);
    this.#size = 0;
  }
}

function listBits(bits: Int32Array, list: Uint32Array): number {
  let size = 0;
  for (let word = 0; word < bits.length; word++) {
    for (let left = bits[word]!; left !== 0; left &= left - 1) list[size++] = (word << 5) + lowestBit(left);
  }
  return size;
}

const idle: WeightSums[] = [];
const mostIdle = 2;

/** Lends empty sums to `work` and takes them back. */
export function withSums<T>(graph: CitationGraph, work: (sums: WeightSums) => T): T {
  const place = idle.findIndex(({ weights }) => weights.length === graph.paperCount);
  const sums = place < 0 ? new WeightSums(graph.paperCount) : idle.splice(place, 1)[0]!;
  try {
    return work(sums);
  } finally {
    sums.clear();
    idle.push(sums);
    if (idle.length > mostIdle) idle.shift();
  }
}

/** The same papers, their weights adding up to 1. */
export function normalized(papers: readonly PaperWeight[]): PaperWeight[] {
  const sum = papers.reduce((all, [, weight]) => all + weight, 0);
  return sum === 0 ? [] : papers.map(([paper, weight]) => [paper, weight / sum]);
}
