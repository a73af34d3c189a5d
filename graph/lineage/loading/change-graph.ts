/** Makes the graph that follows from a change out of the former one. The result is the same as building it from all papers. */
import { type CitationGraph, paperFlags } from '../arrays/citation-graph.ts';
import { changedRows, type Renumbering, renumbering } from '../arrays/renumbering.ts';
import type { Steps } from '../arrays/steps.ts';
import { changedCycles } from './changed-cycles.ts';
import { changedOrder } from './changed-order.ts';
import { ChangedTopology, type TopologyChange } from './changed-topology.ts';

export interface ChangedGraph {
  readonly graph: CitationGraph;
  /** Its fresh papers are those of the change. */
  readonly renumbering: Renumbering;
}

export function* changeGraph(former: CitationGraph, change: TopologyChange): Steps<ChangedGraph> {
  const topology = new ChangedTopology(former, change);
  yield;
  const cycles = yield* changedCycles(topology);
  for (const paper of cycles.before) topology.flags[paper]! &= ~paperFlags.inMutualCitation;
  for (const paper of cycles.after) topology.flags[paper]! |= paperFlags.inMutualCitation;
  yield;
  const { order, numberOf } = changedOrder(topology, cycles);
  yield;
  const formerOf = new Int32Array(order);
  for (const paper of topology.changed.values()) formerOf[numberOf[paper]!] = -1;
  const renumbered = renumbering(formerOf, former.paperCount);
  const given = topology.citations.map(([citing, cited]) => [numberOf[citing]!, numberOf[cited]!] as const);
  const { referenceOffsets, referenceTargets, citationOffsets, citationSources } = former;
  const references = changedRows({ offsets: referenceOffsets, targets: referenceTargets }, formerOf, renumbered, given);
  yield;
  const turned = given.map(([citing, cited]) => [cited, citing] as const);
  const citations = changedRows({ offsets: citationOffsets, targets: citationSources }, formerOf, renumbered, turned);
  yield;
  const graph = {
    paperCount: order.length,
    citationCount: references.targets.length,
    referenceOffsets: references.offsets,
    referenceTargets: references.targets,
    citationOffsets: citations.offsets,
    citationSources: citations.targets,
    ...inOrder(topology, order),
    ids: former.ids.pickTable(order, topology.newIds),
  };
  return { graph, renumbering: renumbered };
}

function inOrder(topology: ChangedTopology, order: Uint32Array) {
  const years = new Int16Array(order.length);
  const times = new Float64Array(order.length);
  const flags = new Uint8Array(order.length);
  for (let paper = 0; paper < order.length; paper++) {
    const place = order[paper]!;
    years[paper] = topology.years[place]!;
    times[paper] = topology.times[place]!;
    flags[paper] = topology.flags[place]!;
  }
  return { years, times, flags };
}
