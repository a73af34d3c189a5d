/** Lists the talks, articles and papers of a plan in one shape, for every format that prints them. */
import type { Paper } from '../answers/paper.ts';
import type { Plan } from '../answers/study.ts';
import { describePaper } from '../model/paper-label.ts';
import { materialInWords } from '../model/reasons-in-words.ts';

type Stage = Plan['stages'][number];

export interface PlanRow extends Pick<Stage['papers'][number], 'hours' | 'lengthUnknown' | 'why' | 'companions'> {
  /** Absent for a talk or an article. */
  readonly paper?: Paper;
  readonly name: string;
  readonly url: string | undefined;
  /** From 1. */
  readonly week: number | undefined;
}

/** Returns the rows of a stage in reading order. */
export function planRows({ materials = [], papers }: Stage, weeks: Plan['weeks']): PlanRow[] {
  return [
    ...materials.map(({ text, url, kind, hours, week }) => ({
      name: text,
      url,
      hours,
      week,
      why: materialInWords(kind),
      companions: [],
    })),
    ...papers.map((planned) => ({
      ...planned,
      name: describePaper(planned.paper),
      url: planned.paper.read?.[0],
      week: weeks.findIndex((week) => week.papers.includes(planned.paper.id)) + 1 || undefined,
    })),
  ];
}

/** Returns ", week 2, 1.25 h", leaving out unknown parts. Hours come in quarters and are not rounded, so that the rows add up to the total. */
export function weekAndHours({ week, hours, lengthUnknown }: PlanRow, unit = 'h'): string {
  return `${week === undefined ? '' : `, week ${week}`}${lengthUnknown ? '' : `, ${hours} ${unit}`}`;
}

/** The hours of a plan; whole ones if the length of some paper is unknown. */
export function totalHours({ hours, stages }: Pick<Plan, 'hours' | 'stages'>): number {
  return stages.some(({ papers }) => papers.some(({ lengthUnknown }) => lengthUnknown)) ? Math.round(hours) : hours;
}
