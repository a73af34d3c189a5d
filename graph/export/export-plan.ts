/** A study plan to take along: as text with check boxes, as a calendar, as references, as data. */
import type { Plan, StoredPaper } from '../index.ts';
import { formatInfo } from './export-formats.ts';
import { exportPapers } from './export-papers.ts';
import { planCalendar } from './plan-calendar.ts';

export const planFormats = ['json', 'md', 'ics', 'bibtex'] as const;
export type PlanFormat = (typeof planFormats)[number];

/** What a browser and a shell need to know of each format. */
export const planFormatInfo: Readonly<Record<PlanFormat, { mediaType: string; extension: string }>> = {
  json: { mediaType: 'application/json; charset=utf-8', extension: 'json' },
  md: formatInfo.md,
  ics: { mediaType: 'text/calendar; charset=utf-8', extension: 'ics' },
  bibtex: formatInfo.bibtex,
};

/** Ids of the papers of a plan, in reading order. */
export function plannedIds({ stages }: Pick<Plan, 'stages'>): string[] {
  return stages.flatMap(({ papers }) => papers.map(({ paper }) => paper.id));
}

/**
 * @param stored the papers of the plan with all that references need
 * @param now the calendar begins on the next Monday, or today if this is one
 */
export async function exportPlan(
  plan: Plan,
  format: PlanFormat,
  stored: readonly StoredPaper[],
  now: Date,
): Promise<string> {
  switch (format) {
    case 'json':
      return `${JSON.stringify(plan)}\n`;
    case 'md':
      return (await import('./plan-markdown.ts')).planMarkdown(plan);
    case 'ics':
      return planCalendar(plan, now);
    case 'bibtex':
      return exportPapers(stored, 'bibtex');
  }
}
