/** Papers like several others: those that complete the list, with what joins them to it. Neither older nor newer by rule. */
import type { CitationGraph } from '../arrays/citation-graph.ts';
import { normalized, type PaperWeight, withSums } from '../arrays/weighted-papers.ts';
import type { WordIndex } from '../facts/title-words.ts';
import { completeList } from './complete-list.ts';
import type { SimilarPaper } from './similar-papers.ts';

/** Best first; none of the given ones is among them. A score is a share of the best one's. */
export function similarToSeveral(
  graph: CitationGraph,
  titles: WordIndex,
  given: readonly PaperWeight[],
  limit: number,
): SimilarPaper[] {
  const known = new Set(given.map(([paper]) => paper));
  const found = completeList(graph, titles, normalized(given)).filter(([paper]) => !known.has(paper));
  const best = found.slice(0, limit);
  const sharedIn = (offsets: Uint32Array, targets: Uint32Array) =>
    withSums(graph, (ofGiven) => {
      for (const paper of known) ofGiven.addRow(offsets, targets, paper, 1);
      return best.map(([paper]) => {
        let shared = 0;
        for (let e = offsets[paper]!; e < offsets[paper + 1]!; e++)
          shared += Number(ofGiven.weights[targets[e]!] !== 0);
        return shared;
      });
    });
  const citers = sharedIn(graph.citationOffsets, graph.citationSources);
  const references = sharedIn(graph.referenceOffsets, graph.referenceTargets);
  return best.map(([paper, score], at) => ({
    paper,
    score: score / best[0]![1],
    coCitations: citers[at]!,
    sharedReferences: references[at]!,
  }));
}
