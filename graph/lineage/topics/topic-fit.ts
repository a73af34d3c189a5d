/**
 * Decides whether some words are a topic of this graph. Matching single words is not enough: a field that has "number" and "theory"
 * knows nothing of number theory.
 */
import { type CitationGraph, isStub } from '../arrays/citation-graph.ts';
import type { Postings } from './find-terms.ts';
import { countRecords, type WordMatch } from './match-words.ts';

export interface TopicFit {
  /** Papers that have the words as a phrase. A mention in an abstract or in the title of a stub counts half. */
  readonly mentions: number;
  /**
   * `phrase`: enough papers have the phrase. `description`: several have most of its three or more words, as for "recovering
   * movement after a stroke". `near`: some have a part, so other topics may be meant.
   */
  readonly fit: 'phrase' | 'description' | 'near' | 'none';
}

/** Mentions that make one word, two words and a longer phrase a topic: the longer, the less likely by chance. */
const minMentions = [3, 2, 1] as const;
/** Shares of the words that the best paper and the third best must have. */
const minCoverage = { best: 0.7, third: 0.6, near: 0.45 } as const;

export function topicFit(graph: CitationGraph, match: WordMatch): TopicFit {
  const { words, pairs, phrase } = match.found;
  const mentions = countMentions(graph, phrase);
  if (words.length === 0) return { mentions, fit: 'none' };
  // Cited titles and a single abstract may be from another field.
  const isOwn = countRecords(graph, phrase.papers) > 1 || mentions >= minMentions[0] || hasInTitle(graph, phrase);
  if (isOwn && mentions >= minMentions[Math.min(words.length, minMentions.length) - 1]!)
    return { mentions, fit: 'phrase' };
  const [best = 0, second = 0, third = 0] = [...match.coverage]
    .flatMap(([paper, share]) => (isStub(graph, paper) ? [] : share))
    .sort((a, b) => b - a);
  const together = pairs.map(({ papers }) => countRecords(graph, papers));
  const isDescription =
    new Set(match.words).size >= 3 &&
    words.every(({ papers }) => papers.length > 0) &&
    (second > 0.999 ||
      (together.length > 2 && together.every((count) => count > 0)) ||
      (best >= minCoverage.best && third >= minCoverage.third && together.some((count) => count > 1)));
  const isNear = best >= minCoverage.near || together.some((count) => count >= minMentions[0]);
  return { mentions, fit: isDescription ? 'description' : isNear ? 'near' : 'none' };
}

function countMentions(graph: CitationGraph, { papers, inHead }: Postings): number {
  return papers.reduce((sum, paper, at) => sum + (inHead[at]! > 0 && !isStub(graph, paper) ? 1 : 0.5), 0);
}

function hasInTitle(graph: CitationGraph, { papers, inHead }: Postings): boolean {
  return papers.some((paper, at) => inHead[at]! > 0 && !isStub(graph, paper));
}
