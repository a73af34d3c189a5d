/** Runs an ingest for a command: shows progress, handles Ctrl-C. */
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { executePlan, type IngestPlan } from '../../app/ingest-plan.ts';
import { StemmaError } from '../../graph/index.ts';
import type { IngestOptions, IngestReport, Stores } from '../../ingest/index.ts';
import { showProgress } from '../text/progress.ts';

/** @returns null when everything was in already */
export function runPlan(
  stores: Stores,
  plan: IngestPlan,
  options: { json: boolean; always: boolean; home: string; isKillable?: boolean },
): Promise<IngestReport | null> {
  // V8 would let the heap grow to four times the live data before it collects, and an ingest makes much garbage.
  setFlagsFromString('--heap-growing-percent=60');
  // An ingest spreads its time over many functions, so inlining them costs V8 more time than it saves.
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=200');
  return withProgress(options.json, (hooks) => executePlan(stores, plan, { ...options, ...hooks }), options);
}

/**
 * Runs work with its progress on standard error. The first Ctrl-C stops it cleanly and keeps what is stored.
 * @param options.isKillable signals end the process at once, even while a merge blocks the thread; the next run resumes
 */
export async function withProgress<T>(
  json: boolean,
  work: (hooks: Required<IngestOptions>) => Promise<T>,
  { isKillable = false } = {},
): Promise<T> {
  const controller = new AbortController();
  const interrupt = () =>
    controller.abort(new StemmaError('internal', 'Interrupted. Everything stored so far is kept.'));
  // The first process of a container gets only the signals that it handles.
  if (!isKillable || process.pid === 1) process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  const progress = await showProgress(json ? 'json' : 'auto');
  try {
    const result = await work({ onEvent: progress.onEvent, signal: controller.signal });
    // A signal that came while the thread was blocked needs a whole turn of the event loop, or it is lost.
    await setImmediate();
    await setImmediate();
    controller.signal.throwIfAborted();
    return result;
  } finally {
    progress.stop();
    process.off('SIGINT', interrupt);
    process.off('SIGTERM', interrupt);
  }
}
