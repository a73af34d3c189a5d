/** How far the reader is with a plan. */
import { pictureLabels } from '../../../graph/layout/picture-labels.ts';
import type { Plan } from '../../api/client.ts';

export type PlannedPaper = Plan['stages'][number]['papers'][number];
export type Material = NonNullable<Plan['stages'][number]['materials']>[number];

export interface Progress {
  readonly papers: number;
  readonly read: number;
  readonly hours: number;
  readonly hoursLeft: number;
  /** Id of the first paper that was not read; null: all were. */
  readonly next: string | null;
}

export function planProgress({ stages }: Pick<Plan, 'stages'>, read: ReadonlySet<string>): Progress {
  const papers = stages.flatMap((stage) => stage.papers);
  const left = papers.filter(({ paper }) => !read.has(paper.id));
  // Talks and articles come before their stage's papers, and count as done once one of these is read.
  const unbegun = stages.filter((stage) => stage.papers.every(({ paper }) => !read.has(paper.id)));
  const materialsOf = (some: Plan['stages']) => some.flatMap(({ materials = [] }) => materials);
  const hoursOf = (some: readonly (PlannedPaper | Material)[]) => some.reduce((sum, { hours }) => sum + hours, 0);
  return {
    papers: papers.length,
    read: papers.length - left.length,
    hours: hoursOf([...papers, ...materialsOf(stages)]),
    hoursLeft: hoursOf([...left, ...materialsOf(unbegun)]),
    next: left[0]?.paper.id ?? null,
  };
}

/** The number of each paper in reading order, from 1: it joins list and picture. */
export function readingPlaces({ stages }: Pick<Plan, 'stages'>): ReadonlyMap<string, number> {
  return new Map(stages.flatMap(({ papers }) => papers.map(({ paper }) => paper.id)).map((id, at) => [id, at + 1]));
}

/** "Week 1", "Weeks 2–3"; empty without weeks. */
export function weeksOf(
  papers: readonly PlannedPaper[],
  weeks: Plan['weeks'],
  materials: readonly Material[] = [],
): string {
  const numbers = papers.map(({ paper }) => weeks.findIndex((week) => week.papers.includes(paper.id)) + 1);
  const known = [...numbers, ...materials.map(({ week = 0 }) => week)].filter((number) => number > 0);
  if (known.length === 0) return '';
  const [first, last] = [Math.min(...known), Math.max(...known)];
  return first === last ? `Week ${first}` : `Weeks ${first}–${last}`;
}

/** "3 h", "1.25 h", "15 min". Not rounded, so that the rows add up to the total. */
export function inHours(hours: number): string {
  if (hours < 0.9) return `${Math.round(hours * 60)} min`;
  return `${hours} h`;
}

/** What each paper of the plan is called, in list and picture alike. */
export function planLabels({ stages, basis }: Pick<Plan, 'stages' | 'basis'>): ReadonlyMap<string, string> {
  return pictureLabels([...basis, ...stages.flatMap(({ papers }) => papers)].map(({ paper }) => paper));
}
