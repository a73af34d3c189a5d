import { configure, type Overrides, withStores } from '../../app/session.ts';
import { counted } from '../../graph/model/phrasing.ts';
import { printNumber } from '../../graph/model/print-number.ts';
import { type PruneReport, prune } from '../../ingest/index.ts';
import { confirmed } from '../run/confirm.ts';
import { print, printJson, tell } from '../run/output.ts';

export interface PruneCommandOptions extends Overrides {
  readonly yes?: boolean;
  readonly dryRun?: boolean;
  readonly json?: boolean;
}

export async function pruneCommand(options: PruneCommandOptions): Promise<void> {
  await withStores(configure(options), { create: false }, async (stores) => {
    const planned = await prune(stores, { dry: true });
    if (options.json !== true) print(describePlan(planned));
    const isAgreed = planned.papers + planned.records > 0 && options.dryRun !== true && (await agreed(options));
    const report = isAgreed ? await prune(stores, { dry: false }) : planned;
    if (options.json === true) printJson({ ...report, removed: isAgreed });
    else if (isAgreed) tell(`Removed ${counted(report.papers, 'paper')}.`);
  });
}

async function agreed({ yes, json }: PruneCommandOptions): Promise<boolean> {
  if (yes === true || (json !== true && (await confirmed('Remove them?')))) return true;
  tell('Nothing was removed. To remove them: stemma prune --yes');
  return false;
}

function describePlan({ papers, citations, records, kept, examples }: PruneReport): string {
  const stays = `${counted(kept.papers, 'paper')} with ${counted(kept.citations, 'citation')} stay`;
  if (papers + records === 0) return `Every paper belongs to a list or a collection; ${stays}.`;
  const shown = examples.map(({ id, title, year }) => `  ${id}  ${title}${year === null ? '' : ` (${year})`}`);
  const more = papers > examples.length ? [`  and ${printNumber(papers - examples.length)} more`] : [];
  const told = `No list or collection leads to ${counted(papers, 'paper')} (${counted(records, 'record')}, ${counted(citations, 'citation')}):`;
  return [told, ...shown, ...more, `${stays}.`].join('\n');
}
