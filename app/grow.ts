/** Grows a stored graph from the networked sources: `expand`, `update` and topics, with the sources opened and closed. */
import { type ExpandOptions, expandDirections, expandOptions, maxExpandCitations } from '../graph/answers/growth.ts';
import { StemmaError } from '../graph/index.ts';
import {
  type ExpandReport,
  expand,
  fetchTitles,
  type GrowthRequest,
  type IngestOptions,
  type IngestReport,
  type Stores,
  type TitlesReport,
  type UpdateReport,
  update,
  type WantedTitles,
  withPace,
  withRequests,
} from '../ingest/index.ts';
import type { Config } from './config.ts';
import { executePlan, listsPlan } from './ingest-plan.ts';
import { describeOnline, type OnlineOptions, openOnline } from './online.ts';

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
 * Fetches the papers that have come to cite the listed ones since the last check.
 * @throws StemmaError `source-unavailable` offline
 */
export function updatePapers(config: Config, stores: Stores, options: GrowOptions = {}): Promise<Noted<UpdateReport>> {
  return withSources(config, { ...options, refresh: true }, (request, hooks) => update(stores, request, hooks));
}

/**
 * Fetches a topic as `stemma ingest "topic: WORDS"` does.
 * @throws StemmaError `source-unavailable`, `not-found`, `ambiguous`
 */
export async function ingestTopic(
  config: Config,
  stores: Stores,
  words: string,
  hooks: Required<IngestOptions>,
): Promise<Noted<IngestReport>> {
  const online = openOnline(config, {});
  try {
    const plan = await listsPlan([`topic: ${words}`], {
      bibliographies: [],
      names: true,
      bundledLookup: false,
      online,
    });
    const report = (await executePlan(stores, plan, { ...hooks, always: true, home: config.home }))!;
    return { ...report, notes: describeOnline(report.online, online) };
  } finally {
    await online.open.close();
  }
}

async function withSources<Report extends IngestReport>(
  config: Config,
  { sources: names, refresh = false, onEvent = () => {}, signal }: GrowOptions,
  work: (request: GrowthRequest, hooks: IngestOptions) => Promise<Report>,
): Promise<Noted<Report>> {
  if (config.offline) {
    throw new StemmaError('source-unavailable', 'Nothing was fetched: Stemma runs offline.', {
      hint: 'Run it without STEMMA_OFFLINE.',
    });
  }
  const online = openOnline(config, { refresh, ...(names && { sources: names }) });
  const { sources, close } = online.open;
  try {
    const hooks = { onEvent: withPace(withRequests(onEvent, sources, Date.now), Date.now), ...(signal && { signal }) };
    const report = await work({ sources, home: config.home, now: new Date() }, hooks);
    return { ...report, notes: describeOnline(report.online, online) };
  } finally {
    await close();
  }
}

/** Whether a source failed, so that the report may lack papers. */
export function isIncomplete({ online }: IngestReport): boolean {
  return online.noNetwork || online.missing.length > 0;
}
