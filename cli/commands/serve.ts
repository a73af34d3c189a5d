/** `stemma serve`: serves an existing graph. */

import { existsSync } from 'node:fs';
import PQueue from 'p-queue';
import type { Config } from '../../app/config.ts';
import { keepFollowing } from '../../app/keep-following.ts';
import {
  configure,
  type Overrides,
  openConfiguredEngine,
  openForQuestions,
  openStores,
  readBundledSystems,
} from '../../app/session.ts';
import { waitForNeo4j } from '../../app/wait-for-neo4j.ts';
import type { ServedWorkspace } from '../../server/index.ts';
import { clusterInWorker } from '../cluster-in-worker.ts';
import { runInProcess } from '../run/job-process.ts';

export async function serveCommand(options: Overrides): Promise<void> {
  const config = configure(options);
  await waitForNeo4j(config);
  await serve(config, await openForQuestions(config));
}

type Opened = Awaited<ReturnType<typeof openForQuestions>>;

/** Serves until the process is asked to end, then lets open answers finish. */
export async function serve(config: Config, opened: Opened): Promise<void> {
  const { createApp, OpenWorkspaces, startServer } = await import('../../server/index.ts');
  // One ingest at a time over all workspaces, so that together they keep the pace of each host.
  const ingests = new PQueue({ concurrency: 1 });
  const first = await serveWorkspace(config, opened, ingests);
  const workspaces = new OpenWorkspaces(config, async (other) => {
    const isNew = other.store === null && !existsSync(other.library);
    return serveWorkspace(
      other,
      await (isNew ? openStores(other, { create: true }) : openForQuestions(other)),
      ingests,
    );
  });
  try {
    const server = await startServer({ app: createApp({ ...first, workspaces, log: await openLog() }), config });
    // Before the address is out: whoever reads it may send a signal at once.
    const stop = asked();
    process.stdout.write(`Stemma is at ${server.url} (Ctrl-C ends it)\n`);
    first.prepare();
    await stop;
    await server.close();
  } finally {
    await Promise.all([first.close(), workspaces.close()]);
  }
}

async function serveWorkspace(
  config: Config,
  opened: Opened,
  ingests: PQueue,
): Promise<ServedWorkspace & { prepare(): void }> {
  const { Jobs, resumeJobs } = await import('../../server/index.ts');
  const worker = clusterInWorker(config);
  const engine = openConfiguredEngine(config, opened, { clusterElsewhere: worker.cluster });
  const run = runInProcess(config, process.argv[1]!);
  const ended = new AbortController();
  let preparing = new AbortController();
  /** Loads the graph and finds its clusters in advance. Ignores failures: the first question reports them. */
  const prepare = () => {
    preparing.abort();
    preparing = new AbortController();
    if (!ended.signal.aborted) engine.clusters({}, preparing.signal).catch(() => {});
  };
  const jobs = new Jobs((task, options) =>
    ingests.add(() => {
      preparing.abort();
      return engine.whileChanging(() => run(task, options)).finally(prepare);
    }),
  );
  const close = async () => {
    ended.abort();
    preparing.abort();
    await jobs.close();
    await worker.close();
    await engine.close();
  };
  const { library, graph } = opened;
  if (library !== null && graph.kind !== 'sqlite')
    void keepFollowing({ library, graph, systems: readBundledSystems() }, ended.signal);
  try {
    if (library !== null) await resumeJobs(jobs, library, config.home);
  } catch (error) {
    await close();
    throw error;
  }
  return { config, engine, library, jobs, close, prepare };
}

async function openLog() {
  const { pino } = await import('pino');
  // A service keeps a line for each request; a person at a terminal would lose sight of what matters.
  return pino({ level: process.env.LOG_LEVEL ?? (process.stderr.isTTY ? 'warn' : 'info') }, pino.destination(2));
}

function asked(): Promise<void> {
  return new Promise((resolve) => {
    process.once('SIGINT', () => resolve());
    process.once('SIGTERM', () => resolve());
  });
}
