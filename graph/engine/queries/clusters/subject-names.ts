/** Names clusters so that each name tells its cluster from the others. */
import type { ClusterLabel } from '../../../lineage/clusters/cluster-labels.ts';
import { papersOfName, writtenName } from '../../../lineage/facts/name-index.ts';
import { areCurated, type PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import { distinctWords } from '../../../lineage/facts/title-words.ts';
import { nameInTitle } from '../../../model/paper-label.ts';
import { shorten } from '../../../model/shorten.ts';

type TopicFacts = Pick<PaperFacts, 'topics' | 'notes'>;
type Titles = readonly (string | null)[];

const maxTopics = 3;
const minCovered = 0.6;
/** A classifier's topic names a cluster only if this share of its papers is in that cluster. */
const minOwned = 0.75;
/** A topic of this share of the graph describes the whole field. */
const fieldWide = 0.25;
const maxTitleLength = 40;

/**
 * Returns the terms of each cluster; no two clusters start with the same. Topics are used where they fit, else phrases of the
 * titles, else the title of the key paper.
 * @param maxJoined how many topics may make one name
 */
export function subjectNames(
  facts: TopicFacts,
  clusters: readonly (readonly number[])[],
  labels: readonly ClusterLabel[],
  titles: Titles,
  maxJoined = maxTopics,
): string[][] {
  const all = clusters.flat();
  const everywhere = topicCounts(facts, all);
  const taken = new Set<string>();
  const isFree = (term: string): boolean => !taken.has(term.toLowerCase());
  return clusters.map((members, at) => {
    const { terms, papers } = labels[at]!;
    const topics = areCurated(facts, members)
      ? coveringTopics(facts, members, (topic) => everywhere.get(topic)! / all.length)
      : ownTopic(facts, members, everywhere, terms);
    const keyTitles = papers
      .map((paper) => nameInTitle(titles[paper] ?? '') ?? shorten(titles[paper] ?? '', maxTitleLength))
      .filter((title) => title !== '');
    const choices = [topics.length <= maxJoined ? topics : [], terms, keyTitles.filter(isFree).slice(0, 1)];
    const name = choices.map((each) => each.filter(isFree)).find(({ length }) => length > 0) ?? [`cluster ${at + 1}`];
    taken.add(name[0]!.toLowerCase());
    return name;
  });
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
  while (names.length < maxTopics && left.length > (1 - minCovered) * carrying.length) {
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
 * Returns the one topic that most of the cluster has and few others do, if the phrases of the titles confirm it. Classifiers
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
