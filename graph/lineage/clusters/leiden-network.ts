/**
 * The weighted, undirected network that Leiden works on: papers at first, then ever larger groups of them.
 */
import type { CitationGraph } from '../arrays/citation-graph.ts';

export interface Links {
  /** Neighbours of v: `neighbours[offsets[v] … offsets[v + 1])`; each link stands in both rows, none leads to v itself. */
  readonly offsets: Uint32Array;
  readonly neighbours: Uint32Array;
  /** Beside `neighbours`; null when every link weighs 1. */
  readonly linkWeights: Float64Array | null;
}

export interface ClusterNetwork extends Links {
  readonly nodeCount: number;
  /** What a node counts for in the penalty: the weighted degrees of its papers. */
  readonly nodeWeights: Float64Array;
  /** Weight of the links inside of each node, once each. */
  readonly innerWeights: Float64Array;
}

/** Citations as undirected links: two papers that cite each other make one link. */
export function toClusterNetwork(graph: CitationGraph): ClusterNetwork {
  const offsets = new Uint32Array(graph.paperCount + 1);
  return networkOf({ neighbours: mergedRows(graph, offsets), offsets, linkWeights: null });
}

export function networkOf({ offsets, neighbours, linkWeights }: Links): ClusterNetwork {
  const nodeCount = offsets.length - 1;
  const nodeWeights = new Float64Array(nodeCount);
  for (let v = 0; v < nodeCount; v++) {
    if (linkWeights === null) nodeWeights[v] = offsets[v + 1]! - offsets[v]!;
    else for (let e = offsets[v]!; e < offsets[v + 1]!; e++) nodeWeights[v]! += linkWeights[e]!;
  }
  return { nodeCount, offsets, neighbours, linkWeights, nodeWeights, innerWeights: new Float64Array(nodeCount) };
}

/** Merges the ascending rows of references and citations, each neighbour once; fills `offsets`. */
function mergedRows(graph: CitationGraph, offsets: Uint32Array): Uint32Array {
  const { referenceOffsets, referenceTargets, citationOffsets, citationSources } = graph;
  const merged = new Uint32Array(2 * graph.citationCount);
  let size = 0;
  for (let v = 0; v < graph.paperCount; v++) {
    let r = referenceOffsets[v]!;
    let c = citationOffsets[v]!;
    const lastReference = referenceOffsets[v + 1]!;
    const lastCitation = citationOffsets[v + 1]!;
    while (r < lastReference && c < lastCitation) {
      const difference = referenceTargets[r]! - citationSources[c]!;
      merged[size++] = difference <= 0 ? referenceTargets[r]! : citationSources[c]!;
      if (difference <= 0) r++;
      if (difference >= 0) c++;
    }
    while (r < lastReference) merged[size++] = referenceTargets[r++]!;
    while (c < lastCitation) merged[size++] = citationSources[c++]!;
    offsets[v + 1] = size;
  }
  return merged.subarray(0, size);
}

/**
 * Adds up the links of v by the group of their other end, in `weightTo`, zero before, and lists the groups in `touched`, which
 * has room for one more than there are. Gives how many. A group is listed when it is met first, without a branch, which
 * the processor could not predict: V8 compiles one for `a ? 1 : 0`, but not for `+a`.
 */
export function addLinksByGroup(
  { offsets, neighbours, linkWeights }: Links,
  v: number,
  groupOf: Uint32Array,
  weightTo: Float64Array,
  touched: Uint32Array,
): number {
  const end = offsets[v + 1]! | 0;
  let count = 0;
  if (linkWeights === null) {
    for (let e = offsets[v]! | 0; e < end; e++) {
      const group = groupOf[neighbours[e]!]!;
      const weight = weightTo[group]!;
      touched[count] = group;
      count += +(weight <= 0);
      weightTo[group] = weight + 1;
    }
    return count;
  }
  for (let e = offsets[v]! | 0; e < end; e++) {
    const group = groupOf[neighbours[e]!]!;
    const weight = weightTo[group]!;
    touched[count] = group;
    count += +(weight <= 0);
    weightTo[group] = weight + linkWeights[e]!;
  }
  return count;
}

/** Sum of the weights of all links, those inside of nodes too. */
export function totalLinkWeight(network: ClusterNetwork): number {
  let total = network.neighbours.length / 2;
  if (network.linkWeights !== null) {
    total = 0;
    for (const weight of network.linkWeights) total += weight / 2;
  }
  for (const weight of network.innerWeights) total += weight;
  return total;
}

/** Vanishes when the weight of a link is added. */
const nearlyZero = 1e-100;

/**
 * The network whose nodes are the groups 0 … groupCount − 1 of `groupOf`; links between two groups become one. O(links).
 */
export function aggregate(network: ClusterNetwork, groupOf: Uint32Array, groupCount: number): ClusterNetwork {
  const { offsets, neighbours, linkWeights } = network;
  const nodeWeights = new Float64Array(groupCount);
  const innerWeights = new Float64Array(groupCount);
  const { members, starts } = membersByGroup(groupOf, groupCount);
  const newOffsets = new Uint32Array(groupCount + 1);
  const newNeighbours = new Uint32Array(neighbours.length + 1);
  const newWeights = new Float64Array(neighbours.length);
  const weightTo = new Float64Array(groupCount);
  let size = 0;
  for (let group = 0; group < groupCount; group++) {
    const first = size;
    // Not zero, so that the group is not listed as its own neighbour.
    weightTo[group] = nearlyZero;
    for (let i = starts[group]!; i < starts[group + 1]!; i++) {
      const v = members[i]!;
      nodeWeights[group]! += network.nodeWeights[v]!;
      innerWeights[group]! += network.innerWeights[v]!;
      const end = offsets[v + 1]! | 0;
      for (let e = offsets[v]! | 0; e < end; e++) {
        const other = groupOf[neighbours[e]!]!;
        const weight = linkWeights === null ? 1 : linkWeights[e]!;
        const former = weightTo[other]!;
        newNeighbours[size] = other;
        size += +(former <= 0);
        weightTo[other] = former + weight;
      }
    }
    innerWeights[group]! += (weightTo[group]! - nearlyZero) / 2;
    weightTo[group] = 0;
    for (let e = first; e < size; e++) {
      const other = newNeighbours[e]!;
      newWeights[e] = weightTo[other]!;
      weightTo[other] = 0;
    }
    newOffsets[group + 1] = size;
  }
  return {
    nodeCount: groupCount,
    offsets: newOffsets,
    neighbours: newNeighbours.subarray(0, size),
    linkWeights: newWeights.subarray(0, size),
    nodeWeights,
    innerWeights,
  };
}

/** Nodes of each group, ascending: `members[starts[g] … starts[g + 1])`. */
export function membersByGroup(
  groupOf: Uint32Array,
  groupCount: number,
): { members: Uint32Array; starts: Uint32Array } {
  const starts = new Uint32Array(groupCount + 1);
  for (const group of groupOf) starts[group + 1]!++;
  for (let g = 0; g < groupCount; g++) starts[g + 1]! += starts[g]!;
  const next = starts.slice(0, groupCount);
  const members = new Uint32Array(groupOf.length);
  for (let v = 0; v < groupOf.length; v++) members[next[groupOf[v]!]!++] = v;
  return { members, starts };
}
