/** Gives every question the papers of its subject. Those of a topic follow from its name, by `graph/lineage/topics`. */
import type { Subject } from '../../answers/study.ts';
import type { CitationGraph } from '../../lineage/arrays/citation-graph.ts';
import type { PaperFacts } from '../../lineage/facts/paper-facts.ts';
import { standingFor } from '../../lineage/study/topic-choice.ts';
import { matchWords } from '../../lineage/topics/match-words.ts';
import { type Topic, topicOf, topicOfPapers } from '../../lineage/topics/topic.ts';
import { type TopicFit, topicFit } from '../../lineage/topics/topic-fit.ts';
import { StemmaError } from '../../model/errors.ts';
import { fold, searchWords } from '../../model/folding.ts';
import { shorten } from '../../model/shorten.ts';
import { nameVariants } from '../../questions/names.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { type LoadedGraph, numberOf } from '../memory/loaded-graph.ts';
import { findPapers } from './find-papers.ts';

/** The topics of the last questions: a name is looked up before each question about it. */
const remembered = new WeakMap<PaperFacts, Map<string, Topic & TopicFit>>();
export const mostRemembered = 100;

/** Returns the topic of some words, and how well they fit this graph. It has no members if no paper has any of them. */
export function topicOfWords(graph: CitationGraph, facts: PaperFacts, text: string): Topic & TopicFit {
  const topics = remembered.get(facts) ?? new Map<string, Topic & TopicFit>();
  remembered.set(facts, topics);
  const known = topics.get(fold(text));
  if (known !== undefined) return known;
  if (topics.size === mostRemembered) topics.delete(topics.keys().next().value!);
  const match = matchWords(graph, facts.texts, text);
  const topic = { ...topicOf(graph, facts, text, match), ...topicFit(graph, match) };
  topics.set(fold(text), topic);
  return topic;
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
 * Returns any subject as a topic. The members of a paper, an author or a section are its own papers.
 * @throws StemmaError `not-found` for ids that no paper has, and for a subject without papers
 */
export async function subjectTopic(store: GraphStore, loaded: LoadedGraph, subject: Subject): Promise<Topic> {
  const { graph } = loaded;
  if (loaded.scope !== null) {
    return topicOfPapers((await papersStandingFor(store, subject)).map((id) => numberOf(loaded, id)));
  }
  const { text } = nameVariants(subject.text)[0]!;
  if (subject.kind === 'topic' && subject.concept !== true) {
    const topic = topicOfWords(graph, await loaded.facts([]), text);
    if (topic.members.size > 0) return topic;
  }
  if (subject.papers.length === 0) throw nothingStandsFor(subject.text);
  const isCurrent = subject.papers.every((id) => graph.ids.numberOf(id) !== undefined);
  const ids = isCurrent ? subject.papers : (await findPapers(store, subject.papers)).map(({ id }) => id);
  const papers = ids.map((id) => numberOf(loaded, id));
  if (subject.concept !== true) return topicOfPapers(papers);
  const facts = await loaded.facts([]);
  return topicOf(graph, facts, text, matchWords(graph, facts.texts, text), papers);
}

/** Returns the papers that speak of a subject, with weights up to 1. @throws StemmaError as `subjectTopic` */
export async function topicMembers(
  store: GraphStore,
  loaded: LoadedGraph,
  subject: Subject,
): Promise<ReadonlyMap<number, number>> {
  return (await subjectTopic(store, loaded, subject)).members;
}

/** Returns the members of a subject and, first, the key works among what they cite. @throws StemmaError as `subjectTopic` */
export async function subjectPapers(
  store: GraphStore,
  loaded: LoadedGraph,
  subject: Subject,
): Promise<ReadonlyMap<number, number>> {
  const topic = await subjectTopic(store, loaded, subject);
  if (topic.isCurated) return topic.members;
  const key = standingFor(loaded.graph, await loaded.facts([]), topic);
  return new Map([
    ...key.map((paper) => [paper, 1] as const),
    ...[...topic.members].filter(([paper]) => !key.includes(paper)),
  ]);
}

/** Returns the one paper that a subject is; null for several, and for a topic with more to it than one paper. */
export function onlyPaper({ members, isCurated }: Topic): number | null {
  return isCurated && members.size === 1 ? [...members.keys()][0]! : null;
}
