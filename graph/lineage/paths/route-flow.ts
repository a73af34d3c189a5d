/**
 * Counts routes that share no paper on the way.
 *
 * Source: Menger's theorem (1927), by augmenting paths (L. R. Ford and D. R. Fulkerson 1956, doi:10.4153/CJM-1956-045-5) in the
 * graph with every paper split into an entrance and an exit. Each path is searched from both ends, because the narrow place may be
 * at either, and a search from the other end would visit most of the graph before it got there.
 */
import type { CitationGraph } from '../arrays/citation-graph.ts';
import { rowHolds } from '../arrays/compressed-rows.ts';
import { borrowScratch, returnScratch } from '../arrays/scratch.ts';
import { rowEnd, rowStart, type WalkRows, walkRows } from '../arrays/walk-rows.ts';
import { corridor } from './corridor.ts';

/**
 * Counts the routes from `start` toward newer papers, to any of `ends`, up to `cap`. Routes may share their end.
 * @param patience citations that a search looks at before it limits itself to the papers between start and ends
 */
export function countRoutes(
  graph: CitationGraph,
  start: number,
  ends: readonly number[],
  cap: number,
  patience = 10_000,
): number {
  const newer = [...new Set(ends)].filter((end) => end > start);
  const scratch = borrowScratch(graph.paperCount);
  const flow = new RouteFlow(graph, start, newer, scratch.seen);
  let count = newer.filter((end) => rowHolds(walkRows(graph, 'references', 'all'), end, start)).length;
  while (count < cap && flow.addRoute(patience)) count++;
  returnScratch(scratch);
  return Math.min(count, cap);
}

/** A door is the entrance of a paper (twice its number) or its exit (one more). */
const entrance = 0;
const exit = 1;

/** A step from a door of one front to a door of the other. */
type Meeting = readonly [own: number, other: number];

/** One half of a search. */
interface Front {
  readonly rows: WalkRows;
  /** The kind of door from which it follows `rows`. */
  readonly leavesBy: number;
  /** For papers on a route: their neighbour on the side where this front began. */
  readonly behind: ReadonlyMap<number, number>;
  /** Each visited door, followed by the one from which it was reached. */
  readonly steps: number[];
  /** The visited doors that it goes on from. */
  readonly doors: number[];
  /** Doors that it has gone on from. */
  done: number;
  /** Citations that it has looked at. */
  work: number;
}

/** The routes that have at least one paper between their ends. */
class RouteFlow {
  readonly #graph: CitationGraph;
  readonly #start: number;
  readonly #ends: readonly number[];
  readonly #newest: number;
  /** By paper, two bits for each door: which front has visited it. All zero between searches. */
  readonly #visits: Uint8Array;
  readonly #next = new Map<number, number>();
  readonly #previous = new Map<number, number>();
  #isBetween: ((paper: number) => boolean) | undefined;

  constructor(graph: CitationGraph, start: number, ends: readonly number[], visits: Uint8Array) {
    this.#graph = graph;
    this.#start = start;
    this.#ends = ends;
    this.#newest = Math.max(start, ...ends);
    this.#visits = visits;
  }

  /** Looks for one more route, and reroutes former ones if need be. */
  addRoute(patience: number): boolean {
    const up = this.#front(exit, [this.#start]);
    const down = this.#front(entrance, this.#ends);
    const path = this.#meet(up, down, patience);
    for (const { steps } of [up, down]) for (let at = 0; at < steps.length; at += 2) this.#visits[steps[at]! >> 1] = 0;
    this.#apply(path);
    return path.length > 0;
  }

  /** Returns the doors of a path from the start to an end; none if the fronts do not meet. */
  #meet(up: Front, down: Front, patience: number): number[] {
    while (up.done < up.doors.length && down.done < down.doors.length) {
      if (up.work + down.work > patience) this.#isBetween ??= corridor(this.#graph, this.#start, this.#ends);
      const front = workAfterStep(up) <= workAfterStep(down) ? up : down;
      front.work = workAfterStep(front);
      const met = this.#step(front, front.doors[front.done++]!);
      if (met === undefined) continue;
      const [lower, upper] = front === up ? met : [met[1], met[0]];
      return [...wayBack(up, lower).reverse(), ...wayBack(down, upper)];
    }
    return [];
  }

  #front(leavesBy: number, papers: readonly number[]): Front {
    const rows = walkRows(this.#graph, leavesBy === exit ? 'citations' : 'references', 'lineage');
    const front = {
      rows,
      leavesBy,
      behind: leavesBy === exit ? this.#previous : this.#next,
      steps: [],
      doors: [],
      done: 0,
      work: 0,
    };
    for (const paper of papers) this.#visit(front, 2 * paper + leavesBy, 2 * paper + leavesBy);
    return front;
  }

  /** Goes on from one door to the neighbours of its paper. */
  #step(front: Front, door: number): Meeting | undefined {
    const { rows, behind } = front;
    const paper = door >> 1;
    if (this.#isBetween?.(paper) === false) return undefined;
    let met = behind.has(paper) ? this.#passThrough(front, paper, door) : undefined;
    const isFirstStep = this.#isOuter(paper);
    const end = rowEnd(rows, paper);
    for (let e = rowStart(rows, paper); e < end && met === undefined; e++) {
      const neighbour = rows.targets[e]!;
      if (neighbour < this.#start || neighbour > this.#newest || (isFirstStep && this.#isOuter(neighbour))) continue;
      met = this.#passThrough(front, neighbour, door);
    }
    return met;
  }

  /** Enters a paper and leaves it by its other door. If a route runs through it, leaves by the paper before on that route instead. */
  #passThrough(front: Front, paper: number, from: number): Meeting | undefined {
    const near = 2 * paper + 1 - front.leavesBy;
    const atNear = this.#visit(front, near, from);
    if (atNear !== 'new') return atNear === 'met' ? [from, near] : undefined;
    const far = 2 * (front.behind.get(paper) ?? paper) + front.leavesBy;
    return this.#visit(front, far, near) === 'met' ? [near, far] : undefined;
  }

  #isOuter(paper: number): boolean {
    return paper === this.#start || this.#ends.includes(paper);
  }

  /** Adds a door to the front, unless this front (`known`) or the other one (`met`) has been there. */
  #visit(front: Front, door: number, from: number): 'new' | 'known' | 'met' {
    const shift = (door & 1) << 1;
    const visitor = (this.#visits[door >> 1]! >> shift) & 3;
    if (visitor !== 0) return visitor === 1 + front.leavesBy ? 'known' : 'met';
    this.#visits[door >> 1]! |= (1 + front.leavesBy) << shift;
    front.steps.push(door, from);
    if ((door & 1) === front.leavesBy) front.doors.push(door);
    return 'new';
  }

  /** Gives up the steps that the path takes backwards, then adds those that it takes forwards. */
  #apply(doors: readonly number[]): void {
    const steps = doors.slice(1).map((door, at) => [doors[at]! >> 1, door >> 1] as const);
    for (const [from, to] of steps.filter(([u, v]) => u > v)) {
      this.#next.delete(to);
      this.#previous.delete(from);
    }
    for (const [from, to] of steps.filter(([u, v]) => u < v)) {
      if (!this.#isOuter(from)) this.#next.set(from, to);
      if (!this.#isOuter(to)) this.#previous.set(to, from);
    }
  }
}

function workAfterStep({ rows: { offsets }, doors, done, work }: Front): number {
  const paper = doors[done]! >> 1;
  return work + 1 + offsets[paper + 1]! - offsets[paper]!;
}

/** The doors from this one back to where its front began. */
function wayBack({ steps }: Front, door: number): number[] {
  const way = [door];
  for (let at = steps.length - 2; at >= 0; at -= 2)
    if (steps[at] === way[way.length - 1] && steps[at] !== steps[at + 1]) way.push(steps[at + 1]!);
  return way;
}
