/** Chooses what a teacher would give on a topic: an overview, the founding works, the main developments and one recent paper. */

import { median } from '../../model/arrays.ts';
import { type CitationGraph, isStub, referencesOf, unknownYear } from '../arrays/citation-graph.ts';
import { hasRole, isWork, type PaperFacts, renown } from '../facts/paper-facts.ts';
import { hasTitle } from '../facts/title-words.ts';
import { asFoundations, type TopicWork, topicWorks } from '../topics/foundations.ts';
import type { Topic } from '../topics/topic.ts';
import { type StudyOptions, type StudyPaper, standIns, withoutRepeats } from './study-choice.ts';
import { isConsulted } from './study-order.ts';

export interface TopicOptions extends StudyOptions {
  /** How many systems were built on a paper; unknown: none. */
  readonly systemsOn?: (paper: number) => number;
  /** Papers that a reading list names; they are preferred. */
  readonly listed?: ReadonlySet<number>;
}

/** The size of a topic's plan. Where papers were labelled one by one, fewer of them cover the topic. */
export const papersOfTopic = { curated: 9, other: 12 } as const;
const minPapers = 7;
/** What is worth less than this share of the best work is left out, once there are `minPapers`. */
const minShare = 0.5;
/** Of the papers beside the overview and the recent one. */
const developmentShare = 0.25;
/** An overview or a development is on the topic itself. */
const minBelonging = 0.4;
/** A labelled paper belongs this much to a topic that is not its main one. */
const minEdgeBelonging = 0.3;
const minOverviewFit = 0.6;
const overviewShare = 0.3;
/** A listed paper counts as if it were cited twice as often. */
const listedBonus = 1;
/** Added to the logarithm of citations, because newer papers had less time to be cited. */
const perDecade = 0.2;
/** Among labelled papers, a thesis or a long report is worth this share of a paper. */
const consultedShare = 0.6;
const maxBestKnown = 4;
const recentYears = 3;
const maxStanding = 6;

/** Ranks the works of a topic for a reader, the best first. Tools and data sets are left out unless they are the topic. */
export function keyWorks(
  graph: CitationGraph,
  facts: PaperFacts,
  topic: Topic,
  { systemsOn = () => 0, listed }: Pick<TopicOptions, 'systemsOn' | 'listed'> = {},
): (TopicWork & StudyPaper)[] {
  const works = topicWorks(graph, facts, topic).filter(
    ({ paper, belonging }) => belonging > 0 && isForReading(facts, topic, paper),
  );
  const worthOf = ({ paper, standing, belonging }: TopicWork): number => {
    const bonus = Math.log2(1 + systemsOn(paper)) + (listed?.has(paper) ? listedBonus : 0);
    if (!topic.isCurated) return Math.log2(1 + standing * belonging ** 0.5 * (1 + bonus / 2));
    const fame =
      Math.log2(2 + renown(graph, facts, paper)) + perDecade * Math.max(0, (graph.years[paper]! - 1975) / 10);
    return (isConsulted(facts, paper) ? consultedShare : 1) * belonging * (fame + bonus);
  };
  return (topic.isCurated ? works : asFoundations(graph, works))
    .map((work) => ({ ...work, worth: worthOf(work) }))
    .sort((a, b) => b.worth - a.worth || a.paper - b.paper);
}

/** Returns the few works that stand for a topic: what builds on them builds on the topic. */
export function standingFor(graph: CitationGraph, facts: PaperFacts, topic: Topic): number[] {
  const ranked = keyWorks(graph, facts, topic).slice(0, papersOfTopic.other);
  const own = ranked.filter(({ belonging }) => belonging >= minBelonging);
  return (own.length > 0 ? own : ranked.slice(0, 1)).slice(0, maxStanding).map(({ paper }) => paper);
}

/**
 * Returns the works of a topic, each with how far it belongs and how much it is cited. Curated members count all their citations;
 * elsewhere only those from the topic count, or the manuals of the whole field would lead.
 */
export function topicCitations(
  graph: CitationGraph,
  facts: PaperFacts,
  topic: Topic,
  citationsOf: (paper: number) => number,
): Map<number, { readonly weight: number; readonly citations: number }> {
  if (topic.isCurated) {
    return new Map([...topic.members].map(([paper, weight]) => [paper, { weight, citations: citationsOf(paper) }]));
  }
  const works = keyWorks(graph, facts, topic).slice(0, 2 * topic.members.size + papersOfTopic.other);
  return new Map(works.map(({ paper, belonging, standing }) => [paper, { weight: belonging, citations: standing }]));
}

/** Ranks what the papers of a topic rest on. */
export function beforeTopic(graph: CitationGraph, facts: PaperFacts, topic: Topic, limit: number): StudyPaper[] {
  const ranked = asFoundations(graph, topicWorks(graph, facts, topic))
    .filter(({ paper, citedBy }) => citedBy > 0 && isForReading(facts, topic, paper))
    .map(({ paper, standing, citedBy }) => ({ paper, worth: standing, citedBy }));
  return withoutRepeats(facts, ranked, easierOf(graph, facts, ranked), new Set(), limit);
}

/** Chooses the papers of a topic's plan. */
export function ofTopic(graph: CitationGraph, facts: PaperFacts, topic: Topic, options: TopicOptions): StudyPaper[] {
  const { limit, known = new Set<number>(), isGenerous = false } = options;
  const all = keyWorks(graph, facts, topic, options);
  const open = all.filter(({ paper }) => !known.has(paper));
  const strong = open.filter(
    ({ worth, belonging }, at) =>
      isGenerous ||
      (at < minPapers && (!topic.isCurated || belonging >= minEdgeBelonging)) ||
      worth >= minShare * all[0]!.worth,
  );
  const overview = overviewOf(graph, facts, topic, all, limit);
  const recent = topic.isCurated || all.length <= limit ? undefined : recentPaper(graph, facts, topic, all, limit);
  const ends = [
    ...(overview === undefined ? [] : [{ ...overview, worth: all[0]!.worth, part: 'overview' as const }]),
    ...(recent === undefined || recent === overview ? [] : [{ ...recent, part: 'recent' as const }]),
  ].filter(({ paper }) => !known.has(paper));
  const founding = strong.slice(0, Math.ceil((1 - developmentShare) * (limit - ends.length)));
  const developments = topic.isCurated ? [] : developmentsAfter(graph, founding, open);
  const ranked = [
    ...ends,
    ...founding.slice(0, 1),
    ...(topic.isCurated
      ? commonGround(graph, topic, open.slice(Math.min(limit, strong.length) - 1))
      : bestKnown(graph, facts, topic, open)),
    ...founding,
    ...developments,
    ...strong,
  ];
  const take = (papers: readonly StudyPaper[], count: number) =>
    withoutRepeats(facts, papers, easierOf(graph, facts, papers), known, count);
  const chosen = take(ranked, limit);
  return topic.isCurated || chosen.length >= minPapers ? chosen : take([...ranked, ...open], minPapers);
}

export function isForReading(facts: PaperFacts, topic: Topic, paper: number): boolean {
  return isWork(facts, paper) && (topic.isOnTools || !hasRole(facts, paper, 'tool'));
}

function easierOf(graph: CitationGraph, facts: PaperFacts, ranked: readonly StudyPaper[]): Map<number, number> {
  return standIns(
    graph,
    facts,
    ranked.map(({ paper }) => paper),
  );
}

/**
 * Finds the review or textbook on the whole topic: its papers cite it much, or its title has little but the topic. Few cite a new
 * review, so it also counts how many of the key works it cites.
 */
function overviewOf<T extends TopicWork>(
  graph: CitationGraph,
  facts: PaperFacts,
  topic: Topic,
  ranked: readonly T[],
  limit: number,
): T | undefined {
  const key = new Set(ranked.slice(0, 2 * limit).map(({ paper }) => paper));
  const mostCited = Math.max(1, ...ranked.slice(0, limit).map(({ citedBy }) => citedBy));
  // A book under another title that only some of the papers cite is on something beside the topic.
  const isBeside = ({ paper, citedBy }: T): boolean =>
    !topic.isCurated &&
    hasTitle(facts.titles, paper) &&
    !topic.about.has(paper) &&
    citedBy < overviewShare * topic.members.size;
  const scored = ranked
    .filter(({ paper }) => facts.surveys.has(paper) || hasRole(facts, paper, 'book'))
    .filter((work) => work.belonging >= minBelonging && !isBeside(work))
    .map((work) => {
      const covered = referencesOf(graph, work.paper).filter((cited) => key.has(cited)).length / key.size;
      const cited = work.citedBy / mostCited;
      // Labels say what a paper is about, whatever its title has.
      if (topic.isCurated) return { work, fit: 2 * work.belonging ** 2 * (covered + cited), covered: 0 };
      // A cited web page looks like a book.
      return { work, fit: cited + focusOf(topic, work.paper) / (isStub(graph, work.paper) ? 2 : 1), covered };
    })
    .filter(({ fit }) => fit >= minOverviewFit);
  return scored.sort((a, b) => b.fit + b.covered - (a.fit + a.covered))[0]?.work;
}

/** 1 for a title that names the topic alone, less the more it narrows it; 0 for one that lacks it. */
function focusOf({ titled }: Topic, paper: number): number {
  return 1 / (1 + (titled.get(paper) ?? Number.POSITIVE_INFINITY));
}

/** Finds the work at the topic's edge that most of its papers cite: why agreement is impossible, for consensus. */
function commonGround<T extends TopicWork>(graph: CitationGraph, topic: Topic, candidates: readonly T[]): T[] {
  const core = [...topic.members].flatMap(([paper, weight]) => (weight === 1 ? paper : []));
  const [most] = candidates
    .filter(({ belonging }) => belonging >= minEdgeBelonging && belonging < 1)
    .map((work) => ({ work, count: core.filter((paper) => referencesOf(graph, paper).includes(work.paper)).length }))
    .sort((a, b) => b.count - a.count);
  return most !== undefined && most.count >= core.length / 2 ? [most.work] : [];
}

/**
 * Finds the members that the world cites most. A graph that grew from a few papers lacks most of their citers. They must be nearly as
 * well known as the key works, and there are none if those have no worldwide counts to compare with, as in a database export.
 */
function bestKnown<T extends TopicWork>(
  graph: CitationGraph,
  facts: PaperFacts,
  topic: Topic,
  ranked: readonly T[],
): T[] {
  const key = ranked.slice(0, papersOfTopic.other);
  if (2 * key.filter(({ paper }) => isStub(graph, paper) && facts.worldwide[paper] === 0).length > key.length)
    return [];
  const usual = median(key.map(({ paper }) => renown(graph, facts, paper))) ?? 0;
  const about = ({ paper }: T): number => topic.about.get(paper) ?? 0;
  const scoreOf = (work: T): number => about(work) * renown(graph, facts, work.paper);
  // A long title may have the words by chance: "a data-flow architecture for visualization".
  const isOnTopic = (work: T): boolean =>
    about(work) >= 0.5 && (work.citedBy > 0 || focusOf(topic, work.paper) >= 1 / 3);
  return ranked
    .filter(
      (work) => isOnTopic(work) && facts.worldwide[work.paper]! > 0 && 3 * renown(graph, facts, work.paper) >= usual,
    )
    .sort((a, b) => scoreOf(b) - scoreOf(a))
    .slice(0, maxBestKnown);
}

/** Ranks the works on the topic that came after most of its founding works. */
function developmentsAfter<T extends TopicWork>(
  { years }: CitationGraph,
  founding: readonly T[],
  ranked: readonly T[],
): T[] {
  const since = median(founding.map(({ paper }) => years[paper]!)) ?? 0;
  return ranked
    .filter(({ paper, belonging, citedBy }) => years[paper]! > since && belonging >= minBelonging && citedBy > 1)
    .slice(0, 50)
    .sort((a, b) => b.citedBy * Math.sqrt(b.belonging) - a.citedBy * Math.sqrt(a.belonging));
}

/**
 * Finds a paper of the topic's last years that has it in its title, continues from several key works, and is no mere application:
 * the topic's papers cite it, or its title has nothing else. None if a key work is as new.
 */
function recentPaper<T extends TopicWork>(
  graph: CitationGraph,
  facts: PaperFacts,
  topic: Topic,
  ranked: readonly T[],
  limit: number,
): T | undefined {
  const yearOf = ({ paper }: T): number => graph.years[paper]!;
  const own = ranked.filter(({ paper }) => !isStub(graph, paper) && topic.titled.has(paper));
  const since = Math.max(unknownYear, ...own.map(yearOf)) - recentYears;
  const key = ranked.slice(0, limit);
  if (key.slice(0, -1).some((work) => yearOf(work) > since)) return undefined;
  const scored = own
    .filter((work) => yearOf(work) > since && (work.citedBy > 1 || focusOf(topic, work.paper) === 1))
    .map((work) => {
      const continued = key.filter(({ paper }) => referencesOf(graph, work.paper).includes(paper)).length;
      const fit = continued * focusOf(topic, work.paper) * (facts.surveys.has(work.paper) ? 2 : 1);
      return { work, fit, score: fit * Math.log2(2 + renown(graph, facts, work.paper)) };
    });
  return scored.filter(({ fit }) => fit >= 1).sort((a, b) => b.score - a.score)[0]?.work;
}
