/**
 * A graph on a server can be away while something is ingested, here or by another command. A running Stemma server brings it up to date
 * when it is back.
 */
import { setInterval } from 'node:timers/promises';
import type { Stores } from '../ingest/index.ts';
import { followUnlessBusy } from './session.ts';

const everyMs = 5_000;

/** Ends with the signal. */
export async function keepFollowing(stores: Stores, signal: AbortSignal): Promise<void> {
  const { library, graph } = stores;
  let behindAt: number | undefined;
  try {
    for await (const _ of setInterval(everyMs, undefined, { signal, ref: false })) {
      const { change } = library.notes.state();
      const isBehind = await graph.origin().then(
        (origin) => origin?.change !== change,
        () => false, // Still away.
      );
      // An ingest that has just ended brings the graph up to date itself.
      if (isBehind && behindAt === change) await followUnlessBusy(stores).catch(() => false);
      behindAt = isBehind ? change : undefined;
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}
