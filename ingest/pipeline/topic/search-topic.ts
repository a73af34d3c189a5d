/** Finds the papers that speak of a topic, with their reference lists, at the first source that answers. */

import { identifierKeys } from '../../../graph/model/identifiers.ts';
import { distinctWords } from '../../../graph/model/words.ts';
import type { SourceRecord } from '../../evidence.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import type { TopicQuery } from '../../sources/topic-query.ts';
import { hasReferences } from '../online/found-works.ts';
import type { Asking } from '../online/identify.ts';

export interface Hit {
  readonly record: SourceRecord;
  /** Identifier keys of the works that it cites. */
  readonly cites: readonly string[];
  readonly isReview: boolean;
}

export const topicSearch = { hits: 200, reviews: 20 } as const;
/** With fewer reference lists than this, other sources are asked for the missing ones. */
const enoughLists = 40;
/** Works without references that are kept: they may be the topic's books or latest preprints. */
const maxWithoutReferences = 25;
const reviewTitle = /\b(?:survey|review|tutorial|overview|introduction to|primer)\b/i;

/** Sources that search by topic, the best first. */
export function topicSources(sources: readonly MetadataSource[]): MetadataSource[] {
  const order = ({ capabilities }: MetadataSource): number => capabilities.topicOrder ?? 0;
  return sources.filter(({ searchTopic }) => searchTopic !== undefined).sort((a, b) => order(a) - order(b));
}

/** Returns the hits, those with references first and otherwise in the source's order; null when no source answered. */
export async function searchTopic(
  words: string,
  sources: readonly MetadataSource[],
  asking: Asking,
): Promise<Hit[] | null> {
  const able = topicSources(sources);
  for (const source of able) {
    const search = (query: TopicQuery) =>
      asking.stages.measure('search', source, source.planner?.topic(query), () =>
        source.searchTopic!(query, asking.signal),
      );
    const results = await search({ words, limit: topicSearch.hits });
    // Without credits the references could only be fetched one by one, which takes minutes.
    if (results === null && source.problems?.().at(-1)?.reason === 'budget') return null;
    if (results === null) continue;
    // A short answer has all the reviews already.
    const hasMore = results.length >= topicSearch.hits / 2;
    const reviews = (hasMore && (await search({ words, limit: topicSearch.reviews, onlyReviews: true }))) || [];
    const all = [...new Map([...results, ...reviews].map((record) => [record.key, record])).values()];
    const fitting = source.capabilities.searchesForAllWords === true ? all : all.filter(speaksOf(words));
    for (const record of fitting) asking.found.add(record, source);
    await fetchLists(fitting, source, able, asking);
    const hits = await toHits(fitting, new Set(reviews.map(({ key }) => key)), asking);
    const without = hits.filter(({ cites }) => cites.length === 0);
    return [...hits.filter(({ cites }) => cites.length > 0), ...without.slice(0, maxWithoutReferences)];
  }
  return null;
}

/** Some sources return their best guesses for any text. Of a long topic, one word in three may be missing. */
function speaksOf(topic: string): (record: SourceRecord) => boolean {
  const wanted = distinctWords(topic);
  return ({ title, abstract }) => {
    const own = new Set(distinctWords(`${title} ${abstract ?? ''}`));
    return wanted.filter((word) => !own.has(word)).length <= Math.floor(wanted.length / 3);
  };
}

/** The best source is asked for all hits that another one found; the rest only while lists are scarce. */
async function fetchLists(
  records: readonly SourceRecord[],
  finder: MetadataSource,
  sources: readonly MetadataSource[],
  { found, stages, signal }: Asking,
): Promise<void> {
  for (const [at, source] of sources.entries()) {
    const lacking = records.filter(({ key }) => !hasReferences(found.related(keysOf(found.records.get(key)!))));
    if (at > 0 && records.length - lacking.length >= Math.min(enoughLists, records.length / 2)) return;
    const isUnderstood = (key: string): boolean =>
      source.capabilities.identifiers.some((scheme) => key.startsWith(`${scheme}:`));
    const wanted = at === 0 && source !== finder ? records : lacking.slice(0, 100);
    const keys = wanted.flatMap((record) => keysOf(record).find(isUnderstood) ?? []);
    const planned = source.planner?.lookUp(keys);
    for (const [key, answers] of await stages.measure('look-up', source, planned, () => source.lookUp(keys, signal))) {
      for (const record of answers) found.add(record, source, key);
    }
  }
}

/** One hit for each work, as the record that has its references. */
async function toHits(
  records: readonly SourceRecord[],
  reviews: ReadonlySet<string>,
  { found, signal }: Asking,
): Promise<Hit[]> {
  const hits = new Map<string, Hit>();
  for (const hit of records.filter(({ retracted }) => retracted !== true)) {
    const record = found.related(keysOf(hit)).findLast((one) => hasReferences([one])) ?? hit;
    const entries = hasReferences([record]) ? await found.references(record, signal) : [];
    const cites = [...new Set(entries.flatMap(({ identifiers }) => identifierKeys(identifiers)[0] ?? []))];
    hits.set(record.key, { record, cites, isReview: reviews.has(hit.key) || reviewTitle.test(hit.title) });
  }
  return [...hits.values()];
}

export function keysOf({ identifiers }: Pick<SourceRecord, 'identifiers'>): string[] {
  return identifierKeys(identifiers);
}
