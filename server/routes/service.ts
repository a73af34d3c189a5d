/** The service about itself. */
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { type ErrorCode, StemmaError } from '../../graph/index.ts';
import { registrations } from '../../ingest/index.ts';
import { Metrics } from '../http/metrics.ts';
import { type AnyRoute, route } from '../http/route.ts';
import { TextReply } from '../http/send-text.ts';
import { health, stats } from '../schemas/service.ts';

/** In milliseconds. Whoever watches a service asks often, and wants a short answer. */
const healthPatience = 1_500;

export const serviceRoutes: readonly AnyRoute[] = [
  route({
    method: 'get',
    path: '/api/stats',
    summary: 'How much there is and where it comes from',
    response: stats,
    handle: async (_, { engine }) => {
      const found = await engine.stats();
      return { ...found, attributions: attributionsOf(found.sources) };
    },
  }),
  route({
    method: 'get',
    path: '/api/openapi.json',
    summary: 'This API, described in OpenAPI 3.1',
    response: z.looseObject({ openapi: z.string() }).meta({ id: 'OpenApi' }),
    handle: async (_, { description }) => description(),
  }),
  route({
    method: 'get',
    path: '/healthz',
    summary: 'Whether the store can be asked',
    response: health,
    handle: async (_, { engine: { store } }) => {
      const version = await soon(
        store.version(),
        'store-unavailable',
        `The store at ${store.location} does not answer.`,
      );
      return { status: 'ok' as const, version };
    },
  }),
  route({
    method: 'get',
    path: '/readyz',
    summary: 'Whether questions are answered at once: the graph is in memory',
    response: health,
    handle: async (_, { engine }) => {
      await soon(engine.warmUp(), 'store-busy', 'The graph is being read into memory.');
      return { status: 'ok' as const, version: await engine.store.version() };
    },
  }),
  route({
    method: 'get',
    path: '/metrics',
    summary: 'Requests, ingests, memory and CPU time, for Prometheus',
    files: [Metrics.mediaType],
    handle: async (_, { metrics }) => new TextReply(await metrics.text(), Metrics.mediaType, null),
  }),
];

/** @throws StemmaError with this code and message when the work takes longer than a watcher waits */
async function soon<T>(work: Promise<T>, code: ErrorCode, message: string): Promise<T> {
  const answered = new AbortController();
  const tooLate = sleep(healthPatience, undefined, { signal: answered.signal }).then(() => {
    throw new StemmaError(code, message);
  });
  try {
    return await Promise.race([work, tooLate]);
  } finally {
    answered.abort();
  }
}

function attributionsOf(sources: Readonly<Record<string, number>>): string[] {
  return registrations.flatMap(({ name, attribution }) =>
    attribution !== undefined && (sources[name] ?? 0) > 0 ? [attribution] : [],
  );
}
