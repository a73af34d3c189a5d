/**
 * Which subjects some papers fall into: few, as people who write about a field divide it.
 *
 * Two papers are alike when the same papers cite them, when they cite the same, and when they and their neighbours have the same
 * words and topics. Communities of that likeness agree with the sections of surveys better than communities of citations, and
 * there are as few of them as sections.
 */

import { type CitationGraph, citersOf, referenceCount, referencesOf, timesCited } from '../arrays/citation-graph.ts';
import { namesOfPaper } from '../facts/name-index.ts';
import type { PaperFacts } from '../facts/paper-facts.ts';
import { type Clustering, leidenOnNetwork } from './leiden.ts';
import { networkOf } from './leiden-network.ts';
import { alikePairs, type Likenesses, PaperVectors } from './paper-vectors.ts';

type ClusterFacts = Pick<PaperFacts, 'titles' | 'topics'> & Partial<Pick<PaperFacts, 'notes'>>;

export interface SubjectOptions {
  /** Higher gives more, smaller subjects; 1 as many as people make. */
  readonly resolution?: number;
  readonly seed?: number;
}

/** What each kind of likeness counts; chosen on surveys, where more weight on words agrees better with the authors' sections. */
const shares = { citers: 0.7, references: 0.7, words: 0.6, wordsAround: 1, topics: 0.5 } as const;
/** Citing papers whose words count for a paper: the earliest. */
const mostAround = 200;
const usualResolution = 1.2;
/** Subjects smaller than this, or than this part of all, join the nearest. */
const smallest = 4;
const smallestPart = 0.03;
/** Below this many papers in all, a subject needs only two. */
const fewPapers = 20;

/** The subject of each of `papers`, by its place; numbered by size, largest first. */
export function subjectsAmong(
  graph: CitationGraph,
  facts: ClusterFacts,
  papers: readonly number[],
  options: SubjectOptions = {},
): Clustering {
  return divide(likenessesAmong(graph, facts, papers), options);
}

/** How much the papers are alike: made once for several divisions. */
export function likenessesAmong(graph: CitationGraph, facts: ClusterFacts, papers: readonly number[]): Likenesses {
  return alikePairs(vectorsOf(graph, facts, papers));
}

export function divide(pairs: Likenesses, { resolution = 1, seed = 1 }: SubjectOptions = {}): Clustering {
  const count = pairs.offsets.length - 1;
  const network = networkOf({ ...pairs, linkWeights: pairs.weights });
  const found = leidenOnNetwork(network, { resolution: usualResolution * resolution, seed });
  const clusterOf = bySize(
    withoutSmall(pairs, found.clusterOf, Math.max(count < fewPapers ? 2 : smallest, smallestPart * count)),
  );
  const clusterCount = clusterOf.reduce((most, cluster) => Math.max(most, cluster + 1), 0);
  const sizes = new Uint32Array(clusterCount);
  for (const cluster of clusterOf) sizes[cluster]!++;
  return { clusterOf, clusterCount, sizes, quality: found.quality, seed };
}

/** Describes papers by who cites them and by what they cite. */
export function citationVectors(graph: CitationGraph, papers: readonly number[]): PaperVectors {
  const vectors = new PaperVectors(papers.length);
  // A paper counts among its own citers and references: so one that cites another is like it.
  vectors.add(shares.citers, {
    features: graph.paperCount,
    of: (at, tell) => {
      for (const citing of citersOf(graph, papers[at]!)) tell(citing, 1);
      tell(papers[at]!, 1);
    },
    discount: (citing) => 1 / Math.sqrt(1 + referenceCount(graph, citing) / 20),
  });
  vectors.add(shares.references, {
    features: graph.paperCount,
    of: (at, tell) => {
      for (const cited of referencesOf(graph, papers[at]!)) tell(cited, 1);
      tell(papers[at]!, 1);
    },
    discount: (cited) => 1 / Math.sqrt(1 + timesCited(graph, cited) / 50),
  });
  return vectors;
}

function vectorsOf(
  graph: CitationGraph,
  { titles, topics, notes }: ClusterFacts,
  papers: readonly number[],
): PaperVectors {
  const vectors = citationVectors(graph, papers);
  const words = titles.rarities.length;
  const tellWords = (paper: number, weight: number, tell: (word: number, weight: number) => void) => {
    const { offsets, targets } = titles.ofPaper;
    for (let e = offsets[paper]!; e < offsets[paper + 1]!; e++) tell(targets[e]!, weight);
  };
  vectors.add(shares.words, { features: words, of: (at, tell) => tellWords(papers[at]!, 1, tell) });
  vectors.add(shares.wordsAround, {
    features: words,
    of: (at, tell) => {
      tellWords(papers[at]!, 2, tell);
      for (const other of referencesOf(graph, papers[at]!)) tellWords(other, 0.2, tell);
      for (const other of citersOf(graph, papers[at]!).subarray(0, mostAround)) tellWords(other, 0.2, tell);
    },
  });
  // A classifier's topics split a field into its main topic and everything else: use them only where citations say little.
  const usesTopics = (paper: number): boolean =>
    notes?.get(paper)?.level !== undefined ||
    papers.length < fewPapers ||
    referencesOf(graph, paper).length + citersOf(graph, paper).length === 0;
  const carried = papers.map((paper) => (usesTopics(paper) ? namesOfPaper(topics, paper) : []));
  const numberOf = new Map([...new Set(carried.flat())].map((topic, number) => [topic, number]));
  vectors.add(shares.topics, {
    features: numberOf.size,
    of: (at, tell) => {
      for (const topic of carried[at]!) tell(numberOf.get(topic)!, 1);
    },
  });
  return vectors;
}

/** Moves the papers of small clusters to the cluster that each is most like on the average. */
function withoutSmall(
  { offsets, neighbours, weights }: Likenesses,
  clusterOf: Uint32Array,
  fewest: number,
): Uint32Array {
  const sizes = new Map<number, number>();
  for (const cluster of clusterOf) sizes.set(cluster, (sizes.get(cluster) ?? 0) + 1);
  const isLarge = (cluster: number) => sizes.get(cluster)! >= fewest;
  if (![...sizes.keys()].some(isLarge)) return clusterOf;
  const largest = [...sizes].reduce((a, b) => (b[1] > a[1] ? b : a))[0];
  return clusterOf.map((cluster, v) => {
    if (isLarge(cluster)) return cluster;
    const toward = new Map<number, number>();
    for (let e = offsets[v]!; e < offsets[v + 1]!; e++) {
      const other = clusterOf[neighbours[e]!]!;
      if (isLarge(other)) toward.set(other, (toward.get(other) ?? 0) + weights[e]! / sizes.get(other)!);
    }
    return [...toward].reduce((a, b) => (b[1] > a[1] ? b : a), [largest, 0] as [number, number])[0];
  });
}

function bySize(clusterOf: Uint32Array): Uint32Array {
  const sizes = new Map<number, number>();
  for (const cluster of clusterOf) sizes.set(cluster, (sizes.get(cluster) ?? 0) + 1);
  const order = [...sizes].sort((a, b) => b[1] - a[1] || a[0] - b[0]).map(([cluster]) => cluster);
  const numberOf = new Map(order.map((cluster, number) => [cluster, number]));
  return clusterOf.map((cluster) => numberOf.get(cluster)!);
}
