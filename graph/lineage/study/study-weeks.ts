/** Spreads a plan over weeks, and cuts it to the time there is. */
import type { StudyPaper } from './study-choice.ts';

export interface StudyTime {
  readonly weeks?: number;
  readonly hoursPerWeek?: number;
}

/**
 * The papers for which there is time, by worth for the hour they take; `kept` are in it whatever they take.
 * @param hoursOf hours of a paper
 */
export function affordable(
  papers: readonly StudyPaper[],
  kept: readonly number[],
  { weeks, hoursPerWeek }: StudyTime,
  hoursOf: (paper: number) => number,
): { chosen: StudyPaper[]; left: StudyPaper[] } {
  if (weeks === undefined || hoursPerWeek === undefined) return { chosen: [...papers], left: [] };
  let hours = weeks * hoursPerWeek - kept.reduce((sum, paper) => sum + hoursOf(paper), 0);
  const chosen: StudyPaper[] = [];
  const left: StudyPaper[] = [];
  const forTheHour = ({ paper, worth }: StudyPaper): number => worth / hoursOf(paper);
  for (const each of [...papers].sort((a, b) => forTheHour(b) - forTheHour(a))) {
    const fits = hoursOf(each.paper) <= hours;
    (fits ? chosen : left).push(each);
    if (fits) hours -= hoursOf(each.paper);
  }
  return { chosen, left };
}

/** A week may take a little more than its hours: nobody leaves a paper for half an hour. */
const slack = 1.2;

/**
 * The order cut into weeks, none fuller than need be; empty when neither weeks nor hours are given. A long paper may take more
 * than a week's hours.
 */
export function studyWeeks<T>(
  order: readonly T[],
  { weeks, hoursPerWeek }: StudyTime,
  hoursOf: (item: T) => number,
): T[][] {
  if (order.length === 0 || (weeks === undefined && hoursPerWeek === undefined)) return [];
  const hours = order.map(hoursOf);
  const longest = Math.max(...hours);
  const all = hours.reduce((sum, each) => sum + each, 0);
  const most = weeks ?? Number.POSITIVE_INFINITY;
  // Quarters of an hour, from the fullest week that must be to all in one.
  let fullest = Math.max(longest, weeks === undefined ? slack * hoursPerWeek! : all / weeks);
  while (filled(order, hours, fullest).length > most) fullest += 0.25;
  return filled(order, hours, fullest);
}

/** Cuts the order into `weeks` parts of about equal hours, or into single items if there are fewer. */
export function evenWeeks<T>(order: readonly T[], weeks: number, hoursOf: (item: T) => number): T[][] {
  const count = Math.min(weeks, order.length);
  const perWeek = order.reduce((sum, item) => sum + hoursOf(item), 0) / count;
  const parts: T[][] = [];
  let before = 0;
  order.forEach((item, at) => {
    const isDue = before + hoursOf(item) / 2 > parts.length * perWeek;
    if (isDue || order.length - at === count - parts.length) parts.push([]);
    parts.at(-1)!.push(item);
    before += hoursOf(item);
  });
  return parts;
}

function filled<T>(order: readonly T[], hours: readonly number[], fullest: number): T[][] {
  const weeks: T[][] = [];
  let used = Number.POSITIVE_INFINITY;
  order.forEach((paper, at) => {
    if (used + hours[at]! > fullest) {
      weeks.push([]);
      used = 0;
    }
    weeks.at(-1)!.push(paper);
    used += hours[at]!;
  });
  return weeks;
}
