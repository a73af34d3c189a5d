/** Questions whose client has left, on a real server: nothing of them is left to do, and nobody waits for them. */
import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type EngineOptions, openEngine } from '../../graph/index.ts';
import { route } from '../../server/http/route.ts';
import { createApp, readConfig } from '../../server/index.ts';
import { allRoutes } from '../../server/routes/all-routes.ts';
import { health } from '../../server/schemas/service.ts';
import { smallGraph, storeWith } from '../unit/graph/engine/small-graph.ts';

/** Answers only when nobody waits any more; by `signal`. */
function untilAborted(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason), { once: true }));
}

const endless = route({
  method: 'get',
  path: '/api/endless',
  summary: 'Never answers',
  example: '/api/endless',
  heavy: true,
  response: health,
  handle: (_, { signal }) => untilAborted(signal),
});

async function listen(options: Pick<EngineOptions, 'clusterElsewhere'> & { readonly timeLimitMs?: number }) {
  const { timeLimitMs = 60_000, ...engineOptions } = options;
  const engine = openEngine({ store: await storeWith(smallGraph), ...engineOptions });
  const logged: string[] = [];
  const app = createApp({
    engine,
    config: readConfig({}),
    routes: [...allRoutes, endless],
    log: { info: () => {}, error: (_, message) => void logged.push(message) },
    timeLimitMs,
  });
  let arrived = 0;
  const server = createServer((request, response) => {
    arrived++;
    app(request, response);
  });
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  onTestFinished(async () => {
    server.closeAllConnections();
    await new Promise((done) => server.close(done));
    await engine.close();
  });
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  /** Sends them all, and closes every connection once they have arrived. */
  const abandon = async (paths: readonly string[]) => {
    const before = arrived;
    const requests = paths.map((path) => get(`${address}${path}`, { agent: false }).on('error', () => {}));
    await vi.waitFor(() => expect(arrived).toBe(before + paths.length), { timeout: 30_000 });
    for (const request of requests) request.destroy();
  };
  return { address, abandon, logged };
}

const tree = `/api/papers/${encodeURIComponent(smallGraph.papers![0]!.id)}/stemma`;

describe('a question whose client has left', () => {
  it('for subjects is ended: after 60 of them a family tree is answered, and the next question for subjects too', async () => {
    const work: AbortSignal[] = [];
    const { address, abandon, logged } = await listen({
      clusterElsewhere: (query, signal) => {
        if (query.seed === 1000) return null;
        work.push(signal);
        return untilAborted(signal);
      },
    });
    await abandon(Array.from({ length: 60 }, (_, seed) => `/api/clusters?seed=${seed + 1}`));
    expect((await fetch(`${address}${tree}`)).status).toBe(200);
    expect((await fetch(`${address}/api/clusters?seed=1000`)).status).toBe(200);
    expect(work.every(({ aborted }) => aborted)).toBe(true);
    expect(logged).toEqual([]);
  });

  it('holds up no question of another kind even before it has left', async () => {
    const { address } = await listen({});
    const waiting = Array.from({ length: 30 }, () =>
      get(`${address}/api/endless`, { agent: false }).on('error', () => {}),
    );
    expect((await fetch(`${address}${tree}`)).status).toBe(200);
    for (const request of waiting) request.destroy();
  });
});

describe('a question that takes too long', () => {
  it('is ended with a problem that says so', async () => {
    const { address } = await listen({ timeLimitMs: 50 });
    const response = await fetch(`${address}/api/endless`);
    expect(response.status).toBe(503);
    expect(await response.json()).toMatchObject({ code: 'timed-out' });
  });
});
