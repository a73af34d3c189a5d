/** `stemma prune`: shows the papers that no list or collection leads to, then removes them. */

import { printable } from '../../app/printable.ts';
import { closeStores, configure, type Overrides, openStores } from '../../app/session.ts';
import { counted } from '../../graph/model/phrasing.ts';
import { printNumber } from '../../graph/model/print-number.ts';
import { type PruneReport, prune } from '../../ingest/index.ts';
import { confirmed } from '../run/confirm.ts';

export interface PruneCommandOptions extends Overrides {
  readonly yes?: boolean;
  readonly dryRun?: boolean;
  readonly json?: boolean;
}

export async function pruneCommand(options: PruneCommandOptions): Promise<void> {
  const stores = await openStores(configure(options), { create: false });
  try {
    const planned = await prune(stores, { dry: true });
    if (options.json !== true) process.stdout.write(describePlan(planned));
    const isAgreed = planned.papers + planned.records > 0 && options.dryRun !== true && (await agreed(options));
    const report = isAgreed ? await prune(stores, { dry: false }) : planned;
    if (options.json === true) process.stdout.write(`${JSON.stringify({ ...report, removed: isAgreed })}\n`);
    else if (isAgreed) process.stderr.write(`Removed ${counted(report.papers, 'paper')}.\n`);
  } finally {
    await closeStores(stores);
  }
}

async function agreed({ yes, json }: PruneCommandOptions): Promise<boolean> {
  if (yes === true || (json !== true && (await confirmed('Remove them?')))) return true;
  process.stderr.write(printable('Nothing was removed. To remove them: stemma prune --yes\n'));
  return false;
}

function describePlan({ papers, citations, records, kept, examples }: PruneReport): string {
  const stays = `${counted(kept.papers, 'paper')} with ${counted(kept.citations, 'citation')} stay`;
  if (papers + records === 0) return `Every paper belongs to a list or a collection; ${stays}.\n`;
  const shown = examples.map(({ id, title, year }) => `  ${id}  ${title}${year === null ? '' : ` (${year})`}`);
  const more = papers > examples.length ? [`  and ${printNumber(papers - examples.length)} more`] : [];
  const told = `No list or collection leads to ${counted(papers, 'paper')} (${counted(records, 'record')}, ${counted(citations, 'citation')}):`;
  return `${[told, ...shown, ...more, `${stays}.`].join('\n')}\n`;
}
