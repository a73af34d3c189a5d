/**
 * Chooses the papers from which a topic's reading list is completed (`similarity/complete-list.ts`): those that speak of it, and their
 * close neighbours. Good papers on a topic often lack its name in their titles.
 */
import type { CitationGraph } from '../arrays/citation-graph.ts';
import { normalized, type PaperWeight, type WeightSums, withSums } from '../arrays/weighted-papers.ts';
import type { Topic } from './topic.ts';

const minFit = 0.02;
const maxSeeds = 30;

/** The heaviest first; they weigh 1 in all. */
export function topicSeeds(
  graph: CitationGraph,
  { about, related = about }: Pick<Topic, 'about' | 'related'>,
): PaperWeight[] {
  return withSums(graph, (scores) => {
    for (const [paper, weight] of related) if (weight ** 2 >= minFit) share(graph, paper, weight ** 2, scores);
    return normalized(scores.heaviest(graph, maxSeeds));
  });
}

/** A paper that fits says something of those that it cites and that cite it, the more the fewer such papers they have. */
function share(graph: CitationGraph, paper: number, fit: number, scores: WeightSums): void {
  const { referenceOffsets, referenceTargets, citationOffsets, citationSources } = graph;
  scores.add(paper, fit);
  for (let e = referenceOffsets[paper]!; e < referenceOffsets[paper + 1]!; e++) {
    const cited = referenceTargets[e]!;
    scores.add(cited, fit / (citationOffsets[cited + 1]! - citationOffsets[cited]! + 3));
  }
  for (let e = citationOffsets[paper]!; e < citationOffsets[paper + 1]!; e++) {
    const citing = citationSources[e]!;
    scores.add(citing, fit / (referenceOffsets[citing + 1]! - referenceOffsets[citing]! + 5));
  }
}
