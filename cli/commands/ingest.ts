/** `stemma ingest`: reading lists into the graph. */

import { bundledPlan, type IngestPlan, listsPlan } from '../../app/ingest-plan.ts';
import { describeOnline, type Online, type OnlineOptions, withOnline } from '../../app/online.ts';
import { configure, type Overrides, withStores } from '../../app/session.ts';
import { isUnrelated } from '../../app/unrelated-list.ts';
import { type GraphStore, StemmaError } from '../../graph/index.ts';
import { isZotero, planRequest, type Stores } from '../../ingest/index.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { runPlan } from '../run/ingesting.ts';
import { type JsonOption, printJson, printResult, tell } from '../run/output.ts';
import { describePlan } from '../text/plan-text.ts';
import { describeReport } from '../text/report.ts';

export interface IngestCommandOptions extends Overrides, OnlineOptions {
  readonly bundled?: boolean;
  readonly bibliography?: readonly string[];
  readonly format?: string;
  readonly allowPrivate?: boolean;
  readonly names: boolean;
  readonly pdfs?: boolean;
  readonly bundledLookup?: boolean;
  /** The file of a list that was sent to the server. */
  readonly posted?: string;
  readonly json?: boolean;
  /** Only say what would be asked. */
  readonly plan?: boolean;
}

export async function ingestCommand(lists: readonly string[], options: IngestCommandOptions): Promise<void> {
  const hasLists = lists.length > 0 || options.posted !== undefined;
  if (!hasLists && options.bundled !== true) {
    throw new StemmaError('wrong-use', 'stemma ingest needs a reading list.', { hint: listHint(options) });
  }
  const forLists = ['bibliography', 'format', 'allowPrivate', 'pdfs'] as const;
  const idle = forLists.find((name) => options[name] !== undefined) ?? (options.names ? undefined : 'no-names');
  if (!hasLists && idle !== undefined) {
    const option = idle.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    throw new StemmaError('wrong-use', `--${option} goes with lists; --bundled has none of its own.`);
  }
  const config = configure(options);
  await withOnline(config, options, async (online) => {
    const plans = options.bundled === true ? [await bundledPlan(online)] : [];
    const pdfs = options.pdfs === true ? config : undefined;
    if (hasLists)
      plans.push(await listsPlan(lists, { ...options, bibliographies: options.bibliography, pdfs, online }));
    if (options.plan === true) return tellPlans(plans, online, options);
    await withStores(config, { create: true }, async (stores) => {
      for (const plan of plans) await ingestPlan(stores, plan, online, config.home, options);
    });
  });
}

async function ingestPlan(
  stores: Stores,
  plan: IngestPlan,
  online: Online,
  home: string,
  options: IngestCommandOptions,
): Promise<void> {
  const { json = false } = options;
  const always = (options.refresh ?? options.pdfs) === true || !plan.inputs.every(({ name }) => isZotero(name));
  const report = await runPlan(stores, plan, { json, always, home });
  if (report === null) {
    const heads = stores.library.lists.heads().filter(({ origin }) => plan.inputs.some(({ name }) => name === origin));
    const lists = heads.map(({ id, title }) => ({ id, title }));
    return printResult(options, { unchanged: true, lists }, 'Nothing has changed in Zotero.');
  }
  if (report.online.missing.length > 0 || report.pdfsToRetry !== undefined) process.exitCode = exitCodes.partsMissing;
  if (json) return printJson({ ...report, counts: stores.library.works.evidenceCounts() });
  tell(...describeOnline(report.online, online));
  process.stdout.write(describeReport(report));
  if (options.bundled !== true) await offerWorkspace(stores.graph, report.lists);
}

async function offerWorkspace(graph: GraphStore, lists: readonly { readonly id: string }[]): Promise<void> {
  // Lists that are given together are meant to be together. A graph that cannot be reached is reported elsewhere.
  if (lists.length !== 1 || !(await isUnrelated(graph, lists[0]!.id).catch(() => false))) return;
  tell(
    'These papers share almost no references with your other lists. To keep them apart:',
    `  stemma workspaces create NAME, the same ingest with --workspace NAME, then stemma lists remove ${lists[0]!.id} --prune`,
  );
}

/** Options that take several words take the list as well when it stands behind them. */
function listHint({ sources, bibliography }: IngestCommandOptions): string {
  const taken = sources === undefined ? bibliography : sources;
  if (taken !== undefined && taken.length > 0) {
    const name = sources === undefined ? '--bibliography' : '--sources';
    return `${name} takes all words that follow it (${taken.join(' ')}). Put the list before it.`;
  }
  return 'For example: stemma ingest README.md. The bundled list and collection: stemma ingest --bundled.';
}

/** Nothing is asked and nothing stored. */
async function tellPlans(plans: readonly IngestPlan[], { open }: Online, options: JsonOption): Promise<void> {
  for (const plan of plans) {
    const requests = await planRequest(await plan.request());
    printResult(options, requests, describePlan(requests, open.budgets, open.clock.now()).trimEnd());
  }
}
