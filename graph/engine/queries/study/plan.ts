/**
 * What to read to understand a paper or topic: few papers, each with its reason, in stages and weeks. Toward older papers for a
 * paper, within itself for a topic. The goal stands in its own plan.
 */

import type { Plan, Subject } from '../../../answers/study.ts';
import type { CitationGraph } from '../../../lineage/arrays/citation-graph.ts';
import { rowOf, walkRows } from '../../../lineage/arrays/walk-rows.ts';
import { findName } from '../../../lineage/facts/name-index.ts';
import type { PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import { planTree } from '../../../lineage/study/plan-tree.ts';
import {
  beforePaper,
  ofTopic,
  papersBeforeGoal,
  type StudyOptions,
  type StudyPaper,
} from '../../../lineage/study/study-choice.ts';
import { isNeeded, studyHours, studyOrder, studyStages } from '../../../lineage/study/study-order.ts';
import { affordable, type StudyTime, studyWeeks } from '../../../lineage/study/study-weeks.ts';
import { labelOf } from '../../../model/paper-label.ts';
import type { System } from '../../../model/system.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import { type LoadedGraph, scopeIfAny } from '../../memory/loaded-graph.ts';
import { papersIfThere } from '../../names/find-papers.ts';
import { systemsByPaper } from '../../names/known-systems.ts';
import { subjectPapers } from '../../names/topic-papers.ts';
import { completenessOf } from '../../papers/completeness.ts';
import { listedPapers } from '../../papers/listed-papers.ts';
import { NumberedPapers } from '../../papers/numbered-papers.ts';
import { companionsOf } from '../paper.ts';
import { PlanOrigins } from './plan-origins.ts';
import { stageTitles, type TopicQuestions } from './stage-titles.ts';
import { StudyReasons } from './why-study.ts';

export interface PlanQuery {
  readonly of: Subject;
  readonly weeks?: number;
  /** A week. */
  readonly hours?: number;
  /** Ids of papers that the reader knows, also of some that this graph does not have. */
  readonly known?: readonly string[];
  /** Papers beyond those that a teacher would name. */
  readonly more?: number;
}

/** What is known beside the graph. */
export interface PlanHelp {
  /** With the ids that their papers have in the graph. */
  readonly systems?: readonly System[];
  readonly questions?: TopicQuestions | undefined;
}

/** Papers of a plan, the goal not counted. */
const planned = {
  beforePaper: { limit: papersBeforeGoal },
  ofTopic: { limit: 9, least: 7 },
  ofWords: { limit: 7 },
} as const;
const mostStages = { beforePaper: 3, ofTopic: 3 } as const;

/** @throws StemmaError `not-found` for a paper of the goal */
export async function planFor(
  store: GraphStore,
  loaded: LoadedGraph,
  query: PlanQuery,
  { systems = [], questions }: PlanHelp = {},
): Promise<Plan> {
  const { graph } = loaded;
  const facts = await loaded.facts([]);
  const known = new Set(
    (await papersIfThere(store, query.known ?? [])).flatMap(({ id }) => loaded.graph.ids.numberOf(id) ?? []),
  );
  const members = await subjectPapers(store, loaded, query.of);
  const goal = members.size === 1 ? [...members.keys()][0]! : null;
  const counts = systemsByPaper(systems);
  const systemsOn = (paper: number): number => counts.get(graph.ids.at(paper)) ?? 0;
  const listed = await listedPapers(store, loaded);
  const choose = (options: StudyOptions) =>
    goal === null ? ofTopic(graph, facts, members, options) : beforePaper(graph, facts, goal, options);
  const choice = chooseWith(choose, { ...sizeOf(facts, query.of, goal), known, systemsOn, listed }, query.more ?? 0);
  const kept = goal === null ? [] : [goal];
  const hoursOf = (paper: number): number => studyHours(facts, paper);
  const time = timeOf(query);
  const { chosen, left } = affordable(choice, kept, time, hoursOf);
  const order = studyOrder(
    graph,
    facts,
    chosen.map(({ paper }) => paper),
  );
  const stages = studyStages(graph, facts, order, goal === null ? mostStages.ofTopic : mostStages.beforePaper);
  const whole = [...order, ...kept];
  const tree = planTree(graph, facts, whole, new Set([...known, ...insteads(chosen)]));
  const papers = await NumberedPapers.fetch(store, loaded, [
    ...whole,
    ...tree.basis,
    ...left.map(({ paper }) => paper),
    ...insteads(chosen),
  ]);
  const origins = await PlanOrigins.load(store, { graph, facts, papers, tree });
  const reasons = await StudyReasons.load(store, papers, { goal, chosen });
  const needs = needsWithin(graph, facts, whole);
  const toEntry = async (paper: number) => ({
    paper: papers.paper(paper),
    hours: hoursOf(paper),
    why: reasons.of(paper),
    needs: papers.ids(needs.get(paper)!),
    ...origins.of(paper),
    companions: await companionsOf(store, papers.id(paper)),
  });
  const titles = stageTitles({ ...facts, titleOf: (paper) => papers.paper(paper).title }, stages, graph, questions);
  const shown = stages.map((stage, at) => ({ title: titles[at]!, papers: stage }));
  if (goal !== null) shown.push({ title: labelOf(papers.paper(goal)), papers: [goal] });
  return {
    goal: query.of,
    hours: sumOf(whole, hoursOf),
    stages: await Promise.all(
      shown.map(async (stage) => ({ title: stage.title, papers: await Promise.all(stage.papers.map(toEntry)) })),
    ),
    basis: tree.basis.map((paper) => {
      const easier = chosen.find(({ insteadOf }) => insteadOf === paper);
      const toldBy = easier === undefined ? {} : { toldBy: papers.id(easier.paper) };
      return { paper: papers.paper(paper), ...origins.of(paper), ...toldBy };
    }),
    weeks: studyWeeks(whole, time, hoursOf).map((week) => ({ papers: papers.ids(week), hours: sumOf(week, hoursOf) })),
    left: left.map(({ paper }) => ({
      paper: papers.paper(paper),
      why: `No time for it: about ${hoursOf(paper)} hours.`,
    })),
    completeness: completenessOf(whole.map((paper) => papers.paper(paper))),
    ...scopeIfAny(loaded),
  };
}

function sizeOf(facts: PaperFacts, of: Subject, goal: number | null): Pick<StudyOptions, 'limit' | 'least'> {
  if (goal !== null) return planned.beforePaper;
  return isCarried(facts, of) ? planned.ofTopic : planned.ofWords;
}

/** What was chosen without `more` stays, so that a plan only grows. */
function chooseWith(
  choose: (options: StudyOptions) => StudyPaper[],
  options: StudyOptions & { readonly known: ReadonlySet<number> },
  more: number,
): StudyPaper[] {
  const usual = choose(options);
  if (more === 0) return usual;
  const has = new Set(usual.map(({ paper }) => paper));
  const wider = choose({ ...options, limit: options.limit + more, isGenerous: true });
  return [...usual, ...wider.filter(({ paper }) => !has.has(paper)).slice(0, more)];
}

/** Topics that papers carry are surer than those that follow from words. */
function isCarried(facts: PaperFacts, { kind, text }: Subject): boolean {
  return kind !== 'topic' || findName(facts.topics, text).length > 0;
}

function timeOf({ weeks, hours }: PlanQuery): StudyTime {
  return { ...(weeks === undefined ? {} : { weeks }), ...(hours === undefined ? {} : { hoursPerWeek: hours }) };
}

function insteads(chosen: readonly StudyPaper[]): number[] {
  return chosen.flatMap(({ insteadOf }) => insteadOf ?? []);
}

function sumOf(papers: readonly number[], hoursOf: (paper: number) => number): number {
  return papers.reduce((sum, paper) => sum + hoursOf(paper), 0);
}

/** The papers of the plan that each needs, without those that another one of them needs in turn. */
function needsWithin(graph: CitationGraph, facts: PaperFacts, order: readonly number[]): Map<number, number[]> {
  const rows = walkRows(graph, 'references', 'lineage');
  const needed = (paper: number): number[] =>
    order.filter((other) => rowOf(rows, paper).includes(other) && isNeeded(facts, paper, other));
  const direct = new Map(order.map((paper) => [paper, needed(paper)]));
  return new Map(
    [...direct].map(([paper, cited]) => [
      paper,
      cited.filter((one) => !cited.some((other) => direct.get(other)!.includes(one))),
    ]),
  );
}
