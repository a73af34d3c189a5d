/** The topics among the lists of an ingest: fetched before the lists are read, and noted so that `prune` keeps their papers. */
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { Library } from '../../library/library.ts';
import type { OnIngestEvent } from '../../progress.ts';
import type { ListText } from '../list-input.ts';
import type { LookUpRequest } from '../look-up.ts';
import { FoundWorks } from '../online/found-works.ts';
import { type StageCount, Stages } from '../online/stages.ts';
import { type FetchedTopic, fetchTopic } from './fetch-topic.ts';
import { topicText } from './topic-list.ts';

export interface GivenTopic extends FetchedTopic {
  readonly list: ListText;
  readonly stages: readonly StageCount[];
}

/** How many works of each kind a topic brought. A work may be of several. */
export interface TopicReport {
  readonly topic: string;
  readonly hits: number;
  readonly reviews: number;
  readonly cited: number;
  readonly recent: number;
}

const jobKind = 'topic';

/** @throws StemmaError what `fetchTopic` says */
export async function fetchTopics(
  request: LookUpRequest & { readonly lists: readonly ListText[] },
  { onEvent, signal }: { readonly onEvent?: OnIngestEvent; readonly signal?: AbortSignal },
): Promise<GivenTopic[]> {
  const { thisYear = new Date().getUTCFullYear() } = request;
  const sources = request.sources.filter(({ capabilities }) => capabilities.needsNetwork);
  const topics: GivenTopic[] = [];
  for (const list of request.lists) {
    if (list.topic === undefined) continue;
    const asking = { found: new FoundWorks(), stages: new Stages(), signal };
    const fetched = await fetchTopic(list.topic, { sources, thisYear, onEvent }, asking);
    const text = topicText(list.topic, fetched.keyPapers);
    topics.push({ ...fetched, list: { ...list, text }, stages: asking.stages.counts });
  }
  return topics;
}

export function reportOfTopic({ list, hits, cited, recent }: GivenTopic): TopicReport {
  const reviews = hits.filter(({ isReview }) => isReview).length;
  return { topic: list.name, hits: hits.length, reviews, cited: cited.length, recent: recent.length };
}

/** Notes which papers each topic brought, within the transaction that stores them. */
export function noteTopics(library: Library, topics: readonly GivenTopic[]): void {
  const time = new Date().toISOString();
  const job = { kind: jobKind, status: 'done', startedAt: time, finishedAt: time } as const;
  library.putJobs(
    topics.map(({ list, edge }) => {
      const papers = edge.records.flatMap(({ identifiers }) => identifierKeys(identifiers)[0] ?? []);
      return { ...job, id: list.origin, detail: JSON.stringify({ papers }) };
    }),
  );
}

/** Identifiers of the papers of all topics whose list is still there. */
export function papersOfTopics(library: Library): string[] {
  const origins = new Set(library.lists.heads().map(({ origin }) => origin));
  const jobs = library.jobs(jobKind).filter(({ id }) => origins.has(id));
  return jobs.flatMap(({ detail }) => (JSON.parse(detail) as { papers: string[] }).papers);
}
