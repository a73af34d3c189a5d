/**
 * Citations put to the sources that search, one source after the other, until one gives a work that is surely meant: by
 * title first, then without subtitle, by all that is printed, and by other readings. Search ranks are no similarities:
 * whether a hit is meant is decided by the rules for all citations.
 */

import { distinctBy } from '../../../graph/model/arrays.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { LookUpTry, MatchCandidate } from '../../../graph/model/reading-list.ts';
import type { SourceRecord } from '../../evidence.ts';
import type { PaperMention, ReadItem } from '../../read/entry/read-item.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { recordCandidate } from '../resolve/candidates.ts';
import { resolveMention } from '../resolve/resolve-mention.ts';
import { yearOfArxiv } from './arxiv-year.ts';
import { checkRecords } from './check-records.ts';
import type { Asking } from './identify.ts';
import { type Query, rounds } from './search-rounds.ts';

export interface OpenMention {
  readonly item: ReadItem;
  readonly mention: PaperMention;
}

export interface TitleSearch {
  /** The records that are meant, by mention. */
  readonly matched: ReadonlyMap<PaperMention, SourceRecord>;
  /** By the item's key. */
  readonly searched: ReadonlyMap<string, SearchedItem>;
}

export interface SearchedItem {
  /** What was found for mentions that stayed open; ids are identifiers. */
  readonly candidates: readonly MatchCandidate[];
  readonly tries: readonly LookUpTry[];
  /** The records that were turned down: a check looks among them for the paper of a garbled entry. */
  readonly hits?: readonly SourceRecord[];
}

/** One round after the other, each with what is still open: what a source will be asked is known when the round begins. */
export async function searchTitles(
  open: readonly OpenMention[],
  sources: readonly MetadataSource[],
  asking: Asking,
  onProgress: (done: number, total: number) => void,
): Promise<TitleSearch> {
  const matched = new Map<PaperMention, SourceRecord>();
  const searched = new Map<string, SearchedItem>();
  /** Preprints that may be reposts of a known paper, with their source: they count unless another source has an older work. */
  const provisional = new Map<PaperMention, { record: SourceRecord; source: MetadataSource }>();
  const all = rounds(sources);
  // A mention is through when it is found, or when all rounds are.
  let steps = 0;
  const through = (count: number) => onProgress((steps += count), open.length * all.length);
  for (const [at, { source, queryOf }] of all.entries()) {
    const asked = open.flatMap((one) => {
      if (matched.has(one.mention)) return [];
      const isSkipped = provisional.get(one.mention)?.source === source;
      const query = isSkipped ? null : queryOf(one.mention, searched.get(one.item.key)?.candidates ?? []);
      if (query === null) through(1);
      return query === null ? [] : [{ ...one, query }];
    });
    const planned = source.planner?.search(asked.length);
    const search = async ({ item, mention, query }: OpenMention & { readonly query: Query }) => {
      const found = await hitsOf(source, query, asking.signal);
      const { id, candidates } = found.length === 0 ? noMatch : await resolveMention(mention, item.kind, only(found));
      const hit = found.find(({ key }) => key === id);
      const former = provisional.get(mention);
      const isProvisional = former === undefined && hit !== undefined && mayBeRepost(hit);
      if (isProvisional) provisional.set(mention, { record: hit, source });
      const keepsFormer = former !== undefined && hit !== undefined && !isOriginal(hit, former.record);
      const chosen = keepsFormer ? former : { record: isProvisional ? undefined : hit, source };
      const { record } = chosen;
      const before = searched.get(item.key) ?? { candidates: [], tries: [] };
      const tries = [...before.tries, { by: query.by, query: query.title, source: source.name }];
      if (record === undefined) {
        const named = candidates.map((candidate) => withIdentifier(candidate, found));
        const hits = [...(before.hits ?? []), ...found];
        searched.set(item.key, { candidates: [...before.candidates, ...named], tries, hits });
        through(1);
      } else {
        matched.set(mention, record);
        asking.onFound?.(item, record);
        asking.found.add(record, chosen.source);
        searched.set(item.key, { candidates: [], tries });
        through(all.length - at);
      }
    };
    const ended = await asking.stages.measure('search', source, planned, () => eachBounded(asked, search));
    asking.signal?.throwIfAborted();
    for (const outcome of ended) if (outcome.status === 'rejected') throw outcome.reason;
  }
  for (const { item, mention } of open) {
    const { record, source } = provisional.get(mention) ?? {};
    if (record === undefined || matched.has(mention)) continue;
    matched.set(mention, record);
    asking.found.add(record, source!);
    searched.set(item.key, { candidates: [], tries: searched.get(item.key)!.tries });
  }
  await checkRecords([...matched.values()], sources, asking, Number.POSITIVE_INFINITY);
  for (const [mention, { key }] of matched) matched.set(mention, asking.found.records.get(key)!);
  onProgress(open.length * all.length, open.length * all.length);
  return { matched, searched };
}

/** Anybody can post a famous paper on a preprint server and get a DOI for it. */
function mayBeRepost({ type, identifiers, aliases = [] }: SourceRecord): boolean {
  return type === 'article' && identifiers.arxiv === undefined && aliases.length === 0;
}

function isOriginal({ year, identifiers }: SourceRecord, preprint: SourceRecord): boolean {
  const first = yearOfArxiv(identifiers.arxiv) ?? year;
  return first !== null && preprint.year !== null && first < preprint.year - 1;
}

const noMatch = { id: null, candidates: [] };

/** More than any host's queue runs at once. Starting all searches of a long list together takes hundreds of megabytes. */
const maxOpenSearches = 100;

function eachBounded<T>(items: readonly T[], run: (item: T) => Promise<void>): Promise<PromiseSettledResult<void>[]> {
  const waiting = items.values();
  const worker = async () => {
    for (const item of waiting) await run(item);
  };
  return Promise.allSettled(Array.from({ length: maxOpenSearches }, worker));
}

/** So many hits are looked at. */
const hits = 5;

/** The same hit twice on a page is no rival of itself. */
async function hitsOf(source: MetadataSource, query: Query, signal: AbortSignal | undefined): Promise<SourceRecord[]> {
  const isCitation = query.by === 'citation' && source.searchCitation !== undefined;
  const found = isCitation
    ? await source.searchCitation!(query.title, hits, signal)
    : await source.searchTitle(query, hits, signal);
  return distinctBy(found, ({ key }) => key);
}

/** Identifiers were asked for before, and short names are nobody's but ours. */
function only(records: readonly SourceRecord[]) {
  const candidates = records.map(recordCandidate);
  return { byKey: async () => new Map(), byTitle: async () => candidates, byCitation: async () => candidates };
}

/** What a person can name in a decision: an identifier rather than the key of one source's record. */
function withIdentifier(candidate: MatchCandidate, records: readonly SourceRecord[]): MatchCandidate {
  const record = records.find(({ key }) => key === candidate.id);
  const [id] = record === undefined ? [] : identifierKeys(record.identifiers);
  return id === undefined ? candidate : { ...candidate, id };
}
