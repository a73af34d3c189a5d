import { once } from 'node:events';
import { createServer } from 'node:http';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { clientOf, failureOf, numbered } from './client-of.ts';

afterEach(() => vi.unstubAllEnvs());

/** A proxy that forwards nothing. */
async function refusingProxy(status) {
  const tunnels = [];
  const server = createServer().on('connect', ({ url }, socket) => {
    tunnels.push(url);
    socket.on('error', () => {}).end(`HTTP/1.1 ${status} No\r\n\r\n`);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const close = () => new Promise((resolve) => server.close(resolve));
  onTestFinished(close);
  return { host: `127.0.0.1:${server.address().port}`, tunnels, close };
}

async function failureThrough(setting, expected = 'proxy') {
  vi.stubEnv('https_proxy', setting);
  vi.stubEnv('no_proxy', '');
  const { client } = clientOf({ url: 'https://api.invalid' });
  const failures = await Promise.all([1, 2, 3].map((number) => failureOf(client.ask(numbered(number)))));
  expect(failures.map(({ reason }) => reason)).toEqual([expected, expected, expected]);
  expect(failures[0].message).not.toContain('s3cret');
  return failures[0].detail;
}

it.each([
  [407, 'wants a valid user and password (407)'],
  [403, 'refuses to connect to api.invalid (403)'],
])('uses a proxy without a scheme, and names it after one %d', async (status, words) => {
  const { host, tunnels } = await refusingProxy(status);
  expect(await failureThrough(`me:s3cret@${host}`)).toContain(`the proxy ${host} (https_proxy) ${words}`);
  expect(tunnels).toEqual(['api.invalid:443']);
});

it('names a proxy that is down', async () => {
  const { host, close } = await refusingProxy(407);
  await close();
  expect(await failureThrough(host, 'unreachable')).toContain(
    `the proxy ${host} (https_proxy) cannot be reached (ECONNREFUSED)`,
  );
});

it.each(['ftp://proxy.invalid', 'http://', 'not a proxy', 'http://me:s3cret%@proxy.invalid'])(
  'refuses the setting "%s"',
  async (setting) => {
    expect(await failureThrough(setting)).toMatch(/^https_proxy is not the URL of a proxy/);
  },
);
