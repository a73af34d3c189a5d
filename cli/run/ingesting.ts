/** Runs an ingest for a command: shows progress, handles Ctrl-C. */
import { executePlan, type IngestPlan } from '../../app/ingest-plan.ts';
import { StemmaError } from '../../graph/index.ts';
import type { IngestOptions, IngestReport, Stores } from '../../ingest/index.ts';
import { showProgress } from '../text/progress.ts';

/** @returns null when everything was in already */
export function runPlan(
  stores: Stores,
  plan: IngestPlan,
  options: { json: boolean; always: boolean; home: string },
): Promise<IngestReport | null> {
  return withProgress(options.json, (hooks) => executePlan(stores, plan, { ...options, ...hooks }));
}

/** Runs work with its progress on standard error. The first Ctrl-C stops it cleanly and keeps what is stored. */
export async function withProgress<T>(json: boolean, work: (hooks: Required<IngestOptions>) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const interrupt = () =>
    controller.abort(new StemmaError('internal', 'Interrupted. Everything stored so far is kept.'));
  process.once('SIGINT', interrupt);
  process.once('SIGTERM', interrupt);
  const progress = await showProgress(json ? 'json' : 'auto');
  try {
    return await work({ onEvent: progress.onEvent, signal: controller.signal });
  } finally {
    progress.stop();
    process.off('SIGINT', interrupt);
    process.off('SIGTERM', interrupt);
  }
}
