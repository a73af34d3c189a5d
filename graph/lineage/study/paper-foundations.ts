/** Finds the foundations among a paper's references: its topic is the papers that cite much the same. */
import { type CitationGraph, citersOf, referenceCount, referencesOf, timesCited } from '../arrays/citation-graph.ts';
import { withSums } from '../arrays/weighted-papers.ts';
import type { PaperFacts } from '../facts/paper-facts.ts';
import { asFoundations, topicWorks } from '../topics/foundations.ts';
import { topicOfPapers } from '../topics/topic.ts';
import { beforePaper, type StudyOptions, type StudyPaper } from './study-choice.ts';
import { isForReading } from './topic-choice.ts';

const neighbours = 50;
/** A foundation is cited by at least so many of the neighbours. */
const minCitedBy = 8;
const maxFoundations = 5;
/** A reference with more citations says nothing of who is near, and takes long to follow. */
const maxCitations = 5000;

/**
 * Chooses the nearest sources of a paper, and adds the foundations among its references beyond the limit. Where labels say what the
 * paper comes from, they decide alone.
 */
export function withFoundations(
  graph: CitationGraph,
  facts: PaperFacts,
  goal: number,
  options: StudyOptions,
): StudyPaper[] {
  const sources = beforePaper(graph, facts, goal, options);
  if (facts.strength.kindsOf(goal).length > 0) return sources;
  const topic = { ...topicOfPapers(nearPapers(graph, goal)), isOnTools: false };
  const cited = new Set(referencesOf(graph, goal).filter((paper) => paper < goal));
  // They rank with the nearest sources.
  const worth = sources[1]?.worth ?? 1;
  const foundations = asFoundations(graph, topicWorks(graph, facts, topic))
    .filter(({ paper, citedBy }) => cited.has(paper) && citedBy >= minCitedBy && isForReading(facts, topic, paper))
    .slice(0, maxFoundations)
    .filter(
      ({ paper }) =>
        !options.known?.has(paper) && sources.every((each) => each.paper !== paper && each.insteadOf !== paper),
    )
    .map(({ paper }) => ({ paper, worth }));
  return [...sources.slice(0, 2), ...foundations, ...sources.slice(2)];
}

/** Ranks papers by the references that they share with the goal, rare ones counting more. */
function nearPapers(graph: CitationGraph, goal: number): number[] {
  return withSums(graph, (shared) => {
    for (const cited of referencesOf(graph, goal)) {
      if (timesCited(graph, cited) > maxCitations) continue;
      const weight = 1 / Math.log2(2 + timesCited(graph, cited));
      for (const citing of citersOf(graph, cited)) if (citing !== goal) shared.add(citing, weight);
    }
    for (const paper of shared.papers) shared.weights[paper]! /= Math.sqrt(10 + referenceCount(graph, paper));
    return shared.ranking(graph, neighbours);
  });
}
