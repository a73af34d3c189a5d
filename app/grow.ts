/** Grows a stored graph from the networked sources. Each function opens and closes them. */
import { type ExpandOptions, expandDirections, expandOptions, maxExpandCitations } from '../graph/answers/growth.ts';
import { isStemmaError, StemmaError } from '../graph/index.ts';
import {
  type ExpandReport,
  expand,
  fetchTitles,
  type GrowthRequest,
  type IngestOptions,
  type IngestReport,
  isZotero,
  type Stores,
  type TitlesReport,
  type UpdateReport,
  update,
  type WantedTitles,
  withPace,
  withRequests,
} from '../ingest/index.ts';
import type { Config } from './config.ts';
import { executePlan, type ListsOptions, listsPlan } from './ingest-plan.ts';
import { describeOnline, type OnlineOptions, withOnline } from './online.ts';
import type { TextInput } from './stemma.ts';

export type GrowOptions = IngestOptions & Pick<OnlineOptions, 'sources' | 'refresh'>;

/** `notes` say what the sources did not answer, and whose data were used. */
export type Noted<Report> = Report & { readonly notes: readonly string[] };

/**
 * Fetches more citing papers and the references of stored papers.
 * @param papers ids or aliases
 * @throws StemmaError `not-found`, `wrong-use`; `source-unavailable` offline
 */
export async function expandPapers(
  config: Config,
  stores: Stores,
  papers: readonly string[],
  options: ExpandOptions & GrowOptions = {},
): Promise<Noted<ExpandReport>> {
  if (!expandOptions.shape.citations.safeParse(options.citations).success) {
    throw new StemmaError('wrong-use', `citations: expected a whole number from 0 to ${maxExpandCitations}.`);
  }
  return withSources(config, options, (request, hooks) =>
    expand(stores, { ...request, papers, ...expandDirections(options) }, hooks),
  );
}

/**
 * Fetches the records of works that are known only from references.
 * @throws StemmaError `wrong-use`; `source-unavailable` offline
 */
export async function fetchCitedTitles(
  config: Config,
  stores: Stores,
  options: WantedTitles & GrowOptions,
): Promise<Noted<TitlesReport>> {
  const { papers, limit } = options;
  if (limit !== undefined && !(Number.isSafeInteger(limit) && limit > 0))
    throw new StemmaError('wrong-use', '--limit: expected a whole number above 0.');
  return withSources(config, options, (request, hooks) => fetchTitles(stores, { ...request, papers, limit }, hooks));
}

/**
 * Reads what has changed in Zotero, then fetches the papers that have come to cite the listed ones since the last check.
 * @param options.zotero false: Zotero is not asked
 * @throws StemmaError `source-unavailable` offline, unless a list is from Zotero
 */
export async function updatePapers(
  config: Config,
  stores: Stores,
  options: GrowOptions & { readonly zotero?: boolean } = {},
): Promise<Noted<UpdateReport>> {
  const lists = stores.library.lists.heads().filter(({ origin }) => options.zotero !== false && isZotero(origin));
  const notes: string[] = [];
  for (const list of lists) notes.push(await readAgain(config, stores, list, options));
  const how = { ...options, refresh: true, worksOffline: lists.length > 0 };
  const report = await withSources(config, how, (request, hooks) => update(stores, request, hooks));
  return { ...report, notes: [...notes, ...report.notes] };
}

/** Ingests a list again if it has changed. @returns a note on the outcome: a closed Zotero does not stop an update */
async function readAgain(
  config: Config,
  stores: Stores,
  { origin, title }: { readonly origin: string; readonly title: string },
  { sources, onEvent = () => {}, signal = new AbortController().signal }: GrowOptions,
): Promise<string> {
  return withOnline(config, { sources }, async (online) => {
    const plan = await listsPlan([origin], { online }).catch((error: unknown) => {
      if (isStemmaError(error)) return error;
      throw error;
    });
    if (isStemmaError(plan)) return `The list "${title}" was not read again. ${plan.message} ${plan.hint ?? ''}`.trim();
    const report = await executePlan(stores, plan, { onEvent, signal, always: false, home: config.home });
    if (report === null) return `The list "${title}" has not changed.`;
    return [`The list "${title}" was read again.`, ...describeOnline(report.online, online)].join('\n');
  });
}

/** Ingests what `stemma ingest` takes, and texts, even if they were ingested before. */
export function ingestInputs(
  config: Config,
  stores: Stores,
  inputs: readonly (string | TextInput)[],
  options: Required<IngestOptions> & OnlineOptions & Pick<ListsOptions, 'bundledLookup'>,
): Promise<Noted<IngestReport>> {
  return withOnline(config, options, async (online) => {
    const plan = await listsPlan(inputs, { online, bundledLookup: options.bundledLookup });
    const report = (await executePlan(stores, plan, { ...options, always: true, home: config.home }))!;
    return { ...report, notes: describeOnline(report.online, online) };
  });
}

async function withSources<Report extends IngestReport>(
  config: Config,
  {
    sources: names,
    refresh = false,
    onEvent = () => {},
    signal,
    worksOffline,
  }: GrowOptions & { worksOffline?: boolean },
  work: (request: GrowthRequest, hooks: IngestOptions) => Promise<Report>,
): Promise<Noted<Report>> {
  if (config.offline && !worksOffline) {
    throw new StemmaError('source-unavailable', 'Nothing was fetched: Stemma runs offline.', {
      hint: 'Run it without STEMMA_OFFLINE.',
    });
  }
  return withOnline(config, { refresh, sources: names }, async (online) => {
    const { sources } = online.open;
    const hooks = { onEvent: withPace(withRequests(onEvent, sources, Date.now), Date.now), ...(signal && { signal }) };
    const report = await work({ sources, home: config.home, now: new Date() }, hooks);
    return { ...report, notes: describeOnline(report.online, online) };
  });
}

/** Whether a source failed, so that the report may lack papers. */
export function isIncomplete({ online }: IngestReport): boolean {
  return online.noNetwork || online.missing.length > 0;
}
