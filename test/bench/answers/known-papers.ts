/** What the engine knows of papers and citations that are in no store. */
import { type KnownPapers, readKnownPapers } from '../../../graph/engine/memory/load-facts.ts';
import type { CitationGraph } from '../../../graph/lineage/arrays/citation-graph.ts';
import type { Citation } from '../../../graph/model/citation.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import type { GraphStore } from '../../../graph/store/graph-store.ts';

export function knownPapers(graph: CitationGraph, papers: StoredPaper[], citations: Citation[]): Promise<KnownPapers> {
  const store: Pick<GraphStore, 'allPapers' | 'influences'> = {
    async *allPapers() {
      yield papers;
    },
    async *influences() {
      yield citations;
    },
  };
  return readKnownPapers(store as GraphStore, graph);
}
