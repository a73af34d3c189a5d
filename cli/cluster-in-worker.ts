/** Finds clusters on a thread of its own, which opens the store for itself and ends with its answer. */
import { Worker } from 'node:worker_threads';
import type { ClustersAnswer, ClustersQuery } from '../graph/index.ts';
import type { Config } from '../server/config.ts';

export interface ClusterWorker {
  /** Null after `close`. Rejects when the thread fails, or `signal` ended it. */
  cluster(query: ClustersQuery, signal: AbortSignal): Promise<ClustersAnswer> | null;
  /** Ends what is under way, and starts nothing more. */
  close(): Promise<void>;
}

export function clusterInWorker(config: Config): ClusterWorker {
  const running = new Set<Worker>();
  let isClosed = false;
  return {
    cluster: (query, signal) => {
      if (isClosed) return null;
      // Compiled: a thread runs what is beside this file in `dist`.
      const worker = new Worker(new URL('./cluster-worker.js', import.meta.url), { workerData: { config, query } });
      running.add(worker);
      signal.addEventListener('abort', () => worker.terminate(), { once: true });
      return answerOf(worker).finally(() => running.delete(worker));
    },
    close: async () => {
      isClosed = true;
      // Terminated on purpose: ignore the exit error.
      for (const worker of running) worker.removeAllListeners();
      await Promise.all([...running].map((worker) => worker.terminate()));
    },
  };
}

function answerOf(worker: Worker): Promise<ClustersAnswer> {
  return new Promise((resolve, reject) => {
    worker.once('message', resolve);
    worker.once('error', reject);
    worker.once('exit', (code) => reject(new Error(`The thread that looks for clusters ended with ${code}.`)));
  });
}
