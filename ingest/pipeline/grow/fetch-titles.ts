/** Fetches the records, and so the titles, of works that are known only from references. */
import type { Stores } from '../../library/stores.ts';
import { stageProgress } from '../../progress.ts';
import type { IngestOptions, IngestReport } from '../ingest.ts';
import { findCitedRecords, mostCitedStubs, usualCitedWorks } from '../online/cited-records.ts';
import { type GrowthRequest, startAsking, storeGrowth } from './growth.ts';

export interface WantedTitles {
  /** Ids or aliases; absent: the most cited works. */
  readonly papers?: readonly string[] | undefined;
  /** How many of the most cited works. */
  readonly limit?: number | undefined;
}

export interface TitlesReport extends IngestReport {
  /** Works that were asked for, and how many of them have a record now. */
  readonly titles: { readonly asked: number; readonly found: number };
}

export async function fetchTitles(
  stores: Stores,
  request: GrowthRequest & WantedTitles,
  options: IngestOptions = {},
): Promise<TitlesReport> {
  const { library } = stores;
  const { papers: ids, limit = usualCitedWorks, sources } = request;
  const papers =
    ids === undefined
      ? mostCitedStubs(library, limit)
      : [...library.papers.find(ids).values()].filter(({ status }) => status === 'stub');
  const asking = startAsking(options);
  const findings = await findCitedRecords(library, papers, sources, asking, stageProgress('expand', options.onEvent));
  const report = await storeGrowth(stores, request, { ...findings, stages: asking.stages.counts }, options);
  const after = [...library.papers.find(papers.map(({ id }) => id)).values()];
  return { ...report, titles: { asked: papers.length, found: after.filter(({ status }) => status === 'full').length } };
}
