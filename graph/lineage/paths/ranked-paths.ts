/**
 * Owns the k shortest chains and the longest chain between two papers: exact, on the acyclic graph of lineage. A path begins
 * with the newer paper and each paper cites the next.
 *
 * The k shortest: V. M. Jiménez and A. Marzal (1999), "Computing the K shortest paths: a new algorithm and an experimental
 * comparison", doi:10.1007/3-540-48318-7_4, recursive enumeration. Every paper keeps its best ways to the end and finds the next
 * one only when it is asked for. Differs: no recursion; ties go through smaller numbers.
 */
import type { Chains } from './between.ts';

/** The `k` shortest chains, shorter first, then through smaller numbers. */
export function kShortestPaths(chains: Chains, k: number): number[][] {
  const ways = new RankedWays(chains);
  const paths: number[][] = [];
  while (paths.length < k && ways.has(chains.newer, paths.length)) paths.push(ways.spell(chains.newer, paths.length));
  return paths;
}

/** A way from a paper to the end: its first step, and which of that paper's own ways it goes on by. */
interface Way {
  readonly length: number;
  readonly next: number;
  readonly rank: number;
}

interface WaysOfPaper {
  /** Best first. */
  readonly found: Way[];
  /** By each first step, its next best way that is not found yet. */
  readonly candidates: Map<number, Way>;
}

/** Ways of each paper to the older end, by length, then by first step, then by the rank of the rest. */
class RankedWays {
  readonly #chains: Chains;
  readonly #end: number;
  readonly #ways = new Map<number, WaysOfPaper>();

  constructor(chains: Chains) {
    this.#chains = chains;
    this.#end = chains.older;
  }

  /** Does u have a way of this rank, from 0? Finds it if it has. */
  has(u: number, rank: number): boolean {
    if (u === this.#end) return rank === 0;
    while (this.#of(u).found.length <= rank) if (!this.#findNext(u)) return false;
    return true;
  }

  /** The papers of a way that u has. */
  spell(u: number, rank: number): number[] {
    const path = [u];
    let way = u === this.#end ? undefined : this.#of(u).found[rank]!;
    while (way !== undefined) {
      path.push(way.next);
      way = way.next === this.#end ? undefined : this.#of(way.next).found[way.rank]!;
    }
    return path;
  }

  /** The ways of u; the first is known by its length alone. */
  #of(u: number): WaysOfPaper {
    let ways = this.#ways.get(u);
    if (ways === undefined) {
      ways = { found: [], candidates: new Map() };
      for (const next of this.#chains.stepsFrom(u)) {
        ways.candidates.set(next, { length: this.#chains.shortestFrom(next) + 1, next, rank: 0 });
      }
      this.#ways.set(u, ways);
      takeBest(ways);
    }
    return ways;
  }

  /**
   * Finds u's next way. What follows its last way must be known first, and so on down that way; then candidates are taken from
   * the deepest paper up.
   */
  #findNext(u: number): boolean {
    const chain = [u];
    for (;;) {
      const last = this.#of(chain.at(-1)!).found.at(-1)!;
      if (last.next === this.#end || this.#of(last.next).found.length > last.rank + 1) break;
      chain.push(last.next);
    }
    let isFound = false;
    for (const paper of chain.reverse()) {
      const ways = this.#of(paper);
      const last = ways.found.at(-1)!;
      const rest = last.next === this.#end ? undefined : this.#of(last.next).found[last.rank + 1];
      if (rest === undefined) ways.candidates.delete(last.next);
      else ways.candidates.set(last.next, { length: rest.length + 1, next: last.next, rank: last.rank + 1 });
      isFound = takeBest(ways);
    }
    return isFound;
  }
}

/** Moves the best candidate to the ways found; its place is filled when the next is asked for. */
function takeBest({ found, candidates }: WaysOfPaper): boolean {
  let best: Way | undefined;
  for (const way of candidates.values()) if (best === undefined || way.length < best.length) best = way;
  if (best === undefined) return false;
  found.push(best);
  return true;
}

/** A longest chain, through smaller numbers where there are several. */
export function longestPath(chains: Chains): number[] {
  const path = [chains.newer];
  for (let left = chains.longestFrom(chains.newer) - 1; left >= 0; left--) {
    path.push(chains.stepsFrom(path.at(-1)!).find((cited) => chains.longestFrom(cited) === left)!);
  }
  return path;
}
