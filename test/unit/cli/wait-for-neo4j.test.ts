import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { waitForNeo4j } from '../../../app/wait-for-neo4j.ts';

it('waits until the server of the graph listens, and not at all for a file', async () => {
  await waitForNeo4j({ store: null });
  const server = createServer();
  const port = await new Promise<number>((resolve) =>
    server.listen(0, '127.0.0.1', () => resolve((server.address() as { port: number }).port)),
  );
  await new Promise((done) => server.close(done));
  let isWaiting = true;
  const waiting = waitForNeo4j({ store: `bolt://127.0.0.1:${port}` }).then(() => {
    isWaiting = false;
  });
  await new Promise((done) => setTimeout(done, 200));
  expect(isWaiting).toBe(true);
  server.listen(port, '127.0.0.1');
  onTestFinished(() => void server.close());
  await waiting;
});

it('gives up after its time, so that opening the store can say what is wrong', async () => {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as { port: number };
  await once(server.close(), 'close');
  const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => written.mockRestore());
  await expect(waitForNeo4j({ store: `bolt://127.0.0.1:${port}` }, 500)).resolves.toBeUndefined();
  expect(written.mock.calls).toEqual([[`stemma: Waiting for Neo4j at 127.0.0.1:${port}, 0.5 seconds at most.\n`]]);
});
