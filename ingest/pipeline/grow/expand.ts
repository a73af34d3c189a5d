/** Grows the graph around stored papers: more of the works that cite them (newer), and their references (older). */

import { distinctBy } from '../../../graph/model/arrays.ts';
import { StemmaError } from '../../../graph/model/errors.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { PaperCounts, ReferencesStatus, StoredPaper } from '../../../graph/model/paper.ts';
import { shorten } from '../../../graph/model/shorten.ts';
import { authorNames, type SourceRecord } from '../../evidence.ts';
import type { Library } from '../../library/library.ts';
import type { Stores } from '../../library/stores.ts';
import { stageProgress } from '../../progress.ts';
import type { ReadItem } from '../../read/entry/read-item.ts';
import type { IngestOptions, IngestReport } from '../ingest.ts';
import { noteExpanded } from '../journal.ts';
import { searchCited } from '../online/cited-records.ts';
import { citingQuotes, citingWorks, maxQuotedSeeds } from '../online/citing-works.ts';
import { followWorks, type OnlineFindings, withEdges } from '../online/find-online.ts';
import { edgeLists } from '../online/follow-references.ts';
import { type Asking, identify, type KeyGroup } from '../online/identify.ts';
import { searchTitles } from '../online/search-titles.ts';
import { type GrowthRequest, nameOf, type PaperName, startAsking, storeGrowth } from './growth.ts';

export interface ExpandRequest extends GrowthRequest {
  /** Ids or aliases. */
  readonly papers: readonly string[];
  /** How many citing works to add to each paper, the most cited first. */
  readonly citations: number;
  readonly references: boolean;
}

export interface ExpandedPaper extends PaperName {
  /** False when no source returned a record of it. */
  readonly isFound: boolean;
  readonly referencesStatus: ReferencesStatus;
  readonly counts: PaperCounts & { readonly worldwide?: number };
  readonly added: PaperCounts;
}

export interface ExpandReport extends IngestReport {
  readonly expanded: readonly ExpandedPaper[];
}

/** @throws StemmaError `not-found` for a paper that the graph does not have, before anything is fetched */
export async function expand(
  stores: Stores,
  request: ExpandRequest,
  options: IngestOptions = {},
): Promise<ExpandReport> {
  const before = await stores.graph.papers(request.papers);
  const unknown = request.papers.find((id) => !before.has(id));
  if (unknown !== undefined) {
    throw new StemmaError('not-found', `The graph has no paper "${shorten(unknown)}".`, {
      hint: 'Add it first: stemma ingest DOI',
    });
  }
  const papers = distinctBy([...before.values()], ({ id }) => id);
  const asking = startAsking(options);
  const groups = await findRecords(stores.library, papers, request, asking, options);
  const findings = await fetchAround(stores.library, groups, request, asking, options);
  const report = await storeGrowth(stores, request, { ...findings, stages: asking.stages.counts }, options);
  const ids = papers.map(({ id }) => id);
  await noteExpanded(stores.library, ids, request.now);
  const after = report.graphBehind === null ? await stores.graph.papers(ids) : before;
  const expanded = papers.map((former, at): ExpandedPaper => {
    const paper = after.get(former.id) ?? former;
    const { counts, referencesStatus, reportedCitationCount: worldwide } = paper;
    return {
      ...nameOf(paper),
      isFound: asking.found.related(groups[at]!).length > 0,
      referencesStatus,
      counts: worldwide === undefined ? counts : { ...counts, worldwide },
      added: {
        references: counts.references - former.counts.references,
        citations: counts.citations - former.counts.citations,
      },
    };
  });
  return { ...report, expanded };
}

/** Looks the papers up by identifier, and the rest by title. @returns the keys of each */
async function findRecords(
  library: Library,
  papers: readonly StoredPaper[],
  { sources }: ExpandRequest,
  asking: Asking,
  { onEvent }: IngestOptions,
): Promise<KeyGroup[]> {
  const progress = stageProgress('look-up', onEvent);
  progress(0, 1);
  const wanted = papers.map(({ id, title, titleStatus, authors, year, venue, identifiers }) => ({
    keys: identifierKeys(identifiers),
    // A search reads no more of an item than this.
    item: { key: id, kind: 'paper' } as ReadItem,
    mention: {
      title: titleStatus === undefined ? title : '',
      authors: authorNames(authors),
      year,
      venue,
      identifiers: {},
      links: [],
    },
  }));
  await identify(
    wanted.map(({ keys }) => keys),
    sources,
    asking,
  );
  const open = wanted.filter(({ keys, mention }) => mention.title !== '' && asking.found.related(keys).length === 0);
  const { matched } = await searchTitles(open, sources, asking, () => {});
  const groups = wanted.map(({ keys, mention }) => [
    ...keys,
    ...identifierKeys(matched.get(mention)?.identifiers ?? {}),
  ]);
  for (const [at, paper] of papers.entries()) {
    if (paper.titleStatus === undefined || groups[at]!.length > 0) continue;
    groups[at] = identifierKeys((await searchCited(library, paper, sources, asking))?.identifiers ?? {});
  }
  await identify(groups, sources, asking);
  progress(1, 1);
  return groups;
}

async function fetchAround(
  library: Library,
  groups: readonly KeyGroup[],
  { papers, sources, citations, references }: ExpandRequest,
  asking: Asking,
  { onEvent }: IngestOptions,
): Promise<Partial<OnlineFindings>> {
  const own: Partial<OnlineFindings> = references
    ? await followWorks(groups, sources, asking, { depth: 1, onProgress: stageProgress('expand', onEvent) })
    : withEdges({}, await edgeLists(asking.found.related(groups.flat()), asking));
  if (citations === 0) return own;
  const citing = await citingWorks(groups, sources, asking, {
    requests: (seeds) =>
      seeds.map((seed) => ({ cited: [seed.key], limit: citations, skip: knownCiters(library, seed) })),
    onProgress: stageProgress('citations', onEvent),
  });
  const stored = library.papers.described(papers).papers.flatMap(({ id }) => library.papers.recordsOf(id));
  const seeds = new Map([...stored, ...(own.records ?? [])].map((record) => [record.key, record]));
  const citers = [...unquotedCiters(library, papers, sources), ...citing.records];
  return withEdges(own, citing, await citingQuotes([...seeds.values()], sources, asking, { citers, seconds: 25 }));
}

/** Records of the stored papers that cite these, and for which the source of citing sentences has not answered yet. */
function unquotedCiters(
  library: Library,
  papers: readonly string[],
  sources: ExpandRequest['sources'],
): SourceRecord[] {
  const quoting = sources.find(({ quote }) => quote !== undefined)?.name;
  if (quoting === undefined || papers.length > maxQuotedSeeds) return [];
  const references = library.papers
    .described(papers)
    .papers.flatMap(({ id }) => library.papers.referencesTo(id, { limit: -1 }));
  return library.papers
    .ofRecords(references.map(({ record }) => record))
    .filter(({ identifiers }) => !(quoting in identifiers))
    .flatMap(({ id }) => library.papers.recordsOf(id).slice(0, 1));
}

/** Tells the records whose citation of the paper is stored already. */
function knownCiters(library: Library, { key }: SourceRecord): (record: SourceRecord) => boolean {
  const references = library.papers
    .ofRecords([key])
    .flatMap(({ id }) => library.papers.referencesTo(id, { limit: -1 }));
  const citing = new Set(references.map(({ record }) => record));
  return (record) => citing.has(record.key);
}
