/**
 * The pipeline: read the lists, find their papers in the sources, merge with the library, and let the graph follow. What
 * results is a pure function of the lists, records and reference strings that were ever given.
 */
import { StemmaError } from '../../graph/model/errors.ts';
import { printNumber } from '../../graph/model/print-number.ts';
import type { Evidence } from '../evidence.ts';
import { checkDecided } from '../library/decisions/decisions-check.ts';
import type { ChangedKey } from '../library/identity/key-rows.ts';
import type { Library } from '../library/library.ts';
import type { Stores } from '../library/stores.ts';
import { type OnIngestEvent, stageProgress } from '../progress.ts';
import type { BibliographySource } from '../sources/bibliography/bibliography-source.ts';
import { type Followed, followIfThere } from './follow-library.ts';
import { formerItemsOf, keptLists, type ListReport, listedPapers, listReport, removalWarning } from './given-lists.ts';
import { tellLines } from './line-events.ts';
import {
  type DecidedLists,
  keepDecisions,
  parseListDecisions,
  readListDecisions,
  storedDecisions,
} from './list-decisions.ts';
import { type ReadList, readGivenLists } from './list-input.ts';
import { type Found as LookedUp, type LookUpRequest, lookUp, nothingOnline } from './look-up.ts';
import { describeCorrections } from './online/check-records.ts';
import { findCitedRecords, mostCitedStubs, usualCitedWorks } from './online/cited-records.ts';
import type { LeftOut } from './online/expansion-limit.ts';
import { withEdges } from './online/find-online.ts';
import { FoundWorks } from './online/found-works.ts';
import { joinStored } from './online/join-stored.ts';
import { namedParts, type PartsMissing } from './online/parts-missing.ts';
import { Stages } from './online/stages.ts';
import { type FetchedPdfs, fetchPdfs, type PdfFetching } from './pdfs/fetch-pdfs.ts';
import { withFormerPdfs } from './pdfs/former-pdfs.ts';
import { withAllPdfsRead } from './pdfs/list-pdfs.ts';
import { evidenceOfPdfs } from './pdfs/pdf-evidence.ts';
import { countOffered, wantedByList } from './pdfs/wanted-pdfs.ts';
import { fetchTopics, type GivenTopic, noteTopics, reportOfTopic, type TopicReport } from './topic/given-topics.ts';
import { type LibraryUpdated, updateLibrary } from './update-library.ts';

export interface IngestRequest extends LookUpRequest, DecidedLists {
  /** Imported whole, whether a list names their papers or not. */
  readonly collections: readonly BibliographySource[];
  /** Asked before anything is written, when nobody else can write any more; false ends the ingest. */
  readonly isWanted?: () => boolean;
  /** Ids of lists that are to go, with what only they print. */
  readonly removeLists?: readonly string[];
  /** Somebody watches: events tell what becomes of each line. */
  readonly isWatched?: boolean;
  /** For reading one PDF; 60 seconds unless given. */
  readonly pdfDeadlineMs?: number;
  /** Also gets and reads the PDFs of the listed papers. */
  readonly fetchPdfs?: PdfFetching | undefined;
}

export interface IngestReport extends Followed {
  readonly lists: readonly ListReport[];
  /** Present when topics were fetched. */
  readonly topics?: readonly TopicReport[];
  /** Present when citation keys were replaced: by the user's own, or because two papers became one. */
  readonly changedKeys?: readonly ChangedKey[];
  /** Present when registries overruled records: a sentence on each. */
  readonly corrections?: readonly string[];
  /** What networked sources could not say. */
  readonly online: PartsMissing;
  /** Works that the limits of the expansion left. */
  readonly left: LeftOut;
  /** PDFs that ran out of time, or whose host did not answer. The next run tries them again. */
  readonly pdfsToRetry?: number;
  /** Present when the request had `fetchPdfs`. */
  readonly fetchedPdfs?: FetchedPdfs;
  /** Otherwise: listed papers without references that link a PDF. */
  readonly pdfsOffered?: number;
}

type Found = LookedUp & { readonly topics?: readonly GivenTopic[] };

export interface IngestOptions {
  readonly onEvent?: OnIngestEvent;
  readonly signal?: AbortSignal;
}

/**
 * Brings what is asked for into the library. Sources are asked first; then one transaction reads what the library and the
 * decisions files say by then, merges, and writes, so that nothing which came meanwhile is lost.
 * @throws StemmaError what sources, lists and decisions say of bad input; `store-busy` when another writer does not end
 */
export async function ingest(stores: Stores, given: IngestRequest, options: IngestOptions = {}): Promise<IngestReport> {
  const { request, lists, topics, found } = await readAndLookUp(stores.library, given, options);
  const stored = await withCitedRecords(
    stores,
    request,
    lists.given,
    await storeFound(stores, request, found, options),
    options,
  );
  const report = {
    ...stored,
    ...(topics.length > 0 && { topics: topics.map(reportOfTopic) }),
    ...(await followPdfLinks(stores, request, lists.given, found, options)),
  };
  const notFetched = report.fetchedPdfs?.failed.filter(({ isTemporary }) => isTemporary).length ?? 0;
  const pdfsToRetry = request.lists.reduce((sum, { pdfs }) => sum + (pdfs?.toRetry ?? 0), notFetched);
  return pdfsToRetry === 0 ? report : { ...report, pdfsToRetry };
}

/** The steps of an ingest before anything is written. */
export async function readAndLookUp(library: Library, given: IngestRequest, options: IngestOptions) {
  const topics = await fetchTopics(given, options);
  const topicAt = new Map(topics.map(({ list }) => [list.origin, list]));
  const withPdfs = await withAllPdfsRead(
    { ...given, lists: given.lists.map((list) => topicAt.get(list.origin) ?? list) },
    { ...options, deadlineMs: given.pdfDeadlineMs },
  );
  const request = await withFormerPdfs(library, withPdfs);
  const { onEvent = () => {}, signal } = options;
  const lists = readGivenLists(request.lists, keptLists(library, request), request.home);
  onEvent({ type: 'stage', stage: 'read', done: lists.given.length, total: lists.given.length });
  const decisions = parseListDecisions(await readListDecisions(library, lists, request));
  const onFound = request.isWatched === true ? await tellLines(lists.given, library, onEvent) : undefined;
  const formerItems = new Set(lists.given.flatMap((list) => formerItemsOf(list, request.lists)));
  const open = lists.given.filter(({ list }) => !topicAt.has(list.origin));
  const found = withTopics(
    await lookUp(open, { ...request, onFound, formerItems }, decisions, onEvent, signal),
    topics,
  );
  return { request, lists, topics, found };
}

function withTopics(found: Found, topics: readonly GivenTopic[]): Found {
  if (topics.length === 0) return found;
  const stages = [...topics.flatMap((topic) => topic.stages), ...(found.online.stages ?? [])];
  return { ...found, topics, online: withEdges({ ...found.online, stages }, ...topics.map(({ edge }) => edge)) };
}

/** The references of a database export are known only once they are merged. The most cited then get their records. */
async function withCitedRecords(
  stores: Stores,
  { sources, depth = 1, limits, home }: IngestRequest,
  given: readonly ReadList[],
  report: IngestReport,
  options: IngestOptions,
): Promise<IngestReport> {
  const online = sources.filter(({ capabilities }) => capabilities.needsNetwork);
  const isExport = given.some(({ items }) => items.some(({ mentions }) => mentions[0]?.references !== undefined));
  const isOffline = online.length === 0 || report.online.notAsked > 0 || report.online.noNetwork;
  if (!isExport || isOffline || depth === 0) return report;
  const asking = { found: new FoundWorks(), stages: new Stages(), signal: options.signal };
  const papers = mostCitedStubs(stores.library, Math.min(usualCitedWorks, limits?.inAll ?? usualCitedWorks));
  const findings = await findCitedRecords(
    stores.library,
    papers,
    online,
    asking,
    stageProgress('expand', options.onEvent),
  );
  const stages = [...report.online.stages, ...asking.stages.counts];
  const found = { records: [], references: [], online: { ...nothingOnline, ...findings, stages } };
  const after = await storeFound(
    stores,
    { lists: [], collections: [], sources, ...(home && { home }) },
    found,
    options,
  );
  const { changed } = after.changed.papers > report.changed.papers ? after : report;
  const changedKeys = [...(report.changedKeys ?? []), ...(after.changedKeys ?? [])];
  return { ...after, changed, lists: report.lists, left: report.left, ...(changedKeys.length > 0 && { changedKeys }) };
}

/** Runs after the lists are stored, so that an interrupted download loses nothing. */
async function followPdfLinks(
  stores: Stores,
  request: IngestRequest,
  given: readonly ReadList[],
  { online }: Found,
  options: IngestOptions,
): Promise<Partial<IngestReport>> {
  const { library } = stores;
  // Another writer may have taken a list's id before it was stored.
  const stored = new Map(library.lists.heads().map((list) => [list.origin, list]));
  const lists = given.map((read) => ({ ...read, list: { ...read.list, ...stored.get(read.list.origin) } }));
  if (request.fetchPdfs === undefined) {
    const own = request.collections.length === 0 ? lists : [];
    const pdfsOffered = own.reduce((sum, { list }) => sum + countOffered(library, list), 0);
    return pdfsOffered === 0 ? {} : { pdfsOffered };
  }
  const wanted = lists.flatMap((list) => wantedByList(library, list));
  const { evidence, fetchedPdfs } = await fetchPdfs(wanted, { ...request.fetchPdfs, ...options });
  if (fetchedPdfs.read === 0) return { fetchedPdfs };
  return { ...(await storeFound(stores, request, { ...evidence, online }, options)), fetchedPdfs };
}

/** Merges what was found in one transaction, and lets the graph follow. */
export async function storeFound(
  stores: Stores,
  request: IngestRequest,
  found: Found,
  options: IngestOptions,
): Promise<IngestReport> {
  const { stopped, ...read } = await stores.library.transaction((current) =>
    mergeFound(current, request, found, options),
  );
  const followed = await followIfThere(stores, options.onEvent);
  if (stopped !== null) {
    const [done, total] = [stopped.done, stopped.total].map(printNumber);
    throw new StemmaError('internal', `Interrupted. ${done} of ${total} records are stored.`, {
      hint: 'The same ingest goes on from there.',
    });
  }
  const corrections = describeCorrections([...found.online.records, ...found.online.edge]);
  return {
    ...read,
    ...followed,
    ...(corrections.length > 0 && { corrections }),
    online: namedParts(request.sources, found.online.stages),
    left: found.online.left,
  };
}

export async function mergeFound(
  library: Library,
  request: IngestRequest,
  found: Found,
  { onEvent = () => {}, signal }: IngestOptions,
): Promise<Pick<IngestReport, 'lists' | 'changedKeys'> & Pick<LibraryUpdated, 'stopped'>> {
  if (request.isWanted?.() === false) {
    throw new StemmaError('internal', 'Another process has done this ingest meanwhile; nothing was written.');
  }
  const { removeLists = [] } = request;
  const lists = readGivenLists(request.lists, keptLists(library, request), request.home);
  const decisions = await readListDecisions(library, lists, request);
  const formerly = checkDecided(parseListDecisions(storedDecisions(library))).decided;
  for (const id of removeLists) decisions.delete(id);
  let records = 1;
  const onProgress = (done: number, total: number) => stageProgress('merge', onEvent)(done, (records = total));
  // What a moved folder has under its former origin goes; the list comes back under its id.
  const moved = lists.given.filter((_, at) => request.lists[at]!.pdfs?.movedFrom !== undefined);
  const removed = library.lists
    .some([...removeLists, ...moved.map(({ list }) => list.id)])
    .filter(({ origin }) => moved.every(({ list }) => list.origin !== origin));
  const listedBefore = lists.given.map(({ list }) => listedPapers(library, list));
  const { inForce, changedKeys, stopped } = await updateLibrary(library, {
    evidence: gatherEvidence(library, request, found),
    given: lists.given,
    removed,
    decisions: parseListDecisions(decisions),
    formerly,
    sources: [...request.sources, ...request.collections],
    searched: found.online.searched,
    onProgress,
    signal,
  });
  keepDecisions(library, decisions);
  noteTopics(library, found.topics ?? []);
  if (stopped !== null) return { stopped, lists: [] };
  onProgress(records, records);
  const isKnown = (id: string) => library.papers.find([id]).size > 0 || library.evidence.records([id]).size > 0;
  return {
    stopped,
    ...(changedKeys.length > 0 && { changedKeys }),
    lists: lists.given.map((list, at) =>
      listReport(library, {
        ...list,
        warnings: [
          ...removalWarning(library, list.list, listedBefore[at]!),
          ...list.warnings,
          ...inForce.warningsFor(list.list.id, isKnown),
        ],
      }),
    ),
  };
}

/** All that a run found. */
function gatherEvidence(library: Library, { collections, lists }: IngestRequest, found: Found): Evidence {
  const papers = collections.flatMap((collection) => collection.papers);
  const online = joinStored(library, found.online);
  const read = lists.flatMap((list) => list.pdfs?.read ?? []);
  const pdfs = [
    evidenceOfPdfs(read, [...found.records, ...online.records]),
    ...lists.flatMap((list) => list.pdfs?.kept ?? []),
  ];
  return {
    records: [
      ...papers.map(({ record }) => record),
      ...found.records,
      ...online.records,
      ...pdfs.flatMap(({ records }) => records),
    ],
    references: [
      ...papers.flatMap(({ references }) => references),
      ...online.references,
      ...found.references,
      ...pdfs.flatMap(({ references }) => references),
    ],
  };
}
