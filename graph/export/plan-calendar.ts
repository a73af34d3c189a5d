/**
 * A study plan as a calendar (RFC 5545). Each paper is one entry over the days that its share of the week's hours takes; it blocks
 * no time, because nobody knows at which hour the reader reads.
 */
import type { Plan } from '../index.ts';
import { type PlanRow, planRows } from './plan-rows.ts';

const daysOfWeek = 7;
/** Octets of a line, without its break. */
const longestLine = 75;

/** Begins on the next Monday, or today if this is one. A plan without weeks gives one paper a week. */
export function planCalendar(plan: Plan, now: Date): string {
  const rows = plan.stages.flatMap((stage) => planRows(stage, plan.weeks));
  const weeks =
    plan.weeks.length > 0
      ? plan.weeks.map((_, at) => rows.filter(({ week }) => week === at + 1))
      : rows.map((row) => [row]);
  const monday = now.getDate() + ((8 - now.getDay()) % daysOfWeek);
  const dateOf = (day: number) => icsDate(new Date(now.getFullYear(), now.getMonth(), monday + day));
  const entries = weeks.flatMap((own, week) =>
    daysFor(own).map(({ paper, from, to }) =>
      entry(plan, paper, [dateOf(daysOfWeek * week + from), dateOf(daysOfWeek * week + to)], now),
    ),
  );
  const lines = [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Stemma//Reading plan//EN',
    `X-WR-CALNAME:${escaped(`Reading: ${plan.goal.text}`)}`,
    ...entries.flat(),
    'END:VCALENDAR',
  ];
  return lines.map((line) => `${folded(line)}\r\n`).join('');
}

/** Each paper's first day in its week, and the first day after it. Of more than seven papers some share a day. */
function daysFor(papers: readonly PlanRow[]): { paper: PlanRow; from: number; to: number }[] {
  const all = papers.reduce((sum, { hours }) => sum + hours, 0);
  let before = 0;
  return papers.map((paper) => {
    const from = Math.min(daysOfWeek - 1, Math.round((daysOfWeek * before) / all));
    before += paper.hours;
    return { paper, from, to: Math.max(from + 1, Math.round((daysOfWeek * before) / all)) };
  });
}

function entry(
  { goal }: Plan,
  { paper, name, url, hours, lengthUnknown, why }: PlanRow,
  [start, end]: readonly [string, string],
  now: Date,
): string[] {
  const address = (paper?.read ?? [url]).find((each = '') => /^https?:\/\/[!-~]+$/i.test(each));
  return [
    'BEGIN:VEVENT',
    // The same for the same paper and goal, so that a later export moves the entry instead of adding another.
    `UID:${encodeURIComponent(`${paper?.id ?? url} for ${goal.text}`)}@stemma`,
    `DTSTAMP:${now.toISOString().replace(/[-:]|\.\d+/g, '')}`,
    `DTSTART;VALUE=DATE:${start}`,
    `DTEND;VALUE=DATE:${end}`,
    `SUMMARY:${escaped(lengthUnknown ? name : `${name}, ${hours} h`)}`,
    `DESCRIPTION:${escaped(address === undefined ? why : `${why}\n${address}`)}`,
    ...(address === undefined ? [] : [`URL:${address}`]),
    'TRANSP:TRANSPARENT',
    'END:VEVENT',
  ];
}

function icsDate(date: Date): string {
  const [year, month, day] = [date.getFullYear(), date.getMonth() + 1, date.getDate()];
  return `${year}${String(month).padStart(2, '0')}${String(day).padStart(2, '0')}`;
}

function escaped(text: string): string {
  return text
    .replace(/[\\;,]/g, '\\$&')
    .replace(/\r\n?|\n/g, '\\n')
    .replace(/\p{Cc}/gu, ' ');
}

/** Lines go on after a break and a space; no character is cut in two. */
function folded(line: string): string {
  let length = 0;
  let text = '';
  for (const char of line) {
    const octets = Buffer.byteLength(char);
    if (length + octets > longestLine) {
      text += '\r\n ';
      length = 1;
    }
    text += char;
    length += octets;
  }
  return text;
}
