/**
 * Completes a list: which papers belong with some given ones, by who cites them, by what lies around them in the graph, and
 * by what they are called.
 *
 * Three rankings are fused by place: votes of the papers that cite several of the list, a short walk along citations both
 * ways, and the words of the titles. What the first pass finds joins the list for a second one. Of the first 20 papers found
 * from ten of a survey, .66 stand in that survey too; with co-citation and coupling .55.
 */

import { addCount } from '../../model/group-by.ts';
import { type CitationGraph, degreeOf } from '../arrays/citation-graph.ts';
import { type PaperWeight, type WeightSums, withSums } from '../arrays/weighted-papers.ts';
import { type WordIndex, wordsOfPaper } from '../facts/title-words.ts';
import { searchTitles } from './title-search.ts';

const voters = 800;
const listLength = 500;
const heaviestWords = 25;
/** What the ranking by titles counts beside one of the others: by itself it finds what has the right name and nobody reads. */
const shareOfTitles = 0.7;
const joining = 40;
const smallestParcel = 5e-6;

/** Papers with scores, best first, at most 500; the given ones stand among them. The weights of `given` add up to 1. */
export function completeList(
  graph: CitationGraph,
  titles: WordIndex,
  given: readonly PaperWeight[],
): readonly PaperWeight[] {
  const once = fusedRanking(graph, titles, given, joining);
  const joined = once.map(([paper]): PaperWeight => [paper, 1 / joining]);
  return fusedRanking(graph, titles, [...given, ...joined], listLength);
}

function fusedRanking(
  graph: CitationGraph,
  titles: WordIndex,
  list: readonly PaperWeight[],
  limit: number,
): readonly PaperWeight[] {
  const rankings = [
    { ranking: votes(graph, list), share: 1 },
    { ranking: walk(graph, list), share: 1 },
    { ranking: alikeTitles(graph, titles, list), share: shareOfTitles },
  ];
  return withSums(graph, (fused) => {
    for (const { ranking, share } of rankings) {
      ranking.forEach((paper, place) => {
        fused.add(paper, share * Math.log((listLength + 10) / (place + 10)));
      });
    }
    return fused.heaviest(graph, limit);
  });
}

/** A paper that cites much of the list votes for all that it cites, and is not punished for citing much, as surveys do. */
function votes(graph: CitationGraph, list: readonly PaperWeight[]): number[] {
  const { referenceOffsets, referenceTargets, citationOffsets, citationSources } = graph;
  const strongest = withSums(graph, (agreement) => {
    for (const [paper, weight] of list) {
      const citations = citationOffsets[paper + 1]! - citationOffsets[paper]!;
      agreement.addRow(citationOffsets, citationSources, paper, weight / Math.log(2 + citations));
    }
    const { papers, weights } = agreement;
    for (let i = 0; i < papers.length; i++) {
      const citing = papers[i]!;
      weights[citing] = weights[citing]! ** 2 / Math.sqrt(referenceOffsets[citing + 1]! - referenceOffsets[citing]!);
    }
    return agreement.heaviest(graph, voters);
  });
  return withSums(graph, (scores) => {
    for (const [citing, vote] of strongest) scores.addRow(referenceOffsets, referenceTargets, citing, vote);
    discountFame(scores, citationOffsets);
    for (const [citing, vote] of strongest) scores.add(citing, vote);
    return scores.ranking(graph, listLength);
  });
}

/** Divides each weight by the fourth root of the paper's citations. */
function discountFame({ papers, weights }: WeightSums, citationOffsets: Uint32Array): void {
  for (let i = 0; i < papers.length; i++) {
    weights[papers[i]!]! /= Math.sqrt(Math.sqrt(citationOffsets[papers[i]! + 1]! - citationOffsets[papers[i]!]!));
  }
}

/** Where a walk of one and two steps from the list ends, along references and citations alike. */
function walk(graph: CitationGraph, list: readonly PaperWeight[]): number[] {
  return withSums(graph, (near) => {
    for (const [paper, weight] of list) step(graph, paper, weight, near);
    return withSums(graph, (reached) => {
      const { papers, weights } = near;
      for (let i = 0; i < papers.length; i++) {
        step(graph, papers[i]!, weights[papers[i]!]! / 2, reached);
        reached.add(papers[i]!, weights[papers[i]!]!);
      }
      return reached.ranking(graph, listLength);
    });
  });
}

function step(graph: CitationGraph, paper: number, weight: number, reached: WeightSums): void {
  const { referenceOffsets, referenceTargets, citationOffsets, citationSources } = graph;
  const parcel = weight / degreeOf(graph, paper);
  if (parcel < smallestParcel) return;
  reached.addRow(referenceOffsets, referenceTargets, paper, parcel);
  reached.addRow(citationOffsets, citationSources, paper, parcel);
}

function alikeTitles(graph: CitationGraph, titles: WordIndex, list: readonly PaperWeight[]): number[] {
  const weights = new Map<number, number>();
  for (const [paper, weight] of list) {
    for (const word of wordsOfPaper(titles, paper)) addCount(weights, word, weight);
  }
  const most = [...weights].sort((a, b) => b[1] - a[1] || a[0] - b[0]).slice(0, heaviestWords);
  return withSums(graph, (scores) => {
    searchTitles(titles, most, scores);
    return scores.ranking(graph, listLength);
  });
}
