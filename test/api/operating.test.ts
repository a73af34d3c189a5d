/** What operators and proxies rely on: metrics, log lines, a path prefix, and answers to what is no valid request. */
import { connect } from 'node:net';
import request from 'supertest';
import { describe, expect, it, onTestFinished } from 'vitest';
import { route } from '../../server/http/route.ts';
import { type Environment, readConfig, startServer } from '../../server/index.ts';
import { allRoutes } from '../../server/routes/all-routes.ts';
import { health, problem } from '../../server/schemas/service.ts';
import { temporaryFolder } from '../support/temporary-store.ts';
import { testServer } from './test-server.ts';

describe('a request', () => {
  it('is one log line with its id, route, status and time', async () => {
    const { app, requests } = await testServer();
    const response = await request(app).get('/api/papers/nobody?x=1');
    expect(requests).toHaveLength(1);
    expect(requests[0]).toMatchObject({ method: 'GET', route: '/api/papers/{id}', status: 400 });
    expect(requests[0]).toHaveProperty('id', response.headers['x-request-id']);
  });

  it('is counted by its route, however many addresses a client invents', async () => {
    const { app } = await testServer();
    for (const path of ['/api/stats', '/api/papers/a', '/api/papers/b', '/x', '/y']) await request(app).get(path);
    const { text } = await request(app).get('/metrics').expect(200);
    const counts = [...text.matchAll(/^stemma_request_seconds_count\{(.*)\} (\d+)$/gm)].map(([, labels, n]) => [
      labels,
      n,
    ]);
    expect(counts).toEqual([
      ['method="GET",route="/api/stats",status="200"', '1'],
      ['method="GET",route="/api/papers/{id}",status="404"', '2'],
      ['method="GET",route="other",status="404"', '2'],
    ]);
    expect(text).toMatch(/^process_resident_memory_bytes \d+/m);
  });

  it('keeps the id that a trusted proxy gave it, and no other', async () => {
    const asked = async (env: Environment) => {
      const { app } = await testServer({ env: { STEMMA_TOKEN: 'a-token-of-some-length', ...env } });
      return (await request(app).get('/healthz').set('X-Request-Id', 'from-proxy')).headers['x-request-id'];
    };
    expect(await asked({ STEMMA_TRUSTED_PROXIES: '127.0.0.1' })).toBe('from-proxy');
    expect(await asked({})).not.toBe('from-proxy');
  });
});

describe('a path prefix', () => {
  it('is taken off where a proxy leaves it, and not needed where it does not', async () => {
    const { app } = await testServer({ env: { STEMMA_BASE_PATH: '/tools/stemma/' } });
    for (const path of ['/tools/stemma/healthz', '/healthz']) await request(app).get(path).expect(200);
    const { headers } = await request(app).get('/tools/stemma').expect(308);
    expect(headers.location).toBe('/tools/stemma/');
    await request(app).get('/tools/stemmahealthz').expect(404);
    const { body } = await request(app).get('/tools/stemma/api/openapi.json').expect(200);
    expect(body.servers).toEqual([{ url: '/tools/stemma' }]);
  });
});

describe('folders of this machine', () => {
  it('are not told to others', async () => {
    const home = await temporaryFolder();
    const tells = route({
      method: 'get',
      path: '/api/tells',
      summary: 'Names a file',
      example: '/api/tells',
      response: health,
      handle: async () => ({ status: `${home}/read.json` as 'ok', version: 1 }),
    });
    const told = async (env: Environment) => {
      const { app } = await testServer({ env: { STEMMA_HOME: home, ...env }, routes: [tells] });
      return (await request(app).get('/api/tells')).body.status;
    };
    const others = { STEMMA_HOST: '0.0.0.0', STEMMA_TOKEN: 'a-token-of-some-length', STEMMA_OPEN_READING: '1' };
    expect(await told(others)).toBe('STEMMA_HOME/read.json');
    expect(await told({})).toBe(`${home}/read.json`);
  });
});

describe('what is no valid request', () => {
  async function sent(text: string): Promise<{ head: string; body: string }> {
    const { app } = await testServer({ routes: allRoutes });
    const server = await startServer({ app, config: readConfig({ STEMMA_PORT: '0' }) });
    onTestFinished(() => server.close());
    const answer = await new Promise<string>((resolve, reject) => {
      let got = '';
      const socket = connect(server.port, '127.0.0.1', () => socket.write(text));
      socket.on('data', (chunk) => {
        got += chunk;
      });
      socket.on('error', reject).on('end', () => resolve(got));
    });
    const [head = '', body = ''] = answer.split('\r\n\r\n');
    return { head, body };
  }

  it.each([
    ['an address of a megabyte', `GET /api/graph?id=${'x'.repeat(1_000_000)} HTTP/1.1\r\nHost: localhost\r\n\r\n`, 431],
    ['no HTTP', 'hello\r\n\r\n', 400],
  ])('%s gets an answer in the shape of all errors', async (_, text, status) => {
    const { head, body } = await sent(text);
    expect(head).toContain(`HTTP/1.1 ${status} `);
    expect(problem.parse(JSON.parse(body)).status).toBe(status);
  });

  it('a thousand faults are named as twenty', async () => {
    const { app } = await testServer();
    const query = Array.from({ length: 1000 }, (_, at) => `p${at}=1`).join('&');
    const { body } = await request(app).get(`/api/stats?${query}`).expect(400);
    expect(body.errors).toHaveLength(20);
    expect(body.detail).toContain('and 980 more');
  });
});
