/** What is held in memory of a whole graph, and how it is read from the store. */
import { buildSteps } from '../lineage/build-graph.ts';
import type { CitationGraph } from '../lineage/citation-graph.ts';
import { TopologyCollector } from '../lineage/collect-topology.ts';
import type { GraphStore } from '../store/graph-store.ts';
import { type KnownPapers, readKnownPapers } from './load-facts.ts';
import { inTurns } from './next-turn.ts';

export interface HeldGraph {
  readonly graph: CitationGraph;
  readonly known: KnownPapers;
  /** The store's change counter. The arrays have all changes up to it, and possibly some later ones. */
  readonly version: number;
  /** What the store counts and the arrays leave out, such as the citation of a paper by itself. */
  readonly leftOut: { readonly papers: number; readonly citations: number };
}

export async function readHeldGraph(store: GraphStore, version: number): Promise<HeldGraph> {
  const size = await store.size();
  const graph = await readGraph(store);
  const leftOut = { papers: size.papers - graph.paperCount, citations: size.citations - graph.citationCount };
  return { graph, known: await readKnownPapers(store, graph), version, leftOut };
}

async function readGraph(store: GraphStore): Promise<CitationGraph> {
  const collector = new TopologyCollector();
  for await (const batch of store.topology()) collector.addAll(batch);
  return (await inTurns(buildSteps(collector.finish()))).graph;
}

/** Compares the counts, which reveals changes that the store does not report: edits by hand, or a replaced database. */
export async function fitsStore({ graph, leftOut }: HeldGraph, store: GraphStore): Promise<boolean> {
  const { papers, citations } = await store.size();
  return papers === graph.paperCount + leftOut.papers && citations === graph.citationCount + leftOut.citations;
}
