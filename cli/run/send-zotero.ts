/** `stemma export --send zotero`. */
import type { Config } from '../../app/config.ts';
import { zoteroOf } from '../../app/online.ts';
import type { StoredPaper } from '../../graph/index.ts';
import { counted } from '../../graph/model/phrasing.ts';
import { printNumber } from '../../graph/model/print-number.ts';
import { addLacking, planSending } from '../../ingest/index.ts';
import { confirmed } from './confirm.ts';
import { exitCodes } from './exit-codes.ts';
import { tell } from './output.ts';

/** Asks first at a terminal, because the target is whatever is selected in Zotero's window. */
export async function sendToZotero(config: Config, papers: readonly StoredPaper[]): Promise<void> {
  const zotero = zoteroOf(config);
  const plan = await planSending(zotero, papers);
  const { lacking, owned, untitled, target } = plan;
  if (owned > 0) tell(`Zotero has ${printNumber(owned)} of ${counted(papers.length, 'paper')} already.`);
  if (untitled > 0) tell(`Left out for lack of a title: ${untitled}. stemma fetch-titles fetches titles.`);
  if (lacking.length === 0) return tell('Nothing to add.');
  tell(`Adding ${counted(lacking.length, 'paper')} to ${target}, which is selected in Zotero.`);
  if (process.stdin.isTTY && process.stderr.isTTY && !(await confirmed('Go on?'))) return tell('Nothing was added.');
  const added = await addLacking(zotero, plan);
  tell(`Added ${counted(added, 'item')}.`);
  if (added < lacking.length) process.exitCode = exitCodes.partsMissing;
}
