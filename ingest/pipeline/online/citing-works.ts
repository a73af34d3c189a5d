/** Fetches works that cite given papers (toward newer work), and the references that tie them into the graph. */
import type { Quote } from '../../../graph/model/citation.ts';
import { groupBy } from '../../../graph/model/group-by.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { Evidence, SourceRecord, SourceReference } from '../../evidence.ts';
import { hashKey } from '../../library/evidence/key-hash.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { checkRecords } from './check-records.ts';
import { type CitingRequest, plannedCiting } from './citing-sample.ts';
import type { ExpansionBudget } from './expansion-limit.ts';
import { type Edge, edgeLists, referenceTo } from './follow-references.ts';
import { hasReferences } from './found-works.ts';
import type { Asking, KeyGroup } from './identify.ts';

export interface CitingSearch {
  /** @param seeds the source's records of the papers, the most cited first */
  readonly requests: (seeds: readonly SourceRecord[], source: MetadataSource) => readonly CitingRequest[];
  readonly onProgress: (done: number, total: number) => void;
  readonly budget?: ExpansionBudget;
}

interface Hit {
  readonly record: SourceRecord;
  readonly source: MetadataSource;
  readonly request: CitingRequest;
}

/** Each paper is put to the first source that has a record of it and knows citing works. */
export async function citingWorks(
  papers: readonly KeyGroup[],
  sources: readonly MetadataSource[],
  asking: Asking,
  search: CitingSearch,
): Promise<Edge> {
  const { found } = asking;
  const hits = await fetchHits(seedsBySource(papers, sources, asking), asking, search);
  const fresh = groupBy(
    hits.filter(({ record }) => !found.records.has(record.key)),
    (hit) => hit.record.key,
  );
  const chosen = search.budget?.chooseCitations([...fresh.values()], ({ length }) => length) ?? [...fresh.values()];
  for (const { record, source } of chosen.flat()) found.add(record, source);
  const records = chosen.map(([hit]) => hit!.record);
  await checkRecords(records, sources, asking);
  const edge = await edgeLists(records, asking);
  const implied = chosen
    .flat()
    .filter(({ record, request }) => !hasReferences([record]) && request.cited.length === 1)
    .map(({ record, source, request }) =>
      impliedReference(record, found.records.get(request.cited[0]!)!, source.quote?.(record.key, request.cited[0]!)),
    );
  return { ...edge, references: [...edge.references, ...implied] };
}

export function seedsBySource(
  papers: readonly KeyGroup[],
  sources: readonly MetadataSource[],
  { found }: Pick<Asking, 'found'>,
): Map<MetadataSource, SourceRecord[]> {
  const able = sources.filter(({ capabilities }) => capabilities.citations === true);
  const seeds = new Set(
    papers.flatMap((keys) => {
      const records = found.related(keys);
      const bySource = able.map((source) => records.filter((record) => found.sourceOf(record) === source));
      return bySource.find(({ length }) => length > 0) ?? [];
    }),
  );
  const ranked = [...seeds].sort(
    (a, b) => (b.reportedCitationCount ?? 0) - (a.reportedCitationCount ?? 0) || (a.key < b.key ? -1 : 1),
  );
  return new Map(able.map((source) => [source, ranked.filter((record) => found.sourceOf(record) === source)]));
}

async function fetchHits(
  seeds: ReadonlyMap<MetadataSource, readonly SourceRecord[]>,
  { stages, signal }: Asking,
  { requests, onProgress }: CitingSearch,
): Promise<Hit[]> {
  const work = [...seeds].map(([source, records]) => ({ source, all: requests(records, source) }));
  const total = work.flatMap(({ all }) => all).length;
  if (total === 0) return [];
  let done = 0;
  onProgress(done, total);
  const fetchOne = async (source: MetadataSource, request: CitingRequest): Promise<Hit[]> => {
    const [key, ...orCiting] = request.cited;
    const records = await source.citations!(key!, request.limit, signal, { ...request, orCiting });
    onProgress(++done, total);
    return records.map((record) => ({ record, source, request }));
  };
  const hits = work.map(({ source, all }) =>
    stages.measure('citations', source, plannedCiting(all, source), () =>
      Promise.all(all.map((request) => fetchOne(source, request))),
    ),
  );
  return (await Promise.all(hits)).flat(2);
}

/** Each costs slow requests, so lists go without. */
export const maxQuotedSeeds = 3;
/** One request brings this many citing papers, the newest first. */
const quotedCiters = 1_000;

export interface Quoting {
  /** Records of the papers whose sentences are wanted, from any source. */
  readonly citers: readonly SourceRecord[];
  /** How long the requests for single citing papers may take at the host's pace. */
  readonly seconds: number;
}

/**
 * The sentences in which papers cite the seeds, with the records that carry them. A famous seed has too many citers for one
 * request, and a tree shows the most cited of them, not the newest: those are asked one by one.
 * @param seeds records of the source that has such sentences; others are ignored
 */
export async function citingQuotes(
  seeds: readonly SourceRecord[],
  sources: readonly MetadataSource[],
  asking: Asking,
  quoting: Quoting,
): Promise<Edge> {
  const { found, stages, signal } = asking;
  const quoted = { records: [] as SourceRecord[], references: [] as SourceReference[], pending: [] };
  const source = sources.find(({ quote }) => quote !== undefined);
  const own = seeds.filter((seed) => seed.source === source?.name && seed.reportedCitationCount !== 0);
  if (source === undefined || own.length > maxQuotedSeeds) return quoted;
  const famous = own.filter(({ reportedCitationCount = 0 }) => reportedCitationCount > quotedCiters);
  for (const seed of own.filter((one) => !famous.includes(one))) {
    const planned = source.planner?.citations([seed.key], quotedCiters);
    const fetchAll = () => source.citations!(seed.key, quotedCiters, signal, { forQuotes: true });
    for (const record of await stages.measure('citations', source, planned, fetchAll)) {
      const isInRun = found.related(identifierKeys(record.identifiers)).length > 0;
      if (!isInRun || source.quote!(record.key, seed.key) === undefined) continue;
      quoted.records.push(record);
      quoted.references.push(impliedReference(record, seed, source.quote!(record.key, seed.key)));
    }
  }
  if (famous.length === 0) return quoted;
  const { records, references } = await listsOfMostCited(source, asking, quoting);
  for (const record of records) {
    // Also without a sentence: its record shows that this paper was asked.
    quoted.records.push({ ...record, referencesStatus: 'unknown' });
    for (const seed of famous) {
      const isOfSeed = ({ record: citing, identifiers }: SourceReference): boolean =>
        citing === record.key && identifierKeys(identifiers).includes(seed.key);
      const quote = references.find(isOfSeed)?.influence?.quote;
      if (quote !== undefined) quoted.references.push(impliedReference(record, seed, quote));
    }
  }
  return quoted;
}

function listsOfMostCited(
  source: MetadataSource,
  { stages, signal }: Asking,
  { citers, seconds }: Quoting,
): Promise<Evidence> {
  const works = citers
    .toSorted((a, b) => (b.reportedCitationCount ?? 0) - (a.reportedCitationCount ?? 0) || (a.key < b.key ? -1 : 1))
    .map(({ identifiers }) => identifierKeys(identifiers))
    .filter((keys) => keys.some((key) => source.capabilities.identifiers.some((one) => key.startsWith(`${one}:`))));
  const secondsEach = source.planner?.citations([''], 1).seconds ?? 1;
  const chosen = works.slice(0, Math.floor(seconds / secondsEach));
  const planned = source.planner?.influence(chosen.length);
  return stages.measure('citations', source, planned, () => source.influence!(chosen, signal));
}

/**
 * The reference of a citing work that came without its list. Its place is unknown: it gets one behind any real list that
 * depends on the cited record alone, so that a later run replaces this reference and no other.
 */
function impliedReference(citing: SourceRecord, cited: SourceRecord, quote: Quote | undefined): SourceReference {
  const reference = referenceTo(cited, citing.key, 1e6 + (hashKey(cited.key) % 1e9));
  return quote === undefined ? reference : { ...reference, influence: { quote } };
}
