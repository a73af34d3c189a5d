/** Finds the papers that speak of a topic, with their reference lists, at the first source that answers. */

import { distinctBy } from '../../../graph/model/arrays.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { SourceRecord } from '../../evidence.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { alternativesOf, fitsTerms, parseTerms } from '../../sources/search-terms.ts';
import type { TopicQuery } from '../../sources/topic-query.ts';
import { hasReferences } from '../online/found-works.ts';
import type { Asking } from '../online/identify.ts';

export interface Hit {
  readonly record: SourceRecord;
  /** Identifier keys of the works that it cites. */
  readonly cites: readonly string[];
  readonly isReview: boolean;
}

export const topicSearches = {
  hits: { limit: 200 },
  mostCited: { limit: 100, mostCited: true },
  reviews: { limit: 20, onlyReviews: true },
} as const;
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

/**
 * Returns the hits, those with references first and otherwise in the source's order; null when no source answered.
 * `areGuesses`: the source returns its best guesses for any text.
 */
export async function searchTopic(
  words: string,
  sources: readonly MetadataSource[],
  asking: Asking,
  onWait: (seconds: number) => void,
): Promise<{ readonly hits: Hit[]; readonly areGuesses: boolean } | null> {
  const able = topicSources(sources);
  for (const source of able) {
    const [terms, areGuesses] = [parseTerms(words), source.capabilities.searchesForAllWords !== true];
    const search = async (query: Omit<TopicQuery, 'words'>): Promise<SourceRecord[] | null> => {
      let records: SourceRecord[] | null = null;
      for (const text of areGuesses ? alternativesOf(terms) : [words]) {
        const asked = { ...query, words: text, onWait };
        const answer = await asking.stages.measure('search', source, source.planner?.topic(asked), () =>
          source.searchTopic!(asked, asking.signal),
        );
        if (answer !== null) records = inTurns(records ?? [], answer);
      }
      return records;
    };
    const results = await search(topicSearches.hits);
    // Without credits the references could only be fetched one by one, which takes minutes.
    if (results === null && source.problems?.().at(-1)?.reason === 'budget') return null;
    if (results === null) continue;
    const cited = (await search(topicSearches.mostCited)) ?? [];
    // A short answer has all the reviews already.
    const reviews = (results.length >= topicSearches.hits.limit / 2 && (await search(topicSearches.reviews))) || [];
    const all = distinctBy([...inTurns(results, cited), ...reviews], ({ key }) => key);
    const fitting = all.filter(({ title, abstract }) => !areGuesses || fitsTerms(terms, `${title} ${abstract ?? ''}`));
    for (const record of fitting) asking.found.add(record, source);
    await fetchLists(fitting, source, able, asking);
    const hits = await toHits(fitting, new Set(reviews.map(({ key }) => key)), asking);
    const without = hits.filter(({ cites }) => cites.length === 0);
    const kept = [...hits.filter(({ cites }) => cites.length > 0), ...without.slice(0, maxWithoutReferences)];
    return { hits: kept, areGuesses };
  }
  return null;
}

/** The first of each list, then the second of each, and so on. */
function inTurns<T>(one: readonly T[], other: readonly T[]): T[] {
  return [...one.flatMap((item, at) => [item, ...other.slice(at, at + 1)]), ...other.slice(one.length)];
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
