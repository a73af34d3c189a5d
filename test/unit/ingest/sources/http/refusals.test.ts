import { describe, expect, it } from 'vitest';
import { Budgets } from '../../../../../ingest/sources/budget.ts';
import { memoryCache } from '../../../../support/memory-cache.ts';
import { clientOf, failureOf, numbered, one, secret, serverWith } from './client-of.ts';
import { reply } from './nasty-server.ts';

const identity = { headers: { authorization: secret }, credentialHeaders: ['authorization'] };

it('retries without a refused key every request that was under way with it', async () => {
  const held = [];
  const server = await serverWith((request, response) => {
    if (request.headers.authorization === undefined) response.end('{}');
    else if (held.push(response) === 3) for (const waiting of held) waiting.writeHead(401).end();
  });
  const warnings = [];
  const spending = new Budgets({ example: 10 }, null, { example: { key: secret, limit: 100 } });
  const policy = { identity, kinds: { single: { perSecond: Number.POSITIVE_INFINITY } } };
  const { client } = clientOf(server, policy, { spending, onWarning: (text) => warnings.push(text) });
  const answers = await Promise.all([1, 2, 3].map((number) => client.ask({ ...numbered(number), cost: 1 })));
  expect(answers.map(({ status }) => status)).toEqual([200, 200, 200]);
  expect(warnings).toHaveLength(1);
  expect(client.remainingBudget()).toBe(7);
});

it('counts prepaid credits', async () => {
  const stated = { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': '60', 'x-ratelimit-onetime-remaining': '500' };
  const { client } = clientOf(await serverWith(reply(200, {}, stated)), {}, { spending: new Budgets({}, null) });
  await client.ask(one);
  expect(client.remainingBudget()).toBe(500);
});

it.each([402, 405, 406, 409, 451])(
  'does not cache a %d, and ignores one that an earlier version cached',
  async (status) => {
    const server = await serverWith(reply(status));
    const cache = memoryCache();
    const { client, clock } = clientOf(server, {}, { cache });
    await client.cache.write(one, { status, fetchedAt: clock.now(), body: '' });
    await failureOf(client.ask(one));
    server.replies = [reply(200, 1)];
    expect((await clientOf(server, {}, { cache }).client.ask(one)).content).toBe(1);
  },
);

describe('a 404 as the first answer', () => {
  const probe = numbered(0);

  it('is believed when the probe finds the API', async () => {
    const server = await serverWith(reply(404), reply(200), reply(404));
    const { client } = clientOf(server, {}, { probe });
    expect([(await client.ask(one)).status, (await client.ask(numbered(2))).status]).toEqual([404, 404]);
    expect(server.seen).toEqual(['GET /works/1', 'GET /works/0', 'GET /works/2']);
  });

  it('names the setting, and is not cached, when the probe gets 404 too', async () => {
    const { client } = clientOf(await serverWith(reply(404)), {}, { probe });
    expect((await failureOf(client.ask(one))).message).toContain('check STEMMA_EXAMPLE_URL');
    expect(await client.cached(one)).toBeUndefined();
  });
});
