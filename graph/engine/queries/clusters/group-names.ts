/** Names groups of papers so that each name tells its group from the others: clusters, themes of a tree, stages of a plan. */
import { paperFlags } from '../../../lineage/arrays/citation-graph.ts';
import { groupPhrases } from '../../../lineage/clusters/group-phrases.ts';
import { papersOfName, writtenName } from '../../../lineage/facts/name-index.ts';
import { areCurated, type PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import { distinctWords, papersWithWords } from '../../../lineage/facts/title-words.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import type { LoadedGraph } from '../../memory/loaded-graph.ts';
import { groupTexts, withProperNames } from './group-texts.ts';

type TopicFacts = Pick<PaperFacts, 'topics' | 'notes'>;

const maxTerms = 3;
const minCovered = 0.6;
/** A classifier's topic names a group only if this share of its papers is in that group. */
const minOwned = 0.75;
/** A topic of this share of the graph describes the whole field. */
const fieldWide = 0.25;

/**
 * Returns the terms of each group; no two groups start with the same. Topics are used where they fit, else phrases of titles and
 * keywords. A group has no terms if neither its papers nor those that cite them have a title.
 * @param maxJoined how many terms may make one name
 */
export async function groupNames(
  store: GraphStore,
  { graph }: LoadedGraph,
  facts: PaperFacts,
  groups: readonly (readonly number[])[],
  maxJoined = maxTerms,
): Promise<string[][]> {
  const texts = await groupTexts(store, graph, groups);
  const usage = (phrase: string): number => papersWithWords(facts.contents, phrase).length;
  const phrases = groupPhrases(texts, { limit: maxJoined, usage });
  // Works known only from citations have no topics, and do not count against one.
  const recorded = groups.map((group) => group.filter((paper) => !(graph.flags[paper]! & paperFlags.stub)));
  const all = recorded.flat();
  const everywhere = topicCounts(facts, all);
  const taken = new Set<string>();
  const isFree = (term: string): boolean => !taken.has(term.toLowerCase());
  return recorded.map((members, at) => {
    const terms = phrases[at]!.map((phrase) => withProperNames(phrase, texts[at]!));
    const topics = areCurated(facts, members)
      ? coveringTopics(facts, members, (topic) => everywhere.get(topic)! / all.length)
      : ownTopic(facts, members, everywhere, terms);
    const choices = [topics.length <= maxJoined ? topics : [], terms];
    const name = choices.map((each) => each.filter(isFree)).find(({ length }) => length > 0) ?? [];
    if (name[0] !== undefined) taken.add(name[0].toLowerCase());
    return name;
  });
}

/** Writes terms as a heading. Leaves the first letter of words such as "mRNA" alone. */
export function headingOf(terms: readonly string[]): string {
  return terms.join(', ').replace(/^\p{Ll}(?!\p{L}*\p{Lu})/u, (letter) => letter.toUpperCase());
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
