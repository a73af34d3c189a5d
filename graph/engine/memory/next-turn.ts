/** Lets others have their turn in the middle of long work. */
import { setImmediate } from 'node:timers/promises';
import type { Steps } from '../../lineage/arrays/steps.ts';

let last: Promise<void> = Promise.resolve();

/**
 * Answers that wait, and clients that leave, are served first. Node would let all who wait go on in the same turn; here each has
 * one of its own, so that a short request waits for one piece of work at most. @throws the signal's reason when nobody waits for the work
 */
export async function nextTurn(signal?: AbortSignal): Promise<void> {
  last = last.then(() => setImmediate());
  await last;
  signal?.throwIfAborted();
}

/** Steps follow each other without a pause for this long. */
const turnMs = 10;

/** Runs the steps, and lets others have a turn between long ones. @throws the signal's reason when nobody waits for the work */
export async function inTurns<T>(steps: Steps<T>, signal?: AbortSignal): Promise<T> {
  for (let began = performance.now(); ; ) {
    const { done, value } = steps.next();
    if (done) return value;
    if (performance.now() - began < turnMs) continue;
    await nextTurn(signal);
    began = performance.now();
  }
}
