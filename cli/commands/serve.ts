/** `stemma serve`: serves an existing graph. */

import type { Config } from '../../app/config.ts';
import { keepFollowing } from '../../app/keep-following.ts';
import {
  configure,
  type Overrides,
  openConfiguredEngine,
  openForQuestions,
  readBundledSystems,
} from '../../app/session.ts';
import { waitForNeo4j } from '../../app/wait-for-neo4j.ts';
import type { Engine } from '../../graph/index.ts';
import { clusterInWorker } from '../cluster-in-worker.ts';
import { runInProcess } from '../run/job-process.ts';

/** The page's first question for clusters. */
const pageClusters = { stubs: true } as const;

export async function serveCommand(options: Overrides): Promise<void> {
  const config = configure(options);
  await waitForNeo4j(config);
  await serve(config, await openForQuestions(config));
}

/** Serves until the process is asked to end, then lets open answers finish. */
export async function serve(config: Config, opened: Awaited<ReturnType<typeof openForQuestions>>): Promise<void> {
  const { createApp, Jobs, resumeJobs, startServer } = await import('../../server/index.ts');
  const worker = clusterInWorker(config);
  const engine = openConfiguredEngine(config, opened, { clusterElsewhere: worker.cluster });
  const jobs = new Jobs(runInProcess(config, process.argv[1]!));
  const ended = new AbortController();
  const { library, graph } = opened;
  if (library !== null && graph.kind !== 'sqlite')
    void keepFollowing({ library, graph, systems: readBundledSystems() }, ended.signal);
  try {
    if (library !== null) await resumeJobs(jobs, library, config.home);
    const server = await startServer({
      app: createApp({ engine, library, config, jobs, log: await openLog() }),
      config,
    });
    process.stdout.write(`Stemma is at ${server.url} (Ctrl-C ends it)\n`);
    void warmUp(engine);
    await asked();
    await server.close();
  } finally {
    ended.abort();
    await jobs.close();
    await worker.close();
    await engine.close();
  }
}

async function openLog() {
  const { pino } = await import('pino');
  // A service keeps a line for each request; a person at a terminal would lose sight of what matters.
  return pino({ level: process.env.LOG_LEVEL ?? (process.stderr.isTTY ? 'warn' : 'info') }, pino.destination(2));
}

/**
 * Loads the graph and computes the page's clusters in advance. Ignores failures: the first question will report them.
 */
async function warmUp(engine: Engine): Promise<void> {
  try {
    await engine.warmUp();
    await engine.clusters(pageClusters);
  } catch {
    // The first question reports it.
  }
}

function asked(): Promise<void> {
  return new Promise((resolve) => {
    process.once('SIGINT', () => resolve());
    process.once('SIGTERM', () => resolve());
  });
}
