/**
 * Finds clusters in a worker process, which opens the store for itself and ends with its answer. A process returns all its memory
 * to the system; a thread does not.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import type { Config } from '../app/config.ts';
import type { ClustersAnswer, ClustersQuery } from '../graph/index.ts';

export interface ClusterWorker {
  /** Null after `close`. Rejects when the process fails, or `signal` ended it. */
  cluster(query: ClustersQuery, signal: AbortSignal): Promise<ClustersAnswer> | null;
  /** Ends what is under way, and starts nothing more. */
  close(): Promise<void>;
}

export function clusterInWorker(config: Config): ClusterWorker {
  const running = new Set<ChildProcess>();
  let isClosed = false;
  return {
    cluster: (query, signal) => {
      if (isClosed) return null;
      // Compiled: the process runs what is beside this file in `dist`.
      const worker = fork(new URL('./cluster-worker.js', import.meta.url), {
        execArgv: [],
        serialization: 'advanced',
        stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      });
      // A process that has ended cannot take the message; `close` reports that.
      worker.once('spawn', () => worker.send({ config, query }, () => {}));
      running.add(worker);
      signal.addEventListener('abort', () => worker.kill('SIGKILL'), { once: true });
      return answerOf(worker).finally(() => running.delete(worker));
    },
    close: async () => {
      isClosed = true;
      // Terminated on purpose: ignore the exit error.
      for (const worker of running) worker.removeAllListeners('close');
      await Promise.all([...running].map((worker) => worker.kill('SIGKILL') && once(worker, 'exit')));
    },
  };
}

function answerOf(worker: ChildProcess): Promise<ClustersAnswer> {
  return new Promise((resolve, reject) => {
    worker.once('message', resolve);
    worker.on('error', reject);
    worker.once('close', (code, signal) =>
      reject(new Error(`The process that looks for clusters ended with ${code ?? signal}.`)),
    );
  });
}
