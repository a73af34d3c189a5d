/** Names groups of papers so that each name tells its group from the others: clusters, themes of a tree, stages of a plan. */
import { paperFlags } from '../../../lineage/arrays/citation-graph.ts';
import { groupPhrases } from '../../../lineage/clusters/group-phrases.ts';
import { type Member, phraseFits } from '../../../lineage/clusters/phrase-fits.ts';
import { namesOfPaper, papersOfName, writtenName } from '../../../lineage/facts/name-index.ts';
import { areCurated, type PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import { countRecords, recordCount } from '../../../lineage/topics/match-words.ts';
import { distinctWords, stem } from '../../../model/words.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import type { LoadedGraph } from '../../memory/loaded-graph.ts';
import { evenSample, groupTexts, withProperNames } from './group-texts.ts';

type TopicFacts = Pick<PaperFacts, 'topics' | 'notes'>;

const maxTerms = 3;
const minCovered = 0.6;
/** A classifier's topic names a group only if this share of its papers is in that group. */
const minOwned = 0.75;
/** A topic of this share of the graph describes the whole field. */
const fieldWide = 0.25;
/** Of a ranked group, the best so many papers propose names; the paper at `halfAt` counts half as much as the first. */
const ranked = { read: 30, halfAt: 10 } as const;

export interface GroupName {
  /** None if neither its papers nor those that cite them have a title. */
  readonly terms: readonly string[];
  /** How well the terms fit its papers, from 0 to 1. Of a large group, a sample was measured. */
  readonly fits: ReadonlyMap<number, number>;
  /** The mean fit. */
  readonly coverage: number;
}

export interface NamingOptions {
  /** How many terms may make one name. */
  readonly maxJoined?: number;
  /** The groups list their best papers first, and a name must fit those above all. */
  readonly isRanked?: boolean;
}

/** Names each group; no two names start with the same term. Topics are used where they fit, else phrases of titles and keywords. */
export async function groupNames(
  store: GraphStore,
  { graph }: LoadedGraph,
  facts: PaperFacts,
  groups: readonly (readonly number[])[],
  { maxJoined = maxTerms, isRanked = false }: NamingOptions = {},
): Promise<GroupName[]> {
  const texts = await groupTexts(store, graph, isRanked ? groups.map((group) => group.slice(0, ranked.read)) : groups);
  const measured = groups.map((group): Member[] =>
    isRanked
      ? group.map((paper, at) => [paper, 1 / (1 + at / ranked.halfAt)])
      : evenSample(group).map((paper) => [paper, 1]),
  );
  const phrases = groupPhrases(texts, {
    limit: maxJoined,
    outside: Math.max(0, 1 - countRecords(graph, groups.flat()) / recordCount(graph, facts.texts)),
    measure: (candidates) => phraseFits(graph, facts.texts, measured, candidates),
  });
  // Works known only from citations have no topics, and do not count against one.
  const recorded = groups.map((group) => group.filter((paper) => !(graph.flags[paper]! & paperFlags.stub)));
  const all = recorded.flat();
  const everywhere = topicCounts(facts, all);
  const taken = new Set<string>();
  const isFree = (term: string): boolean => !taken.has(term.toLowerCase());
  return recorded.map((members, at) => {
    const terms = phrases[at]!.phrases.map((phrase) => withProperNames(phrase, texts[at]!));
    const topics = areCurated(facts, members)
      ? coveringTopics(facts, members, (topic) => everywhere.get(topic)! / all.length)
      : ownTopic(facts, members, everywhere, terms);
    const choices = [topics.length <= maxJoined ? topics : [], terms];
    const name = choices.map((each) => each.filter(isFree)).find(({ length }) => length > 0) ?? [];
    if (name[0] !== undefined) taken.add(name[0].toLowerCase());
    const hasTopic = (paper: number): boolean =>
      namesOfPaper(facts.topics, paper).some((topic) => name.includes(topic));
    const isTopic = topics.includes(name[0]!);
    const fits = new Map(
      measured[at]!.map(([paper], place) => [paper, isTopic ? Number(hasTopic(paper)) : phrases[at]!.fits[place]!]),
    );
    return {
      terms: name,
      fits,
      coverage: isTopic ? members.filter(hasTopic).length / members.length : phrases[at]!.coverage,
    };
  });
}

/** Writes terms as a heading: "Sobolev and isoperimetric inequalities". Leaves the first letter of words such as "mRNA" alone. */
export function headingOf(terms: readonly string[]): string {
  const isPair = terms.length === 2 && !terms.some((term) => term.includes(' and '));
  return (isPair ? pairOf(terms[0]!, terms[1]!) : terms.join(', ')).replace(/^\p{Ll}(?!\p{L}*\p{Lu})/u, (letter) =>
    letter.toUpperCase(),
  );
}

function pairOf(first: string, second: string): string {
  const [before, after] = [first.split(' '), second.split(' ')];
  const shareNoun = before.length > 1 && after.length > 1 && stem(before.at(-1)!) === stem(after.at(-1)!);
  if (!shareNoun || before.includes('of') || after.includes('of')) return `${first} and ${second}`;
  const [plural] = [before.pop()!, after.pop()!].sort((a, b) => b.length - a.length);
  return `${before.join(' ')} and ${after.join(' ')} ${plural}`;
}

/** Picks topics until most papers have one of them, each time the one that covers most new papers and is rarer elsewhere. */
function coveringTopics(
  facts: TopicFacts,
  members: readonly number[],
  shareInField: (topic: number) => number,
): string[] {
  const carrying = members.filter((paper) => topicsOf(facts, paper).length > 0);
  const here = topicCounts(facts, members);
  const lift = (topic: number): number => here.get(topic)! / members.length / shareInField(topic);
  const names: string[] = [];
  let left = carrying;
  while (names.length < maxTerms && left.length > (1 - minCovered) * carrying.length) {
    const [best] = [...topicCounts(facts, left)]
      .map(([topic, count]) => ({ topic, score: count * Math.log(lift(topic)) }))
      .sort((a, b) => b.score - a.score || a.topic - b.topic);
    if (best === undefined || best.score <= 0) break;
    names.push(writtenName(facts.topics, best.topic));
    left = left.filter((paper) => !topicsOf(facts, paper).includes(best.topic));
  }
  return names;
}

/**
 * Returns the one topic that most of the group has and few others do, if the phrases of the titles confirm it. Classifiers
 * confuse homonyms, which they mark with brackets: "Black hole (networking)" on papers of astronomy.
 */
function ownTopic(
  facts: TopicFacts,
  members: readonly number[],
  everywhere: ReadonlyMap<number, number>,
  phrases: readonly string[],
): string[] {
  const fieldSize = facts.topics.ofPaper.offsets.length - 1;
  const words = distinctWords(phrases.join(' '));
  const isConfirmed = (name: string): boolean =>
    name.includes(' ') && distinctWords(name).some((word) => words.includes(word));
  return [...topicCounts(facts, members)]
    .filter(([topic, count]) => count >= minCovered * members.length && count >= minOwned * everywhere.get(topic)!)
    .filter(([topic, count]) => papersOfName(facts.topics, topic).length <= Math.max(2 * count, fieldWide * fieldSize))
    .sort((a, b) => b[1] - a[1] || a[0] - b[0])
    .map(([topic]) => writtenName(facts.topics, topic))
    .filter((name) => !name.includes('(') && (words.length === 0 || isConfirmed(name)))
    .slice(0, 1);
}

function topicsOf({ topics: { ofPaper } }: TopicFacts, paper: number): Uint32Array {
  return ofPaper.targets.subarray(ofPaper.offsets[paper]!, ofPaper.offsets[paper + 1]!);
}

function topicCounts(facts: TopicFacts, papers: readonly number[]): Map<number, number> {
  const counts = new Map<number, number>();
  for (const paper of papers)
    for (const topic of topicsOf(facts, paper)) counts.set(topic, (counts.get(topic) ?? 0) + 1);
  return counts;
}
