/**
 * From the words of a topic to papers with weights: those called so, and those that cite them or are cited by them. Good
 * papers on a topic often do not have its name in their titles; their neighbours do.
 */
import type { CitationGraph } from '../arrays/citation-graph.ts';
import { normalized, type PaperWeight, type WeightSums, withSums } from '../arrays/weighted-papers.ts';
import { knownWords, type WordIndex } from '../facts/title-words.ts';
import { searchTitles } from './title-search.ts';

const hits = 1000;
const weakest = 0.02;
const most = 30;
/** Papers of a word that are asked whether what they cite has the word too, at most about so many. */
const sample = 1000;
/** Citations that count as read before any: what little is known of rare words must not decide. */
const assumed = 5;

/** The papers that stand for the words, weighing 1 in all, heaviest first; empty when no title has any of them. */
export function topicFromWords(graph: CitationGraph, titles: WordIndex, text: string): PaperWeight[] {
  const query = knownWords(titles, text).map((word) => [word, topicality(graph, titles, word)] as const);
  const found = withSums(graph, (scores) => {
    searchTitles(titles, query, scores);
    return scores.heaviest(graph, hits);
  });
  return withSums(graph, (scores) => {
    for (const [paper, score] of found) {
      const fit = (score / found[0]![1]) ** 2;
      if (fit >= weakest) share(graph, paper, fit, scores);
    }
    return normalized(scores.heaviest(graph, most));
  });
}

/**
 * What a word counts beside its rarity. Papers on "distillation" cite papers on distillation; those that speak of "challenges"
 * hardly cite more papers with challenges than others do, so that word says little of a topic, however rare it is.
 */
function topicality(graph: CitationGraph, { lengths, papersOf, rarities, titled }: WordIndex, word: number): number {
  const { referenceOffsets, referenceTargets } = graph;
  const having = papersOf.targets.subarray(papersOf.offsets[word]!, papersOf.offsets[word + 1]!);
  const usual = having.length / titled;
  const has = new Uint8Array(graph.paperCount);
  for (let at = 0; at < having.length; at++) has[having[at]!] = 1;
  let cited = 0;
  let same = 0;
  for (let at = 0; at < having.length; at += Math.ceil(having.length / sample)) {
    const end = referenceOffsets[having[at]! + 1]!;
    for (let e = referenceOffsets[having[at]!]!; e < end; e++) {
      if (lengths[referenceTargets[e]!]! > 0) cited++;
      same += has[referenceTargets[e]!]!;
    }
  }
  const alike = (same + assumed * usual) / (cited + assumed);
  return Math.sqrt(Math.log(1 + alike / usual) / rarities[word]!);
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
