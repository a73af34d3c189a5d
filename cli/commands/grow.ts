/** `stemma expand`, `stemma fetch-titles`, `stemma update` and `stemma demo`. */
import type { Config } from '../../app/config.ts';
import {
  expandPapers,
  fetchCitedTitles,
  type GrowOptions,
  isIncomplete,
  type Noted,
  updatePapers,
} from '../../app/grow.ts';
import { bundledPlan, executePlan, fetchOptions } from '../../app/ingest-plan.ts';
import { configure, type Overrides, withStores } from '../../app/session.ts';
import { selectedPapers } from '../../graph/export/export-selection.ts';
import { namedPaper } from '../../graph/index.ts';
import { counted } from '../../graph/model/phrasing.ts';
import {
  fetchPaperPdfs,
  hasDemo,
  type IngestOptions,
  type IngestReport,
  removeDemo,
  type Stores,
} from '../../ingest/index.ts';
import { withEngine } from '../run/asking.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { withProgress } from '../run/ingesting.ts';
import { printResult, tell } from '../run/output.ts';
import { describeExpansion, describeTitles, describeUpdate } from '../text/growth-text.ts';
import { describeReport } from '../text/report.ts';

interface Options extends Overrides, Pick<GrowOptions, 'sources' | 'refresh'> {
  readonly json?: boolean;
}

export async function expandCommand(
  names: readonly string[],
  options: Options & { readonly citations?: number; readonly references?: boolean; readonly pdfs?: boolean },
): Promise<void> {
  const ids = await withEngine(options, async (engine) => {
    // An imported paper's id may be any text.
    const known = await engine.store.resolve(names);
    return Promise.all(names.map(async (name) => known.get(name) ?? (await namedPaper(engine, name)).id));
  });
  if (options.pdfs === true) return readPdfs(ids, options);
  const report = await run(options, (config, stores, hooks) =>
    expandPapers(config, stores, ids, { ...options, ...hooks }),
  );
  printGrowth(options, report, describeExpansion(report));
}

async function readPdfs(ids: readonly string[], options: Options): Promise<void> {
  const report = await run(options, ({ home, offline }, stores, hooks) =>
    fetchPaperPdfs(stores, ids, { home, offline, ...fetchOptions(), ...hooks }),
  );
  printResult(options, report, describeReport(report).trimEnd());
  if (report.fetchedPdfs?.failed.length !== 0) process.exitCode = exitCodes.partsMissing;
}

export async function fetchTitlesCommand(
  options: Options & { readonly ids?: readonly string[]; readonly ask?: readonly string[]; readonly limit?: number },
): Promise<void> {
  const { ids, ask } = options;
  const selection = ids ? { papers: ids } : ask && { question: ask.join(' '), thisYear: new Date().getFullYear() };
  const papers =
    selection && (await withEngine(options, (engine) => selectedPapers(engine, selection, { isGraph: false }))).ids;
  const report = await run(options, (config, stores, hooks) =>
    fetchCitedTitles(config, stores, { ...options, ...hooks, papers }),
  );
  printGrowth(options, report, describeTitles(report));
}

export async function updateCommand(options: Options): Promise<void> {
  const report = await run(options, (config, stores, hooks) => updatePapers(config, stores, { ...options, ...hooks }));
  printGrowth(options, report, describeUpdate(report));
}

export async function addDemoCommand(options: Options): Promise<void> {
  const report = await run({ ...options, create: true }, async ({ home }, stores, hooks) =>
    executePlan(stores, await bundledPlan(), { ...hooks, home, always: true }),
  );
  printResult(options, report, describeReport(report!).trimEnd());
}

export async function removeDemoCommand(options: Options): Promise<void> {
  const report = await run({ ...options, create: true }, async (_, stores, hooks) => ({
    removed: hasDemo(stores.library),
    ...(await removeDemo(stores, hooks)),
  }));
  const done = report.removed ? 'Removed the demo' : 'The demo is not in this graph';
  printResult(options, report, `${done}. The graph has ${counted(report.papers, 'paper')}. To add it: stemma demo add`);
}

async function run<T>(
  options: Options & { readonly create?: boolean },
  work: (config: Config, stores: Stores, hooks: Required<IngestOptions>) => Promise<T>,
): Promise<T> {
  const config = configure(options);
  return withStores(config, { create: options.create === true }, (stores) =>
    withProgress(options.json === true, (hooks) => work(config, stores, hooks)),
  );
}

function printGrowth(options: Options, report: Noted<IngestReport>, text: string): void {
  printResult(options, report, text);
  if (options.json !== true) tell(...report.notes);
  if (isIncomplete(report)) process.exitCode = exitCodes.partsMissing;
}
