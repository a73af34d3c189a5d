/**
 * The one order in which scored papers are given: score descending, then year ascending (unknown last), then number
 * ascending. Every ranking of this folder ends here, so that equal scores never depend on how an answer was computed.
 */
import { type CitationGraph, timesCited, unknownYear } from './citation-graph.ts';

/** Negative when `a` stands before `b`. Scores are indexed by paper number. */
export function compareByScore(graph: CitationGraph, scores: Float64Array, a: number, b: number): number {
  // Return whole numbers: a sort would allocate an object for each fraction.
  if (scores[a] === scores[b]) return compareByAge(graph, a, b);
  return scores[a]! > scores[b]! ? -1 : 1;
}

/** Year ascending, unknown last, then number: the tie-break behind every score. Negative when `a` stands before `b`. */
export function compareByAge(graph: CitationGraph, a: number, b: number): number {
  return knownYear(graph, a) - knownYear(graph, b) || a - b;
}

function knownYear(graph: CitationGraph, paper: number): number {
  const year = graph.years[paper]!;
  return year === unknownYear ? 32767 : year;
}

/** The best `limit` of `candidates` (distinct paper numbers), best first. */
export function topPapers(
  graph: CitationGraph,
  candidates: Uint32Array,
  scores: Float64Array,
  limit: number,
  leastScore = Number.NEGATIVE_INFINITY,
): number[] {
  if (limit <= 0) return [];
  const guess = Math.max(leastScore, guessLeastScore(candidates, scores, limit));
  const most = Math.min(4 * limit, placeRange);
  const likely = reaching(candidates, scores, guess, most);
  const areAllThere = likely.length < most && (likely.length >= limit || guess === leastScore);
  const best = areAllThere
    ? roughlySorted(likely, scores)
    : heapOfBest(graph, candidates, scores, limit, likely.length < limit ? leastScore : guess);
  return best.sort((a, b) => compareByScore(graph, scores, a, b)).slice(0, limit);
}

/** The first `most` candidates that have at least this score. */
function reaching(candidates: Uint32Array, scores: Float64Array, least: number, most: number): number[] {
  const papers: number[] = [];
  for (let i = nextReaching(candidates, scores, 0, least); i < candidates.length && papers.length < most; ) {
    papers.push(candidates[i]!);
    i = nextReaching(candidates, scores, i + 1, least);
  }
  return papers;
}

const placeRange = 2 ** 16;

/** Sorts by scores in single precision, without a function to compare. An exact sort then finds nearly all in order. */
function roughlySorted(papers: readonly number[], scores: Float64Array): number[] {
  const rounded = new Float32Array(1);
  // The bits of positive numbers ascend with them.
  const bits = new Int32Array(rounded.buffer);
  const keys = new Float64Array(papers.length);
  for (let place = 0; place < keys.length; place++) {
    rounded[0] = scores[papers[place]!]!;
    keys[place] = place - bits[0]! * placeRange;
  }
  keys.sort();
  return papers.map((_, rank) => papers[keys[rank]! & (placeRange - 1)]!);
}

/** Estimates from a sample a score that somewhat more than `limit` candidates reach. */
function guessLeastScore(candidates: Uint32Array, scores: Float64Array, limit: number): number {
  if (limit < 100 || candidates.length < 4 * limit) return Number.NEGATIVE_INFINITY;
  const step = Math.ceil(limit / 12);
  // The best scores of the sample, descending.
  const best = new Float64Array(20).fill(Number.NEGATIVE_INFINITY);
  for (let i = 0; i < candidates.length; i += step) {
    const score = scores[candidates[i]!]!;
    let at = best.length - 1;
    if (score <= best[at]!) continue;
    for (; at > 0 && best[at - 1]! < score; at--) best[at] = best[at - 1]!;
    best[at] = score;
  }
  return best.at(-1)!;
}

/** Keeps a heap of `limit` papers with the worst on top. */
function heapOfBest(
  graph: CitationGraph,
  candidates: Uint32Array,
  scores: Float64Array,
  limit: number,
  leastScore: number,
): number[] {
  const heap: number[] = [];
  for (let i = nextReaching(candidates, scores, 0, leastScore); i < candidates.length; ) {
    offer(graph, scores, heap, limit, candidates[i]!);
    i = nextReaching(candidates, scores, i + 1, heap.length === limit ? scores[heap[0]!]! : leastScore);
  }
  return heap;
}

function nextReaching(candidates: Uint32Array, scores: Float64Array, from: number, least: number): number {
  let i = from;
  while (i < candidates.length && scores[candidates[i]!]! < least) i++;
  return i;
}

function offer(graph: CitationGraph, scores: Float64Array, heap: number[], limit: number, paper: number): void {
  if (heap.length < limit) {
    if (heap.push(paper) === limit) heapify(graph, scores, heap);
  } else if (compareByScore(graph, scores, paper, heap[0]!) < 0) {
    heap[0] = paper;
    sink(graph, scores, heap, 0);
  }
}

function heapify(graph: CitationGraph, scores: Float64Array, heap: number[]): void {
  for (let i = (heap.length >> 1) - 1; i >= 0; i--) sink(graph, scores, heap, i);
}

function sink(graph: CitationGraph, scores: Float64Array, heap: number[], from: number): void {
  const paper = heap[from]!;
  let at = from;
  for (;;) {
    let child = 2 * at + 1;
    if (child >= heap.length) break;
    if (child + 1 < heap.length && compareByScore(graph, scores, heap[child + 1]!, heap[child]!) > 0) child++;
    if (compareByScore(graph, scores, heap[child]!, paper) <= 0) break;
    heap[at] = heap[child]!;
    at = child;
  }
  heap[at] = paper;
}

/**
 * The `limit` most cited of some papers, the most cited first. Sorts only those that can be among them.
 * @param ties orders papers that are cited equally often; the ids of the graph do so by id
 */
export function mostCited(
  papers: Uint32Array,
  limit: number,
  citationsOf: (paper: number) => number,
  ties: { compare(a: number, b: number): number },
): number[] {
  type Counted = { readonly paper: number; readonly count: number };
  const order = (a: Counted, b: Counted) => b.count - a.count || ties.compare(a.paper, b.paper);
  let best: Counted[] = [];
  let last: Counted = { paper: 0, count: -1 };
  for (let i = 0; i < papers.length && limit > 0; i++) {
    const paper = papers[i]!;
    const count = citationsOf(paper);
    if (count < last.count || (count === last.count && ties.compare(paper, last.paper) > 0)) continue;
    if (best.push({ paper, count }) < 2 * limit) continue;
    best = best.sort(order).slice(0, limit);
    last = best.at(-1)!;
  }
  return best
    .sort(order)
    .slice(0, limit)
    .map(({ paper }) => paper);
}

/** The same by the citations in the graph; of two papers that are cited equally often, the older comes first. */
export function mostCitedThenOldest(
  graph: CitationGraph,
  papers: Uint32Array,
  limit: number,
  citationsOf = (paper: number): number => timesCited(graph, paper),
): number[] {
  return mostCited(papers, limit, citationsOf, {
    compare: (a, b) => compareByAge(graph, a, b),
  });
}
