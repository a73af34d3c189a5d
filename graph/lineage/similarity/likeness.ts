/** How much two papers are about the same thing: who cites both, what both cite, their topics and titles. */

import type { CitationGraph } from '../arrays/citation-graph.ts';
import { namesOfPaper } from '../facts/name-index.ts';
import { type PaperFacts, sharedAuthors } from '../facts/paper-facts.ts';
import type { TitleWords } from '../facts/title-words.ts';
import { similarity } from './similar-papers.ts';

/** From 0 to about 2. */
export function likeness(graph: CitationGraph, facts: PaperFacts, a: number, b: number): number {
  const [topicsOfA, topicsOfB] = [a, b].map((paper) => namesOfPaper(facts.topics, paper)) as [string[], string[]];
  const shared = topicsOfA.filter((topic) => topicsOfB.includes(topic)).length;
  const topics = shared === 0 ? 0 : shared / Math.sqrt(topicsOfA.length * topicsOfB.length);
  return 2 * similarity(graph, a, b) + 0.5 * topics + 0.3 * titleLikeness(facts.titles, a, b);
}

/** Cosine of the words of two titles, rare ones counting more. */
export function titleLikeness(titles: TitleWords, a: number, b: number): number {
  const { offsets, targets } = titles.ofPaper;
  const [wordsOfA, wordsOfB] = [a, b].map((paper) => targets.subarray(offsets[paper]!, offsets[paper + 1]!)) as [
    Uint32Array,
    Uint32Array,
  ];
  const weight = (words: Uint32Array) => words.reduce((sum, word) => sum + titles.rarities[word]! ** 2, 0);
  const shared = weight(wordsOfA.filter((word) => wordsOfB.includes(word)));
  return shared === 0 ? 0 : shared / Math.sqrt(weight(wordsOfA) * weight(wordsOfB));
}

/** The same people telling the same again: a journal version, an overview, the short paper before the long one. */
export function isRetelling(
  { authors, titles }: Pick<PaperFacts, 'authors' | 'titles'>,
  a: number,
  b: number,
): boolean {
  return sharedAuthors(authors, a, b) >= 0.5 && titleLikeness(titles, a, b) >= 0.7;
}
