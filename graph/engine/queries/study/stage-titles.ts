/** Divides the papers of a plan into named stages: by their topics where they are labelled, as in the demo, else by their roles. */

import { type CitationGraph, unknownYear } from '../../../lineage/arrays/citation-graph.ts';
import { namesOfPaper } from '../../../lineage/facts/name-index.ts';
import { areCurated, type PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import type { StudyPaper } from '../../../lineage/study/study-choice.ts';
import { studyOrder, studyStages } from '../../../lineage/study/study-order.ts';
import { addCount } from '../../../model/group-by.ts';
import { headingOf } from '../clusters/group-names.ts';
import type { SyllabusStage } from './syllabus.ts';

/** What a stage on a topic answers, by topic: the second question is for a second stage on the same. */
export type TopicQuestions = Readonly<Record<string, readonly string[]>>;

type Stage = readonly [title: string, papers: readonly number[]];

const maxStages = 3;
/** The overview and the most cited works together. */
const firstPapers = 3;
/** A paper's immediate predecessors are at most so many years older. */
const nearYears = 5;

/** The goal is in no stage. */
export function stagesOf(
  graph: CitationGraph,
  facts: PaperFacts,
  chosen: readonly StudyPaper[],
  goal: number | null,
  questions: TopicQuestions = {},
): SyllabusStage[] {
  const inPart = (part: StudyPaper['part']): number[] =>
    chosen.flatMap((each) => (each.part === part ? each.paper : []));
  // Papers are numbered by time.
  const order = inPart(undefined).sort((a, b) => a - b);
  const splitAt = (year: number, papers: readonly number[], before: string, after: string): Stage[] => [
    [before, papers.filter((paper) => graph.years[paper]! < year)],
    [after, papers.filter((paper) => graph.years[paper]! >= year)],
  ];
  const middle = (): Stage[] => {
    const main = mostFrequent(order, (paper) => namesOfPaper(facts.topics, paper).slice(0, 1));
    if (areCurated(facts, order) || Object.hasOwn(questions, main ?? '')) {
      const stages = studyStages(graph, facts, studyOrder(graph, facts, inPart(undefined)), maxStages);
      return stageTitles(facts, stages, graph, questions).map((title, at) => [title, stages[at]!]);
    }
    if (goal !== null)
      return splitAt(graph.years[goal]! - nearYears, order, 'Foundations', 'Its immediate predecessors');
    const mostCited = chosen
      .filter(({ part, citedBy = 0 }) => part === undefined && citedBy > 1)
      .sort((a, b) => b.citedBy! - a.citedBy!)
      .slice(0, firstPapers - inPart('overview').length)
      .map(({ paper }) => paper);
    const first = order.filter((paper) => mostCited.includes(paper));
    if (first.length === 0) return [['In order of time', order]];
    const others = order.filter((paper) => !first.includes(paper));
    return [
      ['The most cited works', first],
      ...splitAt(graph.years[first[0]!]!, others, 'Earlier work', 'Further developments'),
    ];
  };
  const stages: Stage[] = [
    ['An overview to begin with', inPart('overview')],
    ...middle(),
    ['A recent paper', inPart('recent')],
  ];
  return stages.flatMap(([title, papers]) => (papers.length === 0 ? [] : { title, papers, materials: [] }));
}

/**
 * Where most papers of a stage are on one topic, which is that of the whole plan if it has one, its name is a question that such papers
 * answer; once these are used up, what is newer. Else the topics that cover most of its papers. Without topics: the years.
 */
export function stageTitles(
  facts: Pick<PaperFacts, 'topics'>,
  stages: readonly (readonly number[])[],
  graph: CitationGraph,
  questions: TopicQuestions,
): string[] {
  const topicsOf = (paper: number): readonly string[] => namesOfPaper(facts.topics, paper);
  const all = stages.flat();
  const common = topicsOf(all[0] ?? -1).find((topic) => all.every((paper) => topicsOf(paper).includes(topic)));
  const taken = new Set<string>();
  const titles = stages.map((stage) => {
    const years = yearsOf(graph, stage);
    const most = common ?? mostFrequent(stage, topicsOf);
    const others = stage.filter((paper) => most !== undefined && !topicsOf(paper).includes(most));
    const isOnOne = others.length < stage.length / 2;
    const answered = most !== undefined && isOnOne ? questions[most] : undefined;
    const topics = headingOf([most, mostFrequent(others, topicsOf)].filter((each) => each !== undefined));
    const names = answered === undefined ? [topics] : [...answered, `Newer work on ${most}`];
    const title = [...names, `${topics}, ${years}`].find((each) => !taken.has(each));
    if (topics === '' || title === undefined) return years;
    taken.add(title);
    return title;
  });
  return titles.map((title, at) => {
    const earlier = titles.slice(0, at).filter((other) => other === title).length;
    return earlier === 0 ? title : `${title}, part ${earlier + 1}`;
  });
}

/** The topic that most papers have; one that a paper names first counts more. */
function mostFrequent(papers: readonly number[], topicsOf: (paper: number) => readonly string[]): string | undefined {
  const counts = new Map<string, number>();
  for (const paper of papers) {
    topicsOf(paper).forEach((topic, place) => {
      addCount(counts, topic, place === 0 ? 1 : 0.7);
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
