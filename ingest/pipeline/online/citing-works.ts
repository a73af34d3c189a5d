/** Fetches works that cite given papers (toward newer work), and the references that tie them into the graph. */
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { SourceRecord, SourceReference } from '../../evidence.ts';
import { hashKey } from '../../library/key-hash.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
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
  const fresh = new Map<string, Hit[]>();
  for (const hit of hits.filter(({ record }) => !found.records.has(record.key))) {
    fresh.set(hit.record.key, [...(fresh.get(hit.record.key) ?? []), hit]);
  }
  const chosen = search.budget?.chooseCitations([...fresh.values()], ({ length }) => length) ?? [...fresh.values()];
  for (const { record, source } of chosen.flat()) found.add(record, source);
  const edge = await edgeLists(
    chosen.map(([hit]) => hit!.record),
    asking,
  );
  const implied = chosen
    .flat()
    .filter(({ record, request }) => !hasReferences([record]) && request.cited.length === 1)
    .map(({ record, source, request }) => impliedReference(record, found.records.get(request.cited[0]!)!, source));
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

/** Each costs a large, slow request, so lists go without. */
export const maxQuotedSeeds = 3;
const quotedCiters = 1_000;

/**
 * The sentences in which works of this run cite the seeds, with the records that carry them.
 * @param seeds records of the source that has such sentences; others are ignored
 */
export async function citingQuotes(
  seeds: readonly SourceRecord[],
  sources: readonly MetadataSource[],
  { found, stages, signal }: Asking,
): Promise<Edge> {
  const quoted = { records: [] as SourceRecord[], references: [] as SourceReference[], pending: [] };
  const source = sources.find(({ quote }) => quote !== undefined);
  const own = seeds.filter((seed) => seed.source === source?.name && seed.reportedCitationCount !== 0);
  if (source === undefined || own.length > maxQuotedSeeds) return quoted;
  for (const seed of own) {
    const planned = source.planner?.citations([seed.key], quotedCiters);
    const fetchAll = () => source.citations!(seed.key, quotedCiters, signal);
    for (const record of await stages.measure('citations', source, planned, fetchAll)) {
      const isInRun = found.related(identifierKeys(record.identifiers)).length > 0;
      if (!isInRun || source.quote!(record.key, seed.key) === undefined) continue;
      quoted.records.push(record);
      quoted.references.push(impliedReference(record, seed, source));
    }
  }
  return quoted;
}

/**
 * The reference of a citing work that came without its list. Its place is unknown: it gets one behind any real list that
 * depends on the cited record alone, so that a later run replaces this reference and no other.
 */
function impliedReference(citing: SourceRecord, cited: SourceRecord, source: MetadataSource): SourceReference {
  const reference = referenceTo(cited, citing.key, 1e6 + (hashKey(cited.key) % 1e9));
  const quote = source.quote?.(citing.key, cited.key);
  return quote === undefined ? reference : { ...reference, influence: { quote } };
}
