/**
 * Leiden: groups of papers that cite one another more than chance would have it, each in one piece.
 *
 * Source: Traag, Waltman, van Eck, "From Louvain to Leiden: guaranteeing well-connected communities", 2019. Citations are
 * taken as undirected links. Quality is modularity (Newman, Girvan 2004).
 *
 * Where we differ: the whole is repeated from its own result until quality no longer rises or `rounds` are done, the first
 * aggregated network several times within each; a final pass splits what might still be in two pieces, which never lowers
 * quality. On hep-th two rounds reach a mean modularity of .6650 over ten seeds, ten rounds .6658; igraph's two iterations
 * .6646. Tried and left out: a first round without refinement (a quarter cheaper, .002 lower), visiting papers in blocks
 * of time (a tenth cheaper, .001 lower), theta of .1 to 1 (lower), more inner repeats (no gain).
 */
import type { CitationGraph } from '../arrays/citation-graph.ts';
import { identity } from '../arrays/compressed-rows.ts';
import { moveNodes } from './leiden-moving.ts';
import { aggregate, type ClusterNetwork, membersByGroup, toClusterNetwork, totalLinkWeight } from './leiden-network.ts';
import { Xorshift32 } from './leiden-random.ts';
import { refine } from './leiden-refinement.ts';

export interface LeidenOptions {
  /** Higher gives more, smaller clusters. Default: 1. */
  readonly resolution?: number;
  readonly seed?: number;
  /** How often the whole is repeated at most; fewer when quality no longer rises. */
  readonly rounds?: number;
}

export interface Clustering {
  /** Cluster of each paper. Clusters are numbered by size, largest first, then by their smallest paper. */
  readonly clusterOf: Uint32Array;
  readonly clusterCount: number;
  readonly sizes: Uint32Array;
  /** Modularity. */
  readonly quality: number;
  readonly seed: number;
}

/** How often the first aggregated network is improved in a round. */
const innerRepeats = 3;

/** A round that raises modularity by less than this is the last. */
const smallestRise = 1e-4;

/** Clusters of the whole graph; the same seed gives the same clusters. */
export function leiden(graph: CitationGraph, options: LeidenOptions = {}): Clustering {
  return leidenOnNetwork(toClusterNetwork(graph), options);
}

/** As `leiden`, on a network made before: for several seeds on one graph. */
export function leidenOnNetwork(network: ClusterNetwork, options: LeidenOptions = {}): Clustering {
  const { resolution = 1, seed = 1, rounds = 10 } = options;
  const total = totalLinkWeight(network);
  const penalty = total === 0 ? resolution : resolution / (2 * total);
  const random = new Xorshift32(seed);
  let groupOf: Uint32Array = identity(network.nodeCount);
  let reached = Number.NEGATIVE_INFINITY;
  for (let round = 0; round < rounds; round++) {
    const improved = oneRound(network, groupOf, penalty, random);
    if (improved.quality > reached) groupOf = improved.groupOf;
    if (improved.quality <= reached + smallestRise * total) break;
    reached = improved.quality;
  }
  const pieces = connectedPieces(network, groupOf);
  const clusters = numberedBySize(pieces);
  const value = qualityOf(network, clusters.clusterOf, penalty);
  return { ...clusters, quality: total === 0 ? 0 : value / total, seed };
}

/**
 * Move, refine, aggregate, and the same on the aggregated network, until every community is one of its nodes. The first
 * aggregated network is improved `innerRepeats` times: it costs a quarter of the whole and raises quality nearly as much.
 */
function oneRound(
  network: ClusterNetwork,
  groupOf: Uint32Array,
  penalty: number,
  random: Xorshift32,
  repeats = innerRepeats,
): { groupOf: Uint32Array; quality: number } {
  const communityOf = groupOf.slice();
  moveNodes(network, communityOf, penalty, random);
  const { partOf, count } = refine(network, communityOf, penalty, random);
  if (count === network.nodeCount) return { groupOf: communityOf, quality: qualityOf(network, communityOf, penalty) };
  const next = new Uint32Array(count);
  for (let v = 0; v < network.nodeCount; v++) next[partOf[v]!] = communityOf[v]!;
  const level = aggregate(network, partOf, count);
  let inner = { groupOf: compacted(next), quality: Number.NEGATIVE_INFINITY };
  for (let repeat = 0; repeat < repeats; repeat++) {
    const improved = oneRound(level, inner.groupOf, penalty, random, 1);
    if (improved.quality <= inner.quality) break;
    inner = improved;
  }
  return { groupOf: partOf.map((part) => inner.groupOf[part]!), quality: inner.quality };
}

/** The quality of a partition in units of link weight; see `leiden-moving.ts`. */
function qualityOf(network: ClusterNetwork, groupOf: ArrayLike<number>, penalty: number): number {
  const { nodeCount, offsets, neighbours, linkWeights, nodeWeights, innerWeights } = network;
  const sums = new Float64Array(nodeCount);
  let twiceInside = 0;
  let inside = 0;
  for (let v = 0; v < nodeCount; v++) {
    const own = groupOf[v]!;
    sums[own]! += nodeWeights[v]!;
    inside += innerWeights[v]!;
    for (let e = offsets[v]!; e < offsets[v + 1]!; e++) {
      twiceInside += +(groupOf[neighbours[e]!] === own) * (linkWeights === null ? 1 : linkWeights[e]!);
    }
  }
  let squares = 0;
  for (const sum of sums) squares += sum * sum;
  return inside + twiceInside / 2 - (penalty * squares) / 2;
}

/** Groups again, those in several pieces split into them. */
function connectedPieces(network: ClusterNetwork, groupOf: Uint32Array): Uint32Array {
  const { nodeCount, offsets, neighbours } = network;
  const unseen = 0xffffffff;
  const pieceOf = new Uint32Array(nodeCount).fill(unseen);
  const queue = new Uint32Array(nodeCount);
  let pieces = 0;
  for (let first = 0; first < nodeCount; first++) {
    if (pieceOf[first] !== unseen) continue;
    let size = 0;
    queue[size++] = first;
    pieceOf[first] = pieces;
    for (let i = 0; i < size; i++) {
      const v = queue[i]!;
      for (let e = offsets[v]!; e < offsets[v + 1]!; e++) {
        const u = neighbours[e]!;
        if (pieceOf[u] !== unseen || groupOf[u] !== groupOf[v]) continue;
        pieceOf[u] = pieces;
        queue[size++] = u;
      }
    }
    pieces++;
  }
  return pieceOf;
}

function numberedBySize(groupOf: Uint32Array): Pick<Clustering, 'clusterOf' | 'clusterCount' | 'sizes'> {
  const groups = compacted(groupOf);
  let count = 0;
  for (const group of groups) if (group >= count) count = group + 1;
  const { starts } = membersByGroup(groups, count);
  const sizeOf = (group: number): number => starts[group + 1]! - starts[group]!;
  // Compacted numbers follow the smallest member, so they are the tie-break.
  const order = Array.from({ length: count }, (_, group) => group).sort((a, b) => sizeOf(b) - sizeOf(a) || a - b);
  const numberOf = new Uint32Array(count);
  order.forEach((group, number) => {
    numberOf[group] = number;
  });
  return {
    clusterOf: groups.map((group) => numberOf[group]!),
    clusterCount: count,
    sizes: Uint32Array.from(order, sizeOf),
  };
}

/** The same groups, numbered 0, 1, … in the order of their first member. */
function compacted(groupOf: Uint32Array): Uint32Array {
  const numbers = new Map<number, number>();
  return groupOf.map((group) => {
    let number = numbers.get(group);
    if (number === undefined) numbers.set(group, (number = numbers.size));
    return number;
  });
}
