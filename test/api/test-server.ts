/** The application on a small graph in a temporary store, without a port. */
import { onTestFinished } from 'vitest';
import { type Engine, type GraphChanges, openEngine } from '../../graph/index.ts';
import { type Stores, viewOf } from '../../ingest/index.ts';
import type { AnyRoute } from '../../server/http/route.ts';
import { createApp, type Environment, type Jobs, readConfig } from '../../server/index.ts';
import { type AtEnd, smallGraph, smallLibrary, storeWith } from '../unit/graph/engine/small-graph.ts';

export interface TestServer {
  readonly app: ReturnType<typeof createApp>;
  readonly engine: Engine;
  /** Errors. */
  readonly logged: { details: object; message: string }[];
  /** A line each. */
  readonly requests: object[];
}

export async function testServer(
  options: {
    changes?: GraphChanges;
    env?: Environment;
    routes?: readonly AnyRoute[];
    jobs?: Jobs;
    /** Instead of `changes`. */
    stores?: Stores;
    atEnd?: AtEnd;
  } = {},
): Promise<TestServer> {
  const atEnd = options.atEnd ?? onTestFinished;
  const { stores } = options;
  const engine = openEngine({
    store: stores?.graph ?? (await storeWith(options.changes ?? smallGraph, { atEnd })),
    library: stores === undefined ? smallLibrary : viewOf(stores.library),
  });
  atEnd(() => engine.close());
  const logged: TestServer['logged'] = [];
  const requests: object[] = [];
  const log = {
    info: (details: object) => void requests.push(details),
    error: (details: object, message: string) => void logged.push({ details, message }),
  };
  const config = readConfig({ STEMMA_ZOTERO_URL: process.env.STEMMA_ZOTERO_URL, ...options.env });
  const app = createApp({
    engine,
    config,
    log,
    library: stores?.library ?? null,
    ...(options.jobs === undefined ? {} : { jobs: options.jobs }),
    ...(options.routes === undefined ? {} : { routes: options.routes }),
  });
  return { app, engine, logged, requests };
}
