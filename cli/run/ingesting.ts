/** Runs an ingest for a command: shows progress, handles Ctrl-C. */
import { executePlan, type IngestPlan } from '../../app/ingest-plan.ts';
import { StemmaError } from '../../graph/index.ts';
import type { IngestReport, Stores } from '../../ingest/index.ts';
import { showProgress } from '../text/progress.ts';

/**
 * Runs a plan with its progress on standard error. The first Ctrl-C stops it cleanly and keeps what is stored.
 * @returns null when everything was in already
 */
export async function runPlan(
  stores: Stores,
  plan: IngestPlan,
  options: { json: boolean; always: boolean; home: string },
): Promise<IngestReport | null> {
  const controller = new AbortController();
  const interrupt = () =>
    controller.abort(new StemmaError('internal', 'Interrupted. Everything stored so far is kept.'));
  process.once('SIGINT', interrupt);
  process.once('SIGTERM', interrupt);
  const progress = await showProgress(options.json ? 'json' : 'auto');
  try {
    return await executePlan(stores, plan, { ...options, onEvent: progress.onEvent, signal: controller.signal });
  } finally {
    progress.stop();
    process.off('SIGINT', interrupt);
    process.off('SIGTERM', interrupt);
  }
}
