/** What is held in memory of a whole graph, and how it is read from the store. */

import type { CitationGraph } from '../../lineage/arrays/citation-graph.ts';
import { buildSteps } from '../../lineage/loading/build-graph.ts';
import { TopologyCollector } from '../../lineage/loading/collect-topology.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { type KnownPapers, readKnownPapers } from './load-facts.ts';
import { inTurns } from './next-turn.ts';

export interface HeldGraph {
  readonly graph: CitationGraph;
  readonly known: KnownPapers;
  /** The store's change counter. The arrays have all changes up to it, and possibly some later ones. */
  readonly version: number;
  /** See `GraphStore.markOf`. */
  readonly mark: string | null;
  /** What the store counts and the arrays leave out, such as the citation of a paper by itself. */
  readonly leftOut: { readonly papers: number; readonly citations: number };
}

export async function readHeldGraph(store: GraphStore, version: number): Promise<HeldGraph> {
  const mark = await store.markOf(version);
  const graph = await readGraph(store);
  const size = await store.size();
  // If the store changed meanwhile, assume the usual: that nothing is left out.
  const isSteady = (await store.version()) === version;
  const leftOut = !isSteady
    ? { papers: 0, citations: 0 }
    : { papers: size.papers - graph.paperCount, citations: size.citations - graph.citationCount };
  return { graph, known: await readKnownPapers(store, graph), version, mark, leftOut };
}

async function readGraph(store: GraphStore): Promise<CitationGraph> {
  const collector = new TopologyCollector();
  for await (const batch of store.topology()) collector.addAll(batch);
  return (await inTurns(buildSteps(collector.finish()))).graph;
}

/** Compares the counts, which reveals papers and citations that were added or removed by hand. */
export async function fitsStore({ graph, leftOut }: HeldGraph, store: GraphStore): Promise<boolean> {
  const { papers, citations } = await store.size();
  return papers === graph.paperCount + leftOut.papers && citations === graph.citationCount + leftOut.citations;
}
