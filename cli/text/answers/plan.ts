/** A study plan, by stages. */
import { describePaper, type Plan } from '../../../graph/index.ts';

export function planInWords({ goal, hours, stages, weeks, left }: Plan): string {
  const week = new Map(weeks.flatMap(({ papers }, at) => papers.map((id) => [id, at + 1] as const)));
  const lines = [`${goal.text}: about ${round(hours)} hours of reading`];
  for (const { title, papers } of stages) {
    lines.push('', title);
    for (const { paper, hours: own, why, companions } of papers) {
      const when = week.has(paper.id) ? `week ${week.get(paper.id)}, ` : '';
      lines.push(`  ${describePaper(paper)}, ${when}${round(own)} h`, `      ${why}`);
      if (paper.read?.[0] !== undefined) lines.push(`      ${paper.read[0]}`);
      for (const { text, url } of companions) lines.push(`      also: ${text} ${url}`);
    }
  }
  if (left.length > 0) lines.push('', `No time for: ${left.map(({ paper }) => describePaper(paper)).join('; ')}`);
  return lines.join('\n');
}

function round(hours: number): string {
  return String(Math.round(hours * 10) / 10);
}
