/** A study plan, by stages. */
import { describePaper, type Plan, planRows, totalHours, weekAndHours } from '../../../graph/index.ts';
import { withOpening } from './opening.ts';

export function planInWords(plan: Plan): string {
  const { goal, stages, weeks, left } = plan;
  const lines = [`${goal.text}: about ${totalHours(plan)} hours of reading`];
  for (const stage of stages) {
    lines.push('', stage.title);
    for (const row of planRows(stage, weeks)) {
      lines.push(`  ${row.name}${weekAndHours(row)}`, `      ${row.why}`);
      if (row.url !== undefined) lines.push(`      ${row.url}`);
      if (row.paper?.zotero !== undefined) lines.push(`      ${row.paper.zotero}`);
      for (const { text, url } of row.companions) lines.push(`      also: ${text} ${url}`);
    }
  }
  if (left.length > 0) lines.push('', `No time for: ${left.map(({ paper }) => describePaper(paper)).join('; ')}`);
  return withOpening(plan, lines.join('\n'));
}
