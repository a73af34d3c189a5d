/** `stemma ingest`: reading lists into the graph. */

import { bundledPlan, type IngestPlan, listsPlan } from '../../app/ingest-plan.ts';
import { describeOnline, type Online, type OnlineOptions, openOnline } from '../../app/online.ts';
import { printable } from '../../app/printable.ts';
import { closeStores, configure, type Overrides, openStores } from '../../app/session.ts';
import { isUnrelated } from '../../app/unrelated-list.ts';
import { type GraphStore, StemmaError } from '../../graph/index.ts';
import { isZotero, planRequest } from '../../ingest/index.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { runPlan } from '../run/ingesting.ts';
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
  const online = openOnline(config, options);
  const plans = [
    ...(options.bundled === true ? [await bundledPlan(online)] : []),
    ...(!hasLists
      ? []
      : [
          await listsPlan(lists, {
            bibliographies: options.bibliography ?? [],
            names: options.names,
            pdfs: options.pdfs === true ? config : undefined,
            bundledLookup: options.bundledLookup,
            format: options.format,
            online,
            allowPrivate: options.allowPrivate === true,
            posted: options.posted,
          }),
        ]),
  ];
  if (options.plan === true) return await tellPlans(plans, online, options.json === true);
  const stores = await openStores(config, { create: true });
  try {
    for (const plan of plans) {
      const always = (options.refresh ?? options.pdfs) === true || !plan.inputs.every(({ name }) => isZotero(name));
      const report = await runPlan(stores, plan, { json: options.json === true, always, home: config.home });
      if (report === null) {
        const lists = stores.library.lists
          .heads()
          .filter(({ origin }) => plan.inputs.some(({ name }) => name === origin));
        const asJson = JSON.stringify({ unchanged: true, lists: lists.map(({ id, title }) => ({ id, title })) });
        process.stdout.write(`${options.json === true ? asJson : 'Nothing has changed in Zotero.'}\n`);
        continue;
      }
      const told = describeOnline(report.online, online).map((line) => `${line}\n`);
      if (options.json !== true) process.stderr.write(printable(told.join('')));
      const asJson = () => `${JSON.stringify({ ...report, counts: stores.library.works.evidenceCounts() })}\n`;
      process.stdout.write(options.json === true ? asJson() : describeReport(report));
      if (options.json !== true && options.bundled !== true) await offerWorkspace(stores.graph, report.lists);
      if (report.online.missing.length > 0 || report.pdfsToRetry !== undefined)
        process.exitCode = exitCodes.partsMissing;
    }
  } finally {
    await online.open.close();
    await closeStores(stores);
  }
}

async function offerWorkspace(graph: GraphStore, lists: readonly { readonly id: string }[]): Promise<void> {
  // Lists that are given together are meant to be together. A graph that cannot be reached is reported elsewhere.
  if (lists.length !== 1 || !(await isUnrelated(graph, lists[0]!.id).catch(() => false))) return;
  process.stderr.write(
    printable(`These papers share almost no references with your other lists. To keep them apart:
  stemma workspaces create NAME, the same ingest with --workspace NAME, then stemma lists remove ${lists[0]!.id} --prune\n`),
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
async function tellPlans(plans: readonly IngestPlan[], { open }: Online, json: boolean): Promise<void> {
  try {
    for (const plan of plans) {
      const online = await planRequest(await plan.request());
      process.stdout.write(json ? `${JSON.stringify(online)}\n` : describePlan(online, open.budgets, open.clock.now()));
    }
  } finally {
    await open.close();
  }
}
