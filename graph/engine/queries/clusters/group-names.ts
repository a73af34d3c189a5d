/**
 * Names groups of papers so that each name tells its group from the others.
 * With `NODE_DEBUG=stemma-names`, any command prints the candidates of each group.
 */
import { debuglog } from 'node:util';
import { isStub } from '../../../lineage/arrays/citation-graph.ts';
import { type GroupPhrases, groupPhrases } from '../../../lineage/clusters/group-phrases.ts';
import { phraseFits } from '../../../lineage/clusters/phrase-fits.ts';
import { writtenName } from '../../../lineage/facts/name-index.ts';
import { areCurated, type PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import { tally } from '../../../model/group-by.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import type { LoadedGraph } from '../../memory/loaded-graph.ts';
import { groupTexts, withProperNames } from './group-texts.ts';

type TopicFacts = Pick<PaperFacts, 'topics'>;

export const debug = debuglog('stemma-names');

const maxTerms = 3;
/** Topics are added to a name until they cover this share of its papers. */
const minCovered = 0.6;
/** A large group is named from an even sample of this size. */
const maxMeasured = 250;

/** Returns the terms of each group, best first: curated topics, else phrases of its texts, else other topics, else none. */
export async function groupNames(
  store: GraphStore,
  { graph }: LoadedGraph,
  facts: PaperFacts,
  groups: readonly (readonly number[])[],
  limit = maxTerms,
): Promise<string[][]> {
  const measured = groups.map((group) => group.filter((_, at) => at % Math.ceil(group.length / maxMeasured) === 0));
  const texts = await Promise.all(measured.map((group) => groupTexts(store, graph, group)));
  const phrases = groupPhrases(texts, { limit, measure: (found) => phraseFits(graph, facts.texts, measured, found) });
  if (debug.enabled) phrases.forEach((own, at) => void debug('%s', explain(own, groups[at]!.length)));
  // Works known only from citations have no topics, and do not count against one.
  const recorded = groups.map((group) => group.filter((paper) => !isStub(graph, paper)));
  const everywhere = topicCounts(facts, recorded.flat());
  const shareInAll = (topic: number): number => everywhere.get(topic)! / recorded.flat().length;
  const taken = new Set<string>();
  return recorded.map((members, group) => {
    const covering = coveringTopics(facts, members, shareInAll);
    const topics = (covering.length <= limit ? covering : []).map((topic) => writtenName(facts.topics, topic));
    const own = phrases[group]!.chosen.map(withProperNames);
    // A classifier's topics are often too wide, or homonyms, which it marks with brackets: "Black hole (networking)".
    const choices = areCurated(facts, members) ? [topics, own] : [own, topics.filter((term) => !term.includes('('))];
    const free = choices.map((each) => each.filter((term) => !taken.has(term.toLowerCase())));
    const name = free.find(({ length }) => length > 0) ?? [];
    if (name[0] !== undefined) taken.add(name[0].toLowerCase());
    return name;
  });
}

function explain({ chosen, offers }: GroupPhrases, size: number): string {
  const lines = offers.slice(0, 8).map(({ spelling, score, coverage, inField, quality }) => {
    const figures = Object.entries({ score, coverage, inField, quality }).map(
      ([name, value]) => `${name} ${value.toFixed(3)}`,
    );
    return `\n  ${figures.join('  ')}  ${spelling}`;
  });
  return `${size} papers: ${chosen.map(({ spelling }) => spelling).join(', ')}${lines.join('')}`;
}

/** Writes terms as a heading. Leaves the first letter of words such as "mRNA" alone. */
export function headingOf(terms: readonly string[]): string {
  const isPair = terms.length === 2 && !terms.some((term) => term.includes(' and '));
  return terms.join(isPair ? ' and ' : ', ').replace(/^\p{Ll}(?!\p{L}*\p{Lu})/u, (letter) => letter.toUpperCase());
}

/** Picks topics until most papers have one of them, each time the one that covers most new papers and is rarer elsewhere. */
function coveringTopics(
  facts: TopicFacts,
  members: readonly number[],
  shareInField: (topic: number) => number,
): number[] {
  const carrying = members.filter((paper) => topicsOf(facts, paper).length > 0);
  const here = topicCounts(facts, members);
  const lift = (topic: number): number => here.get(topic)! / members.length / shareInField(topic);
  const names: number[] = [];
  let left = carrying;
  while (names.length < maxTerms && left.length > (1 - minCovered) * carrying.length) {
    const [best] = [...topicCounts(facts, left)]
      .map(([topic, count]) => ({ topic, score: count * Math.log(lift(topic)) }))
      .sort((a, b) => b.score - a.score || a.topic - b.topic);
    if (best === undefined || best.score <= 0) break;
    names.push(best.topic);
    left = left.filter((paper) => !topicsOf(facts, paper).includes(best.topic));
  }
  return names;
}

function topicsOf({ topics: { ofPaper } }: TopicFacts, paper: number): Uint32Array {
  return ofPaper.targets.subarray(ofPaper.offsets[paper]!, ofPaper.offsets[paper + 1]!);
}

function topicCounts(facts: TopicFacts, papers: readonly number[]): Map<number, number> {
  return tally(papers.flatMap((paper) => [...topicsOf(facts, paper)]));
}
