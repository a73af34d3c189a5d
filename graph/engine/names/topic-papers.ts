/** Which papers make a topic: those that carry its name, or else those that its words lead to. */
import type { Subject } from '../../answers/study.ts';
import { type CitationGraph, timesCited } from '../../lineage/arrays/citation-graph.ts';
import { mostCited } from '../../lineage/arrays/ranked-papers.ts';
import { nameKey, namesOfPaper } from '../../lineage/facts/name-index.ts';
import { areCurated, type PaperFacts, renown } from '../../lineage/facts/paper-facts.ts';
import { papersWithPhrase } from '../../lineage/facts/word-forms.ts';
import { carriedTopic } from '../../lineage/similarity/carried-topic.ts';
import { completeList } from '../../lineage/similarity/complete-list.ts';
import { topicFromWords } from '../../lineage/similarity/topic-from-words.ts';
import { StemmaError } from '../../model/errors.ts';
import { fold, searchWords } from '../../model/folding.ts';
import { shorten } from '../../model/shorten.ts';
import { nameVariants } from '../../questions/names.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { type LoadedGraph, numberOf } from '../memory/loaded-graph.ts';
import { findPapers } from './find-papers.ts';

/** A topic that is not a paper's first says less of it. */
const furtherTopic = 0.4;
/** A classifier's first keywords are what a paper is about; later ones may only be related. */
const keyword = { leading: 4, weight: 0.95, laterWeight: 0.7 } as const;
/** Papers with the topic in their title belong to it, and the best known of them are its landmarks. */
const titled = { landmarks: 3, landmarkWeight: 0.95, weight: 0.7 } as const;
/** Papers that stand for words, usually. */
const fromWords = 40;
/** Weight from which a paper stands for words by itself: what builds on it builds on the topic. */
const leastTypical = 0.3;

/** Topics of the last questions: what a name means is asked before each question about it. */
const remembered = new WeakMap<PaperFacts, Map<string, ReadonlyMap<number, number>>>();
export const mostRemembered = 100;

/** Weights up to 1 by paper number; empty when nothing is known under these words. */
export function topicPapers(
  graph: CitationGraph,
  facts: PaperFacts,
  text: string,
  most = fromWords,
): ReadonlyMap<number, number> {
  const citationCount = (paper: number) => timesCited(graph, paper);
  const carried = carriedTopic({ ...facts, ids: graph.ids, citationCount }, text);
  if (carried === undefined) return papersOfWords(graph, facts, text, most);
  const isCurated = areCurated(facts, carried.papers);
  const further = (paper: number): number => (isCurated ? furtherTopic : keywordWeight(facts, paper, text));
  const members = new Map(carried.papers.map((paper) => [paper, carried.isMainOf(paper) ? 1 : further(paper)]));
  return isCurated ? members : withTitled(members, bestKnownTitled(graph, facts, text, most));
}

function keywordWeight({ topics }: PaperFacts, paper: number, text: string): number {
  const leading = namesOfPaper(topics, paper).slice(0, keyword.leading).map(nameKey);
  return leading.includes(nameKey(text)) ? keyword.weight : keyword.laterWeight;
}

/** Returns papers whose titles have the phrase in any form, the best known first. */
function bestKnownTitled(graph: CitationGraph, facts: PaperFacts, text: string, limit: number): number[] {
  const papers = papersWithPhrase(facts.contents, text).filter((paper) => facts.isReadable[paper] === 1);
  return mostCited(Uint32Array.from(papers), limit, (paper) => Math.round(renown(graph, facts, paper)), graph.ids);
}

function withTitled(members: Map<number, number>, papers: readonly number[]): Map<number, number> {
  papers.forEach((paper, place) => {
    const weight = place < titled.landmarks ? titled.landmarkWeight : titled.weight;
    members.set(paper, Math.max(members.get(paper) ?? 0, weight));
  });
  return members;
}

/** The papers that stand for some words, the most typical first; none where the whole graph is not held. */
export async function wordsAsTopic(loaded: LoadedGraph, text: string): Promise<readonly string[]> {
  if (loaded.scope !== null) return [];
  const members = [...topicPapers(loaded.graph, await loaded.facts([]), text)];
  const typical = members.filter(([, weight]) => weight >= leastTypical).sort((a, b) => b[1] - a[1] || a[0] - b[0]);
  return typical.map(([paper]) => loaded.graph.ids.at(paper));
}

function papersOfWords(
  graph: CitationGraph,
  facts: PaperFacts,
  text: string,
  most: number,
): ReadonlyMap<number, number> {
  const topics = remembered.get(facts) ?? new Map<string, ReadonlyMap<number, number>>();
  remembered.set(facts, topics);
  const key = `${most} ${fold(text)}`;
  const known = topics.get(key);
  if (known !== undefined) return known;
  if (topics.size === mostRemembered) topics.delete(topics.keys().next().value!);
  const members = topicOfWords(graph, facts, text, most);
  topics.set(key, members);
  return members;
}

function topicOfWords(graph: CitationGraph, facts: PaperFacts, text: string, most: number): Map<number, number> {
  const words = facts.contents;
  const found = topicFromWords(graph, words, text);
  const named = bestKnownTitled(graph, facts, text, Math.ceil(most / 2));
  const seeds = found.length > 0 ? found : named.map((paper) => [paper, 1 / named.length] as const);
  if (seeds.length === 0) return new Map();
  const ranked = completeList(graph, words, seeds).filter(([paper]) => facts.isReadable[paper] === 1);
  const best = ranked[0]?.[1] ?? 1;
  return withTitled(new Map(ranked.slice(0, most).map(([paper, score]) => [paper, (score / best) ** 5])), named);
}

/** Looked at where only a part of the graph is at hand. */
const standing = 12;

/**
 * Some papers of a subject, the most typical first, without a look at the whole graph: those that it names, or else the most cited
 * that have its words.
 * @throws StemmaError `not-found`
 */
export async function papersStandingFor(store: GraphStore, { text, papers }: Subject): Promise<readonly string[]> {
  if (papers.length > 0) return (await findPapers(store, papers.slice(0, standing))).map(({ id }) => id);
  const found = await store.searchCandidates(searchWords(text), { mode: 'all', limit: standing });
  if (found.length === 0) throw nothingStandsFor(text);
  return found;
}

/** Id of the paper that stands for a subject before all others. @throws StemmaError `not-found` for a subject without papers */
export function typicalPaper({ text, papers }: Subject): string {
  const [first] = papers;
  if (first === undefined) throw nothingStandsFor(text);
  return first;
}

function nothingStandsFor(text: string): StemmaError {
  return new StemmaError('not-found', `No paper of this graph stands for "${shorten(text)}".`);
}

/**
 * The papers of a subject with weights up to 1. Of a topic they follow from its name, so that nothing is lost on the way.
 * @param most papers of a topic that follows from words alone
 * @throws StemmaError `not-found` for ids that no paper has, and for a subject without papers
 */
export async function subjectPapers(
  store: GraphStore,
  loaded: LoadedGraph,
  subject: Subject,
  most?: number,
): Promise<ReadonlyMap<number, number>> {
  const { kind, text, papers } = subject;
  if (loaded.scope !== null) {
    return new Map((await papersStandingFor(store, subject)).map((id) => [numberOf(loaded, id), 1]));
  }
  if (kind === 'topic' && subject.concept !== true) {
    const named = topicPapers(loaded.graph, await loaded.facts([]), nameVariants(text)[0]!.text, most);
    if (named.size > 0) return named;
  }
  if (papers.length === 0) throw nothingStandsFor(text);
  const isCurrent = papers.every((id) => loaded.graph.ids.numberOf(id) !== undefined);
  const ids = isCurrent ? papers : (await findPapers(store, papers)).map(({ id }) => id);
  return new Map(ids.map((id) => [numberOf(loaded, id), 1]));
}
