/**
 * What to read to understand a paper or topic: few papers, each with its reason, in stages and weeks. Toward older papers for a
 * paper, within itself for a topic. The goal stands in its own plan.
 */

import type { Material, Plan, Subject } from '../../../answers/study.ts';
import { type CitationGraph, recordedPapers } from '../../../lineage/arrays/citation-graph.ts';
import { rowOf, walkRows } from '../../../lineage/arrays/walk-rows.ts';
import type { PaperFacts } from '../../../lineage/facts/paper-facts.ts';
import { withFoundations } from '../../../lineage/study/paper-foundations.ts';
import { planTree, stageTrees } from '../../../lineage/study/plan-tree.ts';
import { papersBeforeGoal, type StudyPaper } from '../../../lineage/study/study-choice.ts';
import { hasKnownLength, isConsulted, isNeeded, studyHours } from '../../../lineage/study/study-order.ts';
import { affordable, evenWeeks, type StudyTime, studyWeeks } from '../../../lineage/study/study-weeks.ts';
import { ofTopic, papersOfTopic, type TopicOptions } from '../../../lineage/study/topic-choice.ts';
import { labelOf } from '../../../model/paper-label.ts';
import type { System } from '../../../model/system.ts';
import { nameVariants } from '../../../questions/names.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import { type LoadedGraph, numberOf, scopeIfAny } from '../../memory/loaded-graph.ts';
import { findPapers, papersIfThere } from '../../names/find-papers.ts';
import { systemsByPaper } from '../../names/known-systems.ts';
import { onlyPaper, subjectTopic, typicalPaper } from '../../names/topic-papers.ts';
import { completenessOf } from '../../papers/completeness.ts';
import { companionsOf, listedPapers } from '../../papers/listed-papers.ts';
import { NumberedPapers } from '../../papers/numbered-papers.ts';
import { courseFor } from './course.ts';
import { PlanOrigins } from './plan-origins.ts';
import { stagesOf, type TopicQuestions } from './stage-titles.ts';
import type { StudyWishes, Syllabus, SyllabusStage } from './syllabus.ts';
import { StudyReasons } from './why-study.ts';

export interface PlanQuery {
  readonly of: Subject;
  readonly weeks?: number;
  /** A week. */
  readonly hours?: number;
  /** Ids of papers that the reader knows, also of some that this graph does not have. */
  readonly known?: readonly string[];
  /** Papers that the plan must contain; of a topic, its most typical one. */
  readonly include?: readonly Subject[];
  readonly skip?: readonly Subject[];
  /** Papers beyond those that a teacher would name. */
  readonly more?: number;
}

/** What is known beside the graph. */
export interface PlanHelp {
  /** With the ids that their papers have in the graph. */
  readonly systems?: readonly System[];
  readonly questions?: TopicQuestions | undefined;
}

/** A paper's number, a talk or an article. */
type Item = number | Material;

/** @throws StemmaError `not-found` for a paper of the goal, or one to include */
export async function planFor(
  store: GraphStore,
  loaded: LoadedGraph,
  query: PlanQuery,
  help: PlanHelp = {},
): Promise<Plan> {
  const { graph } = loaded;
  const facts = await loaded.facts([]);
  const wishes = await wishesOf(store, loaded, query);
  const isCourse = query.of.kind === 'section' && wishes.topic.members.size > 1;
  const { goal, chosen, left, stages } = isCourse
    ? await courseFor(store, loaded, nameVariants(query.of.text)[0]!.text, wishes)
    : syllabusFor(graph, facts, wishes, help);
  const whole = [...stages.flatMap((stage) => stage.papers), ...(goal === null ? [] : [goal])];
  const tree = isCourse
    ? stageTrees(
        graph,
        facts,
        stages.map((stage) => stage.papers),
      )
    : planTree(graph, facts, whole, new Set([...wishes.known, ...insteads(chosen)]));
  const papers = await NumberedPapers.fetch(store, loaded, [...whole, ...tree.basis, ...left, ...insteads(chosen)]);
  const origins = await PlanOrigins.load(store, { graph, facts, papers, tree });
  const reasons = await StudyReasons.load(store, papers, facts, { goal, chosen, topic: wishes.topic });
  const needs = needsWithin(graph, facts, whole);
  const all =
    goal === null ? stages : [...stages, { title: labelOf(papers.paper(goal)), papers: [goal], materials: [] }];

  const hoursOf = (item: Item): number => (typeof item === 'number' ? studyHours(facts, item) : item.hours);
  const items = all.flatMap((stage) => [...stage.materials, ...stage.papers]);
  const weeks =
    isCourse && query.weeks !== undefined
      ? evenWeeks(items, query.weeks, hoursOf)
      : studyWeeks(items, wishes.time, hoursOf);
  const toEntry = async (paper: number) => ({
    paper: papers.paper(paper),
    hours: hoursOf(paper),
    ...(hasKnownLength(facts, paper) ? {} : { lengthUnknown: true as const }),
    why: reasons.of(paper),
    ...(isConsulted(facts, paper) ? { consult: true as const } : {}),
    needs: papers.ids(needs.get(paper)!),
    ...origins.of(paper),
    listed: wishes.listed.has(paper),
    companions: await companionsOf(store, loaded, paper),
  });
  const toStage = async ({ title, materials, papers: own }: SyllabusStage) => ({
    title,
    ...(materials.length === 0 ? {} : { materials: materials.map((material) => withWeek(material, weeks)) }),
    papers: await Promise.all(own.map(toEntry)),
  });
  return {
    goal: query.of,
    hours: sumOf(items, hoursOf),
    stages: await Promise.all(all.map(toStage)),
    basis: tree.basis.map((paper) => {
      const easier = chosen.find(({ insteadOf }) => insteadOf === paper);
      const toldBy = easier === undefined ? {} : { toldBy: papers.id(easier.paper) };
      return { paper: papers.paper(paper), ...origins.of(paper), ...toldBy };
    }),
    weeks: weeks.map((week) => ({
      papers: papers.ids(week.filter((item) => typeof item === 'number')),
      hours: sumOf(week, hoursOf),
    })),
    left: left.map((paper) => ({
      paper: papers.paper(paper),
      why: `No time for it${hasKnownLength(facts, paper) ? `: about ${hoursOf(paper)} hours` : ''}.`,
    })),
    completeness: completenessOf(whole.map((paper) => papers.paper(paper))),
    ...scopeIfAny(loaded),
  };
}

async function wishesOf(store: GraphStore, loaded: LoadedGraph, query: PlanQuery): Promise<StudyWishes> {
  const known = await papersIfThere(store, query.known ?? []);
  const skipped = await findPapers(store, query.skip?.map(typicalPaper) ?? []);
  const listed = await listedPapers(store, loaded);
  return {
    topic: await subjectTopic(store, loaded, query.of),
    known: new Set(known.flatMap(({ id }) => loaded.graph.ids.numberOf(id) ?? [])),
    included: (await findPapers(store, query.include?.map(typicalPaper) ?? [])).map(({ id }) => numberOf(loaded, id)),
    skipped: new Set(skipped.flatMap(({ id }) => loaded.graph.ids.numberOf(id) ?? [])),
    listed,
    preferred: 2 * listed.size < recordedPapers(loaded.graph).length ? listed : new Set(),
    time: timeOf(query),
    more: query.more ?? 0,
  };
}

/** Chooses the few papers that lead to one paper, or that make a topic. */
function syllabusFor(
  graph: CitationGraph,
  facts: PaperFacts,
  { topic, known, included, skipped, preferred, time, more }: StudyWishes,
  { systems = [], questions }: PlanHelp,
): Syllabus {
  const goal = onlyPaper(topic);
  const counts = systemsByPaper(systems);
  const systemsOn = (paper: number): number => counts.get(graph.ids.at(paper)) ?? 0;
  const choose = (options: TopicOptions) =>
    goal === null ? ofTopic(graph, facts, topic, options) : withFoundations(graph, facts, goal, options);
  const limit = goal === null ? papersOfTopic[topic.isCurated ? 'curated' : 'other'] : papersBeforeGoal;
  const choice = chooseWith(choose, { limit, known, systemsOn, listed: preferred }, more, skipped);
  const named = included.filter((paper) => paper !== goal && !skipped.has(paper));
  const optional = choice.filter(({ paper }) => !named.includes(paper));
  const fitting = affordable(optional, goal === null ? named : [...named, goal], time, (paper) =>
    studyHours(facts, paper),
  );
  const chosen: StudyPaper[] = [...named.map((paper) => ({ paper, worth: 0 })), ...fitting.chosen];
  // Labelled papers have levels of difficulty, which place an overview better.
  const placed = topic.isCurated ? chosen.map(({ part: _, ...paper }) => paper) : chosen;
  const stages = stagesOf(graph, facts, placed, goal, questions);
  return { goal, chosen, left: fitting.left.map(({ paper }) => paper), stages };
}

function withWeek(material: Material, weeks: readonly (readonly Item[])[]): Material {
  return weeks.length === 0 ? material : { ...material, week: 1 + weeks.findIndex((week) => week.includes(material)) };
}

/** What was chosen without `more` stays, so that a plan only grows. The next best paper replaces a skipped one. */
function chooseWith(
  choose: (options: TopicOptions) => StudyPaper[],
  options: TopicOptions,
  more: number,
  skipped: ReadonlySet<number>,
): StudyPaper[] {
  const usual = choose(options);
  const kept = usual.filter(({ paper }) => !skipped.has(paper));
  const wanted = more + usual.length - kept.length;
  if (wanted === 0) return usual;
  const has = new Set([...usual.map(({ paper }) => paper), ...skipped]);
  const wider = choose({ ...options, limit: options.limit + more + skipped.size, isGenerous: true });
  return [...kept, ...wider.filter(({ paper }) => !has.has(paper)).slice(0, wanted)];
}

function timeOf({ weeks, hours }: PlanQuery): StudyTime {
  return { ...(weeks === undefined ? {} : { weeks }), ...(hours === undefined ? {} : { hoursPerWeek: hours }) };
}

function insteads(chosen: readonly StudyPaper[]): number[] {
  return chosen.flatMap(({ insteadOf }) => insteadOf ?? []);
}

function sumOf(items: readonly Item[], hoursOf: (item: Item) => number): number {
  return items.reduce((sum: number, item) => sum + hoursOf(item), 0);
}

/** The papers of the plan that each needs, without those that another one of them needs in turn. */
function needsWithin(graph: CitationGraph, facts: PaperFacts, order: readonly number[]): Map<number, number[]> {
  const rows = walkRows(graph, 'references', 'lineage');
  const needed = (paper: number): number[] =>
    order
      .slice(0, order.indexOf(paper))
      .filter((other) => rowOf(rows, paper).includes(other) && isNeeded(facts, paper, other));
  const direct = new Map(order.map((paper) => [paper, needed(paper)]));
  return new Map(
    [...direct].map(([paper, cited]) => [
      paper,
      cited.filter((one) => !cited.some((other) => direct.get(other)!.includes(one))),
    ]),
  );
}
