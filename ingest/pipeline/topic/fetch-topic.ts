/** Fetches a topic: its hits, the references that they share and some recent work. Stores nothing. */

import { distinctBy } from '../../../graph/model/arrays.ts';
import type { SourceRecord } from '../../evidence.ts';
import { type IngestStage, type OnIngestEvent, stageProgress } from '../../progress.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { checkRecords } from '../online/check-records.ts';
import { type Edge, edgeLists } from '../online/follow-references.ts';
import type { Asking } from '../online/identify.ts';
import { type CitedWork, citedWorks, recentWorks, sharedReferences, topicSize } from './gather-topic.ts';
import { meaningsOf } from './meanings.ts';
import { type Hit, keysOf, searchTopic } from './search-topic.ts';
import { noHits, notSearched, severalMeanings, tooFewReferences } from './topic-failures.ts';
import type { Topic } from './topic-list.ts';

export interface FetchedTopic {
  readonly hits: readonly Hit[];
  readonly cited: readonly CitedWork[];
  readonly recent: readonly SourceRecord[];
  /** The foundations by weight, then reviews, then recent work. */
  readonly keyPapers: readonly SourceRecord[];
  /** All of these works, with the citations among them. */
  readonly edge: Edge;
}

export interface TopicRequest {
  /** Networked ones. */
  readonly sources: readonly MetadataSource[];
  readonly thisYear: number;
  readonly onEvent?: OnIngestEvent | undefined;
}

/** So many works must each be cited by so many hits, and by this share of the hits that have references. */
const sharedByHits = { works: 3, hits: 2, share: 0 };
/** Unrelated papers share a few references too: methods and tools. */
const sharedByGuesses = { works: 10, hits: 3, share: 0.08 };
const listed = { reviews: 3, recent: 5 };

/** @throws StemmaError `source-unavailable`, `not-found` (no hits, too few references), `ambiguous` (several meanings) */
export async function fetchTopic(
  { words, takesAllMeanings }: Topic,
  { sources, thisYear, onEvent }: TopicRequest,
  asking: Asking,
): Promise<FetchedTopic> {
  /** A stage ends with the number of papers that it found. */
  const during = async <T>(stage: IngestStage, work: () => Promise<T>, count: (result: T) => number): Promise<T> => {
    stageProgress(stage, onEvent)(0, 1);
    const result = await work();
    stageProgress(stage, onEvent)(count(result), count(result));
    return result;
  };
  const length = (found: readonly unknown[] = []) => found.length;
  const onWait = (seconds: number): void =>
    onEvent?.({
      type: 'note',
      level: 'info',
      message: `OpenAlex is too busy for searches. Waiting ${seconds} s, as it asks.`,
    });
  const searched = await during(
    'search',
    () => searchTopic(words, sources, asking, onWait),
    (found) => length(found?.hits),
  );
  if (searched === null) throw notSearched(words, sources);
  const { hits, areGuesses } = searched;
  const citing = hits.filter(({ cites }) => cites.length > 0).length;
  const needed = areGuesses ? sharedByGuesses : sharedByHits;
  const shared = sharedReferences(hits).filter(([, by]) => by >= Math.max(needed.hits, needed.share * citing));
  if (shared.length < needed.works) {
    const hasFailed = areGuesses && sources.some((source) => source.problems?.().length);
    throw hasFailed
      ? notSearched(words, sources, true)
      : hits.length === 0
        ? noHits(words)
        : tooFewReferences(words, hits.length, citing);
  }
  const meanings = takesAllMeanings ? [] : meaningsOf(words, hits);
  if (meanings.length > 0) {
    onEvent?.({ type: 'meanings', meanings });
    throw severalMeanings(words, meanings);
  }
  const cited = await during('expand', () => citedWorks(hits, sources, asking), length);
  if (cited.length === 0) throw notSearched(words, sources);
  const recent = await during('citations', () => recentWorks(cited, sources, asking, thisYear), length);
  const { found } = asking;
  const works = found.related(
    [...hits, ...cited]
      .map(({ record }) => record)
      .concat(recent)
      .flatMap(keysOf),
  );
  await checkRecords(works, sources, asking, topicSize.checked);
  const keyPapers = keyPapersOf(hits, cited, recent).map(({ key }) => found.records.get(key)!);
  return { hits, cited, recent, keyPapers, edge: await edgeLists(works, asking) };
}

function keyPapersOf(
  hits: readonly Hit[],
  cited: readonly CitedWork[],
  recent: readonly SourceRecord[],
): SourceRecord[] {
  const core = cited
    .filter(({ citedBy }) => citedBy > 1)
    .slice(0, topicSize.core)
    .map(({ record }) => record);
  const coreKeys = new Set(core.flatMap(keysOf));
  const coverage = ({ cites }: Hit): number => cites.filter((key) => coreKeys.has(key)).length;
  const reviews = hits.filter((hit) => hit.isReview && coverage(hit) > 0).sort((a, b) => coverage(b) - coverage(a));
  const all = [
    ...core,
    ...reviews.slice(0, listed.reviews).map(({ record }) => record),
    ...recent.slice(0, listed.recent),
  ];
  return distinctBy(all, ({ key }) => key);
}
