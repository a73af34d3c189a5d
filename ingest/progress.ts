/**
 * Progress of an ingest as events of one shape: the command line draws them as bars, `--json` prints them a line each, the
 * server streams them to the page.
 */
import type { EntryKind } from '../graph/model/reading-list.ts';
import type { TopicMeaning } from '../graph/model/topic.ts';
import type { MetadataSource, SourceRequests } from './sources/metadata-source.ts';

export type IngestStage =
  | 'pdfs'
  | 'fetch-pdfs'
  | 'read'
  | 'resolve'
  | 'look-up'
  | 'search'
  | 'expand'
  | 'citations'
  | 'merge'
  | 'store';

export type IngestEvent =
  | {
      readonly type: 'stage';
      readonly stage: IngestStage;
      readonly done: number;
      readonly total: number;
      /** Steps a second since the stage began; null while too little is known. */
      readonly perSecond?: number | null;
      /** Until the stage ends, at its pace so far; null while too little is known. */
      readonly secondsLeft?: number | null;
    }
  /** What networked sources were asked so far, by source, and what is left of their daily budgets (null: no budget). */
  | {
      readonly type: 'requests';
      readonly sources: Readonly<Record<string, SourceRequests & { readonly budgetLeft?: number | null }>>;
    }
  /** Lines of the lists, when they were read and again when their paper is known; only for those who watch them. */
  | { readonly type: 'lines'; readonly lines: readonly LineProgress[] }
  /** A topic has several meanings; the ingest then fails as `ambiguous`. */
  | { readonly type: 'meanings'; readonly meanings: readonly TopicMeaning[] }
  | { readonly type: 'note'; readonly level: 'info' | 'warning'; readonly message: string };

export interface LineProgress {
  /** Of its entry. */
  readonly key: string;
  /** The place of its list, from 0; absent when there is only one. */
  readonly list?: number;
  /** From 1. */
  readonly line: number;
  readonly text: string;
  readonly kind: EntryKind;
  /** The paper that it means, so far as is known; `id`: null when the library did not have it. */
  readonly paper: { readonly id: string | null; readonly title: string; readonly year: number | null } | null;
}

export type OnIngestEvent = (event: IngestEvent) => void;

export function stageProgress(stage: IngestStage, onEvent: OnIngestEvent | undefined) {
  return (done: number, total: number): void => onEvent?.({ type: 'stage', stage, done, total });
}

/** Before this a pace is chance. */
const shortestMs = 500;
/** Requests are told at most so often. */
const requestsEveryMs = 1000;

/** Adds to stage events how fast it goes and how long it takes. */
export function withPace(onEvent: OnIngestEvent, now: () => number): OnIngestEvent {
  const started = new Map<IngestStage, { readonly at: number; readonly done: number }>();
  return (event) => {
    if (event.type !== 'stage') return onEvent(event);
    const { stage, done, total } = event;
    const first = started.get(stage);
    // A stage that starts over is another one.
    const begin = first === undefined || done < first.done ? { at: now(), done } : first;
    started.set(stage, begin);
    const elapsed = now() - begin.at;
    const isKnown = elapsed >= shortestMs && done > begin.done;
    const rate = isKnown ? ((done - begin.done) * 1000) / elapsed : null;
    onEvent({
      ...event,
      perSecond: rate === null ? null : rounded(rate),
      secondsLeft: rate === null ? null : rounded((total - done) / rate),
    });
  };
}

/** Tells beside the stages what networked sources were asked, when that changed. */
export function withRequests(
  onEvent: OnIngestEvent,
  sources: readonly MetadataSource[],
  now: () => number,
  budgetLeft?: (source: string) => number | null,
): OnIngestEvent {
  let told = '';
  let toldAt = Number.NEGATIVE_INFINITY;
  const left = (source: string) => (budgetLeft === undefined ? {} : { budgetLeft: budgetLeft(source) });
  return (event) => {
    onEvent(event);
    if (event.type !== 'stage') return;
    const isLast = event.done === event.total;
    if (!isLast && now() - toldAt < requestsEveryMs) return;
    const counted = Object.fromEntries(
      sources.flatMap((source) =>
        source.capabilities.needsNetwork && source.requests !== undefined
          ? [[source.name, { ...source.requests(), ...left(source.name) }]]
          : [],
      ),
    );
    const text = JSON.stringify(counted);
    if (text === told || text === '{}') return;
    told = text;
    toldAt = now();
    onEvent({ type: 'requests', sources: withDblp(counted, left('dblp')) });
  };
}

/** Programs for version 0.2 read the counts of `dblp`, which was asked by default then. */
export function withDblp(counts: Readonly<Record<string, SourceRequests>>, more = {}): Record<string, SourceRequests> {
  return { ...counts, dblp: counts.dblp ?? { sent: 0, fromCache: 0, answered: 0, failed: 0, ...more } };
}

function rounded(value: number): number {
  return value >= 10 ? Math.round(value) : Math.round(value * 10) / 10;
}
