/**
 * Ranks the works of a topic by how much more often than chance its papers cite them, toward older ones. A work needs no record:
 * the classics of a field are mostly books, or older than its records.
 */

import { median } from '../../model/arrays.ts';
import { clamp } from '../../model/clamp.ts';
import { type CitationGraph, referenceCount, referencesOf, timesCited, unknownYear } from '../arrays/citation-graph.ts';
import { type PaperWeight, withSums } from '../arrays/weighted-papers.ts';
import { isWork, type PaperFacts, renown } from '../facts/paper-facts.ts';
import { hasTitle } from '../facts/title-words.ts';
import type { Topic } from './topic.ts';

export interface TopicWork {
  readonly paper: number;
  /** Members that cite it. */
  readonly citedBy: number;
  /** From 0 to 1: how far it is on this topic, by its own words or by who cites it. */
  readonly belonging: number;
  /** Its citations from members beyond chance, by their weights; above 0 for every member. */
  readonly standing: number;
}

/** What a member's own words add: enough to rank members that nobody cites. */
const ownWeight = 0.1;
/** Works beyond these are cited too seldom to matter. */
const maxCited = 500;
/** The works whose share of citations from the topic says what share is high. */
const leading = 10;
/**
 * A title without the topic's words speaks against a work. With this many citations from the topic, or this share of what the
 * leading work has, it belongs half as much as they alone say.
 */
const fewCitations = { most: 4, share: 0.4 } as const;

/** A work that is so many years older than the topic's usual one counts twice as a foundation; more years than `maxAge` do not count. */
const doublingYears = 30;
const maxAge = 20;
/** The logarithm of the mentions of a usual reference. */
const usualEmphasis = 1.5;

const ranked = new WeakMap<Topic, readonly TopicWork[]>();

/** Returns the members and the works that they cite most, the highest standing first. */
export function topicWorks(graph: CitationGraph, facts: PaperFacts, topic: Topic): readonly TopicWork[] {
  if (!ranked.has(topic)) ranked.set(topic, rankWorks(graph, facts, topic));
  return ranked.get(topic)!;
}

function rankWorks(graph: CitationGraph, facts: PaperFacts, topic: Topic): TopicWork[] {
  const background = backgroundOf(graph, topic);
  const excess = new Map(citedBeyondChance(graph, facts, topic, background));
  const papers = [...new Set([...excess.keys(), ...topic.members.keys()])];
  const counts = withSums(graph, (sums) => {
    for (const member of topic.members.keys()) sums.addRow(graph.referenceOffsets, graph.referenceTargets, member, 1);
    return papers.map((paper) => sums.weights[paper]!);
  });
  // Without a background, only the world's citations tell a general method from the topic's own work.
  const elsewhere = (paper: number): number =>
    (1 - background) * Math.max(0, facts.worldwide[paper]! - timesCited(graph, paper));
  const shares = papers.map((paper, at) => counts[at]! / (timesCited(graph, paper) + elsewhere(paper) + 2));
  const highShare = Math.max(Number.MIN_VALUE, ...shares.slice(0, leading));
  const few = Math.min(fewCitations.most, fewCitations.share * Math.max(1, ...counts.slice(0, leading)));
  return papers
    .map((paper, at) => {
      const about = topic.about.get(paper) ?? 0;
      const own = ownWeight * about * Math.log2(2 + renown(graph, facts, paper));
      const evidence = hasTitle(facts.titles, paper) ? 1 / (1 + (few / counts[at]!) ** 2) : 1;
      const belonging = topic.isCurated ? about : Math.max(about, evidence * Math.min(1, shares[at]! / highShare));
      return { paper, citedBy: counts[at]!, belonging, standing: (excess.get(paper) ?? 0) + own };
    })
    .sort((a, b) => b.standing - a.standing || a.paper - b.paper);
}

/**
 * From 0 to 1: how far the collection has other papers for the topic to stand out from. It has none if the topic is all of it,
 * alone or with what it cites, as when it was fetched.
 */
function backgroundOf(graph: CitationGraph, { members, breadth }: Topic): number {
  const reached = withSums(graph, (sums) => {
    for (const member of members.keys()) {
      sums.add(member, 1);
      sums.addRow(graph.referenceOffsets, graph.referenceTargets, member, 1);
    }
    return sums.papers.filter((paper) => referenceCount(graph, paper) > 0).length;
  });
  return Math.min(1, 2 * (1 - Math.max(breadth, reached / countCiting(graph))));
}

function citedBeyondChance(
  graph: CitationGraph,
  facts: PaperFacts,
  { members }: Topic,
  background: number,
): PaperWeight[] {
  return withSums(graph, (votes) => {
    let voters = 0;
    for (const [member, weight] of members) {
      if (referenceCount(graph, member) > 0) voters += weight;
      for (const cited of referencesOf(graph, member)) votes.add(cited, weight * emphasis(facts, member, cited));
    }
    const chance = (background * voters) / countCiting(graph);
    const { weights } = votes;
    for (const paper of votes.papers) {
      weights[paper] = isWork(facts, paper) ? Math.max(0, weights[paper]! - chance * timesCited(graph, paper)) : 0;
    }
    return votes.heaviest(graph, maxCited);
  });
}

/** Ranks them as foundations: of two works that are cited as often, the older one comes first. */
export function asFoundations({ years }: CitationGraph, works: readonly TopicWork[]): TopicWork[] {
  const known = works.slice(0, 50).flatMap(({ paper }) => (years[paper] === unknownYear ? [] : years[paper]!));
  const usual = median(known) ?? 0;
  const age = (paper: number): number =>
    years[paper] === unknownYear ? 0 : clamp(usual - years[paper]!, -maxAge, maxAge);
  return works
    .map((work) => ({ ...work, standing: work.standing * 2 ** (age(work.paper) / doublingYears) }))
    .sort((a, b) => b.standing - a.standing || a.paper - b.paper);
}

/** Counts a citation by its mentions in the text, where they are known. */
function emphasis({ strength }: PaperFacts, citing: number, cited: number): number {
  const mentions = strength.weight(citing, cited);
  return mentions === undefined ? 1 : Math.log2(1.1 + mentions) / usualEmphasis;
}

const citingCounts = new WeakMap<CitationGraph, number>();

/** Counts the papers that have references, at least 1. */
function countCiting(graph: CitationGraph): number {
  if (!citingCounts.has(graph)) {
    let count = 0;
    for (let paper = 0; paper < graph.paperCount; paper++) if (referenceCount(graph, paper) > 0) count++;
    citingCounts.set(graph, Math.max(1, count));
  }
  return citingCounts.get(graph)!;
}
