/** Papers like several others: those that complete the list, with what joins them to it. Neither older nor newer by rule. */
import type { CitationGraph } from './citation-graph.ts';
import { completeList } from './complete-list.ts';
import type { SimilarPaper } from './similar-papers.ts';
import type { WordIndex } from './title-words.ts';
import { normalized, type PaperWeight, withSums } from './weighted-papers.ts';

/** Best first; none of the given ones is among them. A score is a share of the best one's. */
export function similarToSeveral(
  graph: CitationGraph,
  titles: WordIndex,
  given: readonly PaperWeight[],
  limit: number,
): SimilarPaper[] {
  const known = new Set(given.map(([paper]) => paper));
  const found = completeList(graph, titles, normalized(given)).filter(([paper]) => !known.has(paper));
  const { referenceOffsets, referenceTargets, citationOffsets, citationSources } = graph;
  const referencesOf = (paper: number) =>
    referenceTargets.subarray(referenceOffsets[paper]!, referenceOffsets[paper + 1]!);
  const citersOf = (paper: number) => citationSources.subarray(citationOffsets[paper]!, citationOffsets[paper + 1]!);
  const best = found.slice(0, limit);
  const sharedIn = (rowOf: (paper: number) => Uint32Array) =>
    withSums(graph, (ofGiven) => {
      for (const paper of known) {
        const row = rowOf(paper);
        for (let i = 0; i < row.length; i++) ofGiven.add(row[i]!, 1);
      }
      return best.map(([paper]) => rowOf(paper).reduce((sum, other) => sum + Math.sign(ofGiven.weights[other]!), 0));
    });
  const [citers, references] = [sharedIn(citersOf), sharedIn(referencesOf)];
  return best.map(([paper, score], at) => ({
    paper,
    score: score / best[0]![1],
    coCitations: citers[at]!,
    sharedReferences: references[at]!,
  }));
}
