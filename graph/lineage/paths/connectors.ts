/**
 * Owns what connects two papers when direction does not matter: papers on the shortest undirected ways between them, or on
 * ways one step longer. A paper counts by the part of those ways that runs through it, divided by the logarithm of its
 * degree, so that hubs, which connect everything, do not win.
 */
import { type CitationGraph, degreeOf } from '../arrays/citation-graph.ts';
import { type CompressedRows, identity, transpose } from '../arrays/compressed-rows.ts';
import { citationsAmong } from '../arrays/lineage-dag.ts';
import { borrowScratch, returnScratch, type Scratch, takeStamps } from '../arrays/scratch.ts';
import { lowerBound } from '../arrays/sorted-numbers.ts';
import { rowEnd, rowStart, type WalkRows, walkRows } from '../arrays/walk-rows.ts';
import { withSums } from '../arrays/weighted-papers.ts';
import { checkPaper } from './two-fronts.ts';

export interface Connector {
  readonly paper: number;
  /** Part of the ways through it over log2(2 + degree), in (0, 1). */
  readonly score: number;
  /** Part of the ways, of the shortest length or one more, that run through it. */
  readonly share: number;
  /** A shortest way through it, from one end to the other, through smaller numbers where there are several. */
  readonly path: readonly number[];
}

export interface Connectors {
  /** Steps of the shortest way. */
  readonly distance: number;
  /** Best first, then older first. The ends are not among them. */
  readonly connectors: readonly Connector[];
}

/**
 * Papers that connect `a` with `b`; undefined when no way leads from one to the other, whatever its direction.
 *
 * @throws StemmaError `bad-input` for a number that is no paper
 */
export function connectors(graph: CitationGraph, a: number, b: number, { limit = 20 } = {}): Connectors | undefined {
  checkPaper(graph, a);
  checkPaper(graph, b);
  if (a === b) return { distance: 0, connectors: [] };
  const sides = [walkRows(graph, 'references', 'lineage'), walkRows(graph, 'citations', 'lineage')] as const;
  const fromA = new Side(sides, a, graph.paperCount);
  const fromB = new Side(sides, b, graph.paperCount);
  const distance = meet(fromA, fromB);
  const band = distance < 0 ? undefined : bandBetween(fromA, fromB, distance);
  fromA.close();
  fromB.close();
  return band && { distance, connectors: rank(graph, band, distance, limit) };
}

type Sides = readonly [WalkRows, WalkRows];

/** A breadth-first search from one end, over citations in both directions. */
class Side {
  readonly #sides: Sides;
  readonly #scratch: Scratch;
  readonly #first: number;
  #levelStart = 0;
  #tail = 1;
  depth = 0;

  constructor(sides: Sides, root: number, paperCount: number) {
    this.#sides = sides;
    this.#scratch = borrowScratch(paperCount);
    this.#first = takeStamps(this.#scratch, paperCount + 1);
    this.#scratch.stamps[root] = this.#first;
    this.#scratch.queue[0] = root;
  }

  /** -1: not met. */
  distanceTo(paper: number): number {
    return Math.max(-1, this.#scratch.stamps[paper]! - this.#first);
  }

  /** Citations to look at in the next step, at most. */
  edges(): number {
    let edges = 0;
    const level = this.level();
    for (const { offsets } of this.#sides)
      for (let i = 0; i < level.length; i++) edges += offsets[level[i]! + 1]! - offsets[level[i]!]!;
    return edges;
  }

  /** The papers of the last level. */
  level(): Uint32Array {
    return this.#scratch.queue.subarray(this.#levelStart, this.#tail);
  }

  /** Takes one step; with another side only to papers that it has met, on ways of at most `longest` steps in all. */
  step(other?: Side, longest = 0): void {
    const { stamps, queue } = this.#scratch;
    const first = this.#first;
    const levelEnd = this.#tail;
    const stamp = first + ++this.depth;
    const otherStamps = other === undefined ? undefined : other.#scratch.stamps;
    const otherFirst = other === undefined ? 0 : other.#first;
    const otherLast = otherFirst + longest - this.depth;
    let tail = levelEnd;
    for (const rows of this.#sides) {
      const { targets } = rows;
      for (let i = this.#levelStart; i < levelEnd; i++) {
        const end = rowEnd(rows, queue[i]!);
        for (let e = rowStart(rows, queue[i]!); e < end; e++) {
          const v = targets[e]!;
          if (otherStamps !== undefined && (otherStamps[v]! < otherFirst || otherStamps[v]! > otherLast)) continue;
          if (stamps[v]! >= first) continue;
          stamps[v] = stamp;
          queue[tail++] = v;
        }
      }
    }
    this.#tail = tail;
    this.#levelStart = levelEnd;
  }

  /** Goes on only from these papers of the last level. */
  narrow(isKept: (paper: number) => boolean): void {
    const kept = this.level().filter(isKept);
    this.#scratch.queue.set(kept, this.#levelStart);
    this.#tail = this.#levelStart + kept.length;
  }

  /** All papers met, the root first, without those of which it did not go on. */
  met(): Uint32Array {
    return this.#scratch.queue.subarray(0, this.#tail);
  }

  close(): void {
    returnScratch(this.#scratch);
  }
}

/** Steps on the side with fewer citations until the two meet; -1 when they never do. */
function meet(fromA: Side, fromB: Side): number {
  for (;;) {
    const edgesA = fromA.edges();
    const edgesB = fromB.edges();
    if (edgesA === 0 || edgesB === 0) return -1;
    const [side, other] = edgesA <= edgesB ? [fromA, fromB] : [fromB, fromA];
    side.step();
    if (side.level().some((paper) => other.distanceTo(paper) >= 0)) return fromA.depth + fromB.depth;
  }
}

/** The papers on ways of the shortest length or one more. */
interface Band {
  /** Ascending. Everything else is by place in this array. */
  readonly papers: Uint32Array;
  readonly stepsFromA: Uint32Array;
  readonly stepsFromB: Uint32Array;
}

function bandBetween(fromA: Side, fromB: Side, distance: number): Band {
  const isIn = (paper: number): boolean => {
    const toA = fromA.distanceTo(paper);
    const toB = fromB.distanceTo(paper);
    return toA >= 0 && toB >= 0 && toA + toB <= distance + 1;
  };
  // Every paper of the band is met from one end already, since the steps of both add up to the distance. The end with fewer
  // citations to look at goes on through what the other one has met; then that one has only the band to go through.
  const [first, second] = fromA.edges() <= fromB.edges() ? [fromA, fromB] : [fromB, fromA];
  while (first.depth < distance && first.level().length > 0) first.step(second, distance + 1);
  second.narrow(isIn);
  while (second.depth < distance && second.level().length > 0) second.step(first, distance + 1);
  const papers = second.met().filter(isIn).sort();
  return {
    papers,
    stepsFromA: papers.map((u) => fromA.distanceTo(u)),
    stepsFromB: papers.map((u) => fromB.distanceTo(u)),
  };
}

function rank(
  graph: CitationGraph,
  { papers, stepsFromA, stepsFromB }: Band,
  distance: number,
  limit: number,
): Connector[] {
  const { references } = citationsAmong(graph, papers, 'lineage');
  const neighbours = [references, transpose(references)];
  const [ofA, ofB] = [countWays(neighbours, stepsFromA, distance), countWays(neighbours, stepsFromB, distance)];
  // No way of such a length visits a paper twice.
  const waysThrough = (place: number): number => {
    const direct = ofA.exact[place]! * ofB.exact[place]!;
    if (stepsFromA[place]! + stepsFromB[place]! > distance) return direct;
    return direct + ofA.exact[place]! * ofB.longer[place]! + ofA.longer[place]! * ofB.exact[place]!;
  };
  const total = waysThrough(stepsFromA.indexOf(0));
  const best = withSums(graph, (scores) => {
    papers.forEach((paper, place) => {
      if (stepsFromA[place] === 0 || stepsFromB[place] === 0) return;
      scores.add(paper, waysThrough(place) / total / Math.log2(2 + degreeOf(graph, paper)));
    });
    return scores.heaviest(graph, limit);
  });
  return best.map(([paper, score]) => {
    const place = lowerBound(papers, 0, papers.length, paper);
    const path = [
      ...wayToEnd(neighbours, stepsFromA, place).reverse(),
      ...wayToEnd(neighbours, stepsFromB, place).slice(1),
    ];
    return { paper, share: waysThrough(place) / total, score, path: path.map((at) => papers[at]!) };
  });
}

/** Counts for each paper the ways from one end: those as long as its `steps`, and those one step longer. */
function countWays(neighbours: readonly CompressedRows[], steps: Uint32Array, distance: number) {
  const exact = new Float64Array(steps.length);
  const longer = new Float64Array(steps.length);
  const nearestFirst = transpose({ offsets: identity(steps.length + 1), targets: steps }, distance + 1).targets;
  exact[nearestFirst[0]!] = 1;
  const collect = (sums: Float64Array, ways: Float64Array, nearer: number) => {
    for (let i = 1; i < nearestFirst.length; i++) {
      const place = nearestFirst[i]!;
      const wanted = steps[place]! - nearer;
      for (const { offsets, targets } of neighbours) {
        for (let e = offsets[place]!; e < offsets[place + 1]!; e++)
          if (steps[targets[e]!] === wanted) sums[place]! += ways[targets[e]!]!;
      }
    }
  };
  collect(exact, exact, 1);
  collect(longer, exact, 0);
  collect(longer, longer, 1);
  return { exact, longer };
}

/** A shortest way from a place to one end, at each step through the smallest number. */
function wayToEnd(neighbours: readonly CompressedRows[], steps: Uint32Array, place: number): number[] {
  const way = [place];
  for (let left = steps[place]! - 1; left >= 0; left--) {
    const here = way.at(-1)!;
    const [older, newer] = neighbours.map(({ offsets, targets }) =>
      targets.subarray(offsets[here], offsets[here + 1]).find((other) => steps[other] === left),
    );
    way.push(older ?? newer!);
  }
  return way;
}
