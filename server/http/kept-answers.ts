/**
 * Keeps what was answered until the graph changes: the readers of one field ask for the same trees and subjects. Those who
 * ask while an answer is being made share it.
 */
import { type GraphStore, VersionCache } from '../../graph/index.ts';
import type { EventsReply } from './events.ts';
import type { TextReply } from './send-text.ts';

const mostBytes = 16_000_000;
/** Counted for each answer beside its text, so that short ones cannot pile up. */
const bytesPerAnswer = 16_000;
const longestAnswer = 400_000;

type Reply = TextReply | EventsReply;

export class KeptAnswers {
  readonly #store: Pick<GraphStore, 'version'>;
  readonly #answers = new VersionCache<Reply>(mostBytes, (reply) =>
    'body' in reply && reply.body.length <= longestAnswer
      ? reply.body.length + bytesPerAnswer
      : Number.POSITIVE_INFINITY,
  );

  constructor(store: Pick<GraphStore, 'version'>) {
    this.#store = store;
  }

  /** @param make gets a signal that is aborted when nobody waits for the answer any more */
  async get(address: string, make: (signal: AbortSignal) => Promise<Reply>, signal: AbortSignal): Promise<Reply> {
    // Calendars begin today.
    const today = new Date().toDateString();
    return this.#answers.get(await this.#store.version(), `${today} ${address}`, make, signal);
  }
}
