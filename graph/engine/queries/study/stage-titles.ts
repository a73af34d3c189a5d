/** Names the stages of a plan by what their papers are about. */

import type { CitationGraph } from '../../../lineage/arrays/citation-graph.ts';
import { isStub, unknownYear } from '../../../lineage/arrays/citation-graph.ts';
import { namesOfPaper } from '../../../lineage/facts/name-index.ts';
import { areCurated, type PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import type { LoadedGraph } from '../../memory/loaded-graph.ts';
import { type GroupName, groupNames, headingOf } from '../clusters/group-names.ts';

/** What a stage on a topic answers, by topic: the second question is for a second stage on the same. */
export type TopicQuestions = Readonly<Record<string, readonly string[]>>;

/** A name fits a paper from here on. A work without a record is known only by its citers, which seldom all use one phrase. */
const minFit = { record: 0.3, stub: 0.12 } as const;

/**
 * Returns a different title for each stage: from the topics in notes if the papers have them, else as any group is named.
 * @param topic the words of a plan for a topic
 */
export async function stageTitles(
  store: GraphStore,
  loaded: LoadedGraph,
  facts: PaperFacts,
  stages: readonly (readonly number[])[],
  questions: TopicQuestions = {},
  topic?: string,
): Promise<string[]> {
  const { graph } = loaded;
  const main = mostFrequent(stages.flat(), (paper) => namesOfPaper(facts.topics, paper).slice(0, 1));
  const titles =
    areCurated(facts, stages.flat()) || Object.hasOwn(questions, main ?? '')
      ? byTopics(facts, stages, graph, questions)
      : await byPhrases(store, loaded, facts, stages, topic);
  return titles.map((title, at) => {
    const earlier = titles.slice(0, at).filter((other) => other === title).length;
    return earlier === 0 ? title : `${title}, part ${earlier + 1}`;
  });
}

/** A stage has a name of its own only if that fits half of its papers. Else it is named by its place in the subject of the plan. */
async function byPhrases(
  store: GraphStore,
  loaded: LoadedGraph,
  facts: PaperFacts,
  stages: readonly (readonly number[])[],
  topic: string | undefined,
): Promise<string[]> {
  const { graph } = loaded;
  const isFitting = ({ terms, fits }: GroupName): boolean => {
    const fitting = [...fits].filter(([paper, fit]) => fit >= minFit[isStub(graph, paper) ? 'stub' : 'record']).length;
    return terms.length > 0 && fitting >= Math.max(Math.min(2, fits.size), fits.size / 2);
  };
  const names = await groupNames(store, loaded, facts, stages, { maxJoined: 1 });
  const needsSubject = topic === undefined && !names.every(isFitting);
  const ofAll = needsSubject ? await groupNames(store, loaded, facts, [stages.flat()], { maxJoined: 1 }) : [];
  const subject = topic ?? ofAll.find(isFitting)?.terms[0];
  return names.map((name, at) => {
    if (isFitting(name)) return headingOf(name.terms);
    const years = yearsOf(graph, stages[at]!);
    if (at === 0) return subject === undefined ? `Foundations, ${years}` : `Foundations of ${subject}`;
    return `${headingOf([subject ?? 'Developments'])}, ${years}`;
  });
}

/**
 * Where most papers of a stage are on one topic, which is that of the whole plan if it has one, its name is a question that such papers
 * answer; once these are used up, what is newer. Else the topics that cover most of its papers. Without topics: the years.
 */
function byTopics(
  facts: Pick<PaperFacts, 'topics'>,
  stages: readonly (readonly number[])[],
  graph: CitationGraph,
  questions: TopicQuestions,
): string[] {
  const topicsOf = (paper: number): readonly string[] => namesOfPaper(facts.topics, paper);
  const all = stages.flat();
  const common = topicsOf(all[0] ?? -1).find((topic) => all.every((paper) => topicsOf(paper).includes(topic)));
  const taken = new Set<string>();
  return stages.map((stage) => {
    const years = yearsOf(graph, stage);
    const most = common ?? mostFrequent(stage, topicsOf);
    const others = stage.filter((paper) => most !== undefined && !topicsOf(paper).includes(most));
    const isOnOne = others.length < stage.length / 2;
    const answered = most !== undefined && isOnOne ? questions[most] : undefined;
    const topics = headingOf([most, mostFrequent(others, topicsOf)].filter((each) => each !== undefined));
    const titles = answered === undefined ? [topics] : [...answered, `Newer work on ${most}`];
    const title = [...titles, `${topics}, ${years}`].find((each) => !taken.has(each));
    if (topics === '' || title === undefined) return years;
    taken.add(title);
    return title;
  });
}

/** The topic that most papers have; one that a paper names first counts more. */
function mostFrequent(papers: readonly number[], topicsOf: (paper: number) => readonly string[]): string | undefined {
  const counts = new Map<string, number>();
  for (const paper of papers) {
    topicsOf(paper).forEach((topic, place) => {
      counts.set(topic, (counts.get(topic) ?? 0) + (place === 0 ? 1 : 0.7));
    });
  }
  return [...counts].sort((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1))[0]?.[0];
}

function yearsOf({ years }: CitationGraph, stage: readonly number[]): string {
  const known = stage.map((paper) => years[paper]!).filter((year) => year !== unknownYear);
  if (known.length === 0) return 'Without a year';
  const [first, last] = [Math.min(...known), Math.max(...known)];
  return first === last ? String(first) : `${first} to ${last}`;
}
