/** From the hits of a topic to its literature: the works that they cite most (older), and recent work that cites those (newer). */

import { addCount, tally } from '../../../graph/model/group-by.ts';
import type { SourceRecord, SourceReference } from '../../evidence.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { nameEntries } from '../online/follow-references.ts';
import { hasReferences } from '../online/found-works.ts';
import type { Asking } from '../online/identify.ts';
import { type Hit, keysOf } from './search-topic.ts';

export interface CitedWork {
  readonly record: SourceRecord;
  /** Hits that cite it. */
  readonly citedBy: number;
}

export const topicSize = {
  cited: 200,
  /** In the second round. */
  further: 150,
  /** Ids that a batch misses are requested singly only among this many of the most cited. */
  followedUp: 8,
  /** Records that are compared with the registry of their arXiv id. */
  checked: 200,
  core: 20,
  recent: 100,
  recentYears: 4,
} as const;

/** A citing work belongs to the topic if it cites this many of the works that the hits share. */
const minSharedReferences = 3;

/** Counts the hits that cite each key, the most cited first; ties go to the references of better hits. */
export function sharedReferences(hits: readonly Hit[]): [key: string, citedBy: number][] {
  const counts = tally(hits.flatMap(({ cites }) => cites));
  return [...counts].sort(([, a], [, b]) => b - a);
}

/**
 * Fetches the works that the hits cite most, then those that hits and these works together cite most. Returns the ones that
 * hits cite, in the order of their weight for the topic.
 */
export async function citedWorks(
  hits: readonly Hit[],
  sources: readonly MetadataSource[],
  asking: Asking,
): Promise<CitedWork[]> {
  const { found } = asking;
  const shared = sharedReferences(hits);
  const entries = await entriesOf(
    hits.map(({ record }) => record),
    asking,
  );
  const fetch = (keys: readonly string[], followedUp: number): Promise<void> => {
    const wanted = new Set(keys);
    return nameEntries(
      entries.filter((entry) => wanted.has(keyOf(entry))),
      sources,
      asking,
      followedUp,
    );
  };
  const first = shared.slice(0, topicSize.cited).map(([key]) => key);
  await fetch(first, topicSize.followedUp);
  const isHit = new Set(hits.map(({ record }) => record.key));
  const classics = first.flatMap((key) => found.withKey(key)[0] ?? []).filter(({ key }) => !isHit.has(key));
  const rest = new Map(shared.slice(topicSize.cited));
  for (const key of (await entriesOf(classics, asking)).map(keyOf))
    if (rest.has(key)) rest.set(key, rest.get(key)! + 1);
  const second = [...rest].sort(([, a], [, b]) => b - a).slice(0, topicSize.further);
  await fetch(
    second.map(([key]) => key),
    0,
  );
  return rankCited(hits, (key) => found.withKey(key)[0]);
}

/** Reads the reference lists that are at hand. */
async function entriesOf(records: readonly SourceRecord[], { found, signal }: Asking): Promise<SourceReference[]> {
  const listed = records.filter((record) => hasReferences([record]));
  return (await Promise.all(listed.map((record) => found.references(record, signal)))).flat();
}

const keyOf = (entry: SourceReference): string => keysOf(entry)[0] ?? '';

/** The hit at this rank counts half as much as the first. */
const halvingRank = 20;

/**
 * Each hit votes for its references. A vote counts more if the hit ranks high and shares its references with other hits. A work
 * gains if it is a hit itself, and loses with its fame elsewhere: general tools are cited by every topic.
 */
function rankCited(hits: readonly Hit[], recordOf: (key: string) => SourceRecord | undefined): CitedWork[] {
  const lists = hits.map(({ cites }) => [...new Set(cites.flatMap((key) => recordOf(key) ?? []))]);
  const tally = (weights: readonly number[]): Map<SourceRecord, number> => {
    const votes = new Map<SourceRecord, number>();
    for (const [at, list] of lists.entries()) for (const work of list) addCount(votes, work, weights[at]!);
    return votes;
  };
  const byRank = hits.map((_, at) => halvingRank / (halvingRank + at));
  const plain = tally(byRank);
  const votes = tally(
    byRank.map((own, at) => {
      const support = (work: SourceRecord): number =>
        Math.max(0, plain.get(work)! - own) / Math.sqrt((work.reportedCitationCount ?? 0) + 100);
      return (own * lists[at]!.reduce((sum, work) => sum + support(work), 0)) / Math.sqrt(hits[at]!.cites.length);
    }),
  );
  const isHit = new Set(hits.map(({ record }) => record.key));
  const weightOf = (record: SourceRecord): number => {
    const own = votes.get(record)!;
    return own * specificity({ record, citedBy: own }) ** 0.3 * (isHit.has(record.key) ? 2 : 1);
  };
  return [...tally(hits.map(() => 1))]
    .filter(([{ retracted }]) => retracted !== true)
    .sort(([a], [b]) => weightOf(b) - weightOf(a))
    .map(([record, citedBy]) => ({ record, citedBy }));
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
    if (references.filter((entry) => shared.has(keyOf(entry))).length < minSharedReferences) continue;
    found.add(record, source);
    recent.push(record);
  }
  return recent;
}
