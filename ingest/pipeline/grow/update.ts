/**
 * Finds the works that have come to cite the user's papers since the last check. Sources index a work weeks after its
 * publication date, and filtering by the date of indexing needs a paid plan. So a work is new if it was published since the
 * last check, or if it is among the latest citers of a paper whose citation count has risen by that many.
 */

import { chunks } from '../../../graph/model/arrays.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import type { SourceRecord } from '../../evidence.ts';
import type { Library } from '../../library/library.ts';
import type { Stores } from '../../library/stores.ts';
import { stageProgress } from '../../progress.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import type { IngestOptions, IngestReport } from '../ingest.ts';
import { type CitingRequest, maxGroup } from '../online/citing-sample.ts';
import { citingWorks, seedsBySource } from '../online/citing-works.ts';
import { withEdges } from '../online/find-online.ts';
import { edgeLists } from '../online/follow-references.ts';
import { identify } from '../online/identify.ts';
import { isDemoList } from './demo.ts';
import { type GrowthRequest, nameOf, type PaperName, startAsking, storeGrowth } from './growth.ts';

export interface UpdateReport extends IngestReport {
  /** ISO date of the last complete check; before the first one, of the first ingest. */
  readonly since: string;
  /** Listed papers that a source could be asked about, and the others. */
  readonly checked: number;
  readonly unchecked: number;
  /** By how much their worldwide citation counts have risen; may be more than was fetched. */
  readonly gained: number;
  /** Those that cite the most listed papers first, then the newest. */
  readonly newPapers: readonly (PaperName & { readonly cites: readonly PaperName[] })[];
}

/** What the last complete check saw. */
interface Baseline {
  readonly since: string;
  /** Worldwide citation counts by record key. */
  readonly counts: Readonly<Record<string, number>>;
}

/** Works fetched at most: for each group of papers by date, and for each paper by its count. */
const max = { byDate: 200, byCount: 50, countRequests: 300 };

/** @param request its sources must not answer from their cache */
export async function update(
  stores: Stores,
  request: GrowthRequest,
  options: IngestOptions = {},
): Promise<UpdateReport> {
  const { library } = stores;
  const sources = request.sources.filter(({ capabilities }) => capabilities.citations === true);
  const papers = listedPapers(library);
  const groups = papers.map(({ identifiers }) => identifierKeys(identifiers));
  const asking = startAsking(options);
  const unknown = () => groups.filter((keys) => asking.found.related(keys).length === 0);
  for (const source of sources) await identify(unknown(), [source], asking);
  const seeds = [...seedsBySource(groups, sources, asking).values()].flat();
  const baseline = readBaseline(library, seeds, request.now);
  // Storing the run overwrites the records' counts: a run that fails halfway must find the same baseline again.
  await writeBaseline(library, baseline, request.now);
  const isStored = ({ key }: SourceRecord) => library.evidence.records([key]).size > 0;
  const citing = await citingWorks(groups, sources, asking, {
    requests: (own, source) => newCiterRequests(own, source, baseline).map((each) => ({ ...each, skip: isStored })),
    onProgress: stageProgress('citations', options.onEvent),
  });
  const fresh = citing.records.filter(({ identifiers }) => library.papers.find(identifierKeys(identifiers)).size === 0);
  const findings = withEdges({ stages: asking.stages.counts }, await edgeLists(seeds, asking), citing);
  const report = await storeGrowth(stores, request, findings, options);
  const { missing, noNetwork, notAsked } = report.online;
  if (seeds.length > 0 && missing.length + notAsked === 0 && !noNetwork) {
    await writeBaseline(
      library,
      { since: request.now.toISOString().slice(0, 10), counts: countsOf(seeds) },
      request.now,
    );
  }
  return {
    ...report,
    since: baseline.since,
    checked: papers.length - unknown().length,
    unchecked: unknown().length,
    gained: seeds.reduce((sum, seed) => sum + gainOf(seed, baseline), 0),
    newPapers: describeNew(library, fresh),
  };
}

/** The papers of the user's own lists; those of the demo's list when there is no other. */
function listedPapers(library: Library): StoredPaper[] {
  const all = library.lists.all();
  const lists = all.every(isDemoList) ? all : all.filter((list) => !isDemoList(list));
  const ids = lists.flatMap(({ id }) => library.lists.entries(id)).flatMap(({ papers }) => papers);
  return [...library.papers.described(ids).papers];
}

function newCiterRequests(seeds: readonly SourceRecord[], source: MetadataSource, baseline: Baseline): CitingRequest[] {
  const byCount = seeds
    .map((seed) => ({ cited: [seed.key], limit: Math.min(max.byCount, gainOf(seed, baseline)), newestFirst: true }))
    .filter(({ limit }) => limit > 0)
    .slice(-max.countRequests);
  if (source.capabilities.filtersCitations !== true) return byCount;
  const groups = [
    ...chunks(
      seeds.map(({ key }) => key),
      maxGroup,
    ),
  ];
  return [...groups.map((cited) => ({ cited, limit: max.byDate, since: baseline.since })), ...byCount];
}

function gainOf({ key, reportedCitationCount: count = 0 }: SourceRecord, { counts }: Baseline): number {
  return Math.max(0, count - (counts[key] ?? count));
}

function countsOf(records: readonly SourceRecord[]): Baseline['counts'] {
  return Object.fromEntries(
    records.flatMap(({ key, reportedCitationCount: count }) => (count === undefined ? [] : [[key, count]])),
  );
}

function readBaseline(library: Library, seeds: readonly SourceRecord[], now: Date): Baseline {
  const [job] = library.jobs('update');
  const last = job === undefined ? undefined : (JSON.parse(job.detail) as Baseline);
  const stored = library.evidence.records(seeds.map(({ key }) => key));
  return {
    since: last?.since ?? (library.jobs('ingest')[0]?.startedAt ?? now.toISOString()).slice(0, 10),
    counts: { ...countsOf([...stored.values()]), ...last?.counts },
  };
}

function writeBaseline(library: Library, baseline: Baseline, now: Date): Promise<void> {
  const [time, detail] = [now.toISOString(), JSON.stringify(baseline)];
  return library.writeJobs([
    { id: 'update', kind: 'update', status: 'done', startedAt: time, finishedAt: time, detail },
  ]);
}

function describeNew(library: Library, records: readonly SourceRecord[]): UpdateReport['newPapers'] {
  const listed = new Map(listedPapers(library).map((paper) => [paper.id, nameOf(paper)]));
  const citedBy = (id: string) =>
    library.papers.connected([id]).citations.flatMap(({ cited }) => listed.get(cited) ?? []);
  return library.papers
    .ofRecords(records.map(({ key }) => key))
    .map((paper) => ({ ...nameOf(paper), cites: citedBy(paper.id) }))
    .filter(({ cites }) => cites.length > 0)
    .sort((a, b) => b.cites.length - a.cites.length || (b.year ?? 0) - (a.year ?? 0) || (a.id < b.id ? -1 : 1));
}
