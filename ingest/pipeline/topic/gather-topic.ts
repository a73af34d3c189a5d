/** From the hits of a topic to its literature: the works that they cite most (older), and recent work that cites those (newer). */
import type { SourceRecord, SourceReference } from '../../evidence.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { nameEntries } from '../online/follow-references.ts';
import type { Asking } from '../online/identify.ts';
import { type Hit, keysOf } from './search-topic.ts';

export interface CitedWork {
  readonly record: SourceRecord;
  /** Hits that cite it. */
  readonly citedBy: number;
}

export const topicSize = {
  cited: 200,
  /** Requested beyond `cited`: about a quarter of OpenAlex's reference ids lead nowhere. */
  spare: 50,
  /** Ids that a batch misses are requested singly only among this many of the most cited. */
  followedUp: 10,
  core: 20,
  recent: 100,
  recentYears: 4,
} as const;

/** A citing work belongs to the topic if it cites this many of the works that the hits share. */
const minSharedReferences = 3;

/** Counts the hits that cite each key, the most cited first; ties go to the references of better hits. */
export function sharedReferences(hits: readonly Hit[]): [key: string, citedBy: number][] {
  const counts = new Map<string, number>();
  for (const key of hits.flatMap(({ cites }) => cites)) counts.set(key, (counts.get(key) ?? 0) + 1);
  return [...counts].sort(([, a], [, b]) => b - a);
}

/** Fetches the works that the hits cite most. Returns them in the order of their weight for the topic. */
export async function citedWorks(
  hits: readonly Hit[],
  sources: readonly MetadataSource[],
  asking: Asking,
): Promise<CitedWork[]> {
  const { found, signal } = asking;
  const shared = sharedReferences(hits);
  const wanted = new Set(shared.slice(0, topicSize.cited + topicSize.spare).map(([key]) => key));
  const entries: SourceReference[] = [];
  for (const { record, cites } of hits) {
    const own = cites.length === 0 ? [] : await found.references(record, signal);
    entries.push(...own.filter((entry) => wanted.has(keysOf(entry)[0] ?? '')));
  }
  await nameEntries(entries, sources, asking, topicSize.followedUp);
  const works = new Map<string, CitedWork>();
  for (const [key, count] of shared) {
    const [record] = found.withKey(key);
    if (record === undefined || record.retracted === true) continue;
    works.set(record.key, { record, citedBy: count + (works.get(record.key)?.citedBy ?? 0) });
  }
  return [...works.values()].sort((a, b) => weightOf(b) - weightOf(a));
}

/** General tools and textbooks are cited by every topic, so worldwide fame counts slightly against a work. */
function weightOf(work: CitedWork): number {
  return work.citedBy * specificity(work) ** 0.1;
}

/** The share of its citations that come from the hits, damped for works that are hardly cited. */
function specificity({ record, citedBy }: CitedWork): number {
  return citedBy / ((record.reportedCitationCount ?? 0) + 1000);
}

/** Fetches the most cited recent works that cite the topic's own core papers and share several of its references. */
export async function recentWorks(
  cited: readonly CitedWork[],
  sources: readonly MetadataSource[],
  { found, stages, signal }: Asking,
  thisYear: number,
): Promise<SourceRecord[]> {
  const source = sources.find(({ capabilities }) => capabilities.filtersCitations === true);
  const [first, ...orCiting] = cited
    .slice(0, 2 * topicSize.core)
    .filter(({ record }) => found.sourceOf(record) === source)
    .sort((a, b) => specificity(b) - specificity(a))
    .slice(0, topicSize.core)
    .map(({ record }) => record.key);
  if (source === undefined || first === undefined) return [];
  const since = `${thisYear - topicSize.recentYears}-01-01`;
  const citing = await stages.measure('citations', source, source.planner?.citations([first], 1), () =>
    source.citations!(first, topicSize.recent, signal, { orCiting, since }),
  );
  const shared = new Set(cited.flatMap(({ record }) => keysOf(record)));
  const recent: SourceRecord[] = [];
  for (const record of citing.filter(({ retracted }) => retracted !== true)) {
    const references = await source.references(record.key, signal);
    if (references.filter((entry) => shared.has(keysOf(entry)[0] ?? '')).length < minSharedReferences) continue;
    found.add(record, source);
    recent.push(record);
  }
  return recent;
}
