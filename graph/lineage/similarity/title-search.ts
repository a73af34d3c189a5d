/**
 * Finds papers by weighted words of their titles.
 *
 * Source: BM25 (Robertson, Zaragoza, "The Probabilistic Relevance Framework", 2009), with k1 = .6 and b = .5: titles are
 * short, and a word that stands twice says no more.
 */

import type { WeightSums } from '../arrays/weighted-papers.ts';
import type { WordIndex } from '../facts/title-words.ts';

const k1 = 0.6;
const b = 0.5;

/** Adds the score of every paper that has one of the words to `sums`. `query`: word numbers with weights */
export function searchTitles(
  titles: WordIndex,
  query: Iterable<readonly [word: number, weight: number]>,
  sums: WeightSums,
): void {
  const {
    lengths,
    rarities,
    titled,
    papersOf: { offsets, targets },
  } = titles;
  const meanLength = titled === 0 ? 1 : targets.length / titled;
  const byLength = new Float64Array(256);
  for (const [word, weight] of query) {
    const most = weight * rarities[word]! * (k1 + 1);
    for (let length = 0; length < 256; length++)
      byLength[length] = most / (1 + k1 * (1 - b + (b * length) / meanLength));
    addScores(targets.subarray(offsets[word]!, offsets[word + 1]!), lengths, byLength, sums);
  }
}

function addScores(papers: Uint32Array, lengths: Uint8Array, byLength: Float64Array, sums: WeightSums): void {
  for (let i = 0; i < papers.length; i++) sums.add(papers[i]!, byLength[lengths[papers[i]!]!]!);
}
