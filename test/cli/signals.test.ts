import { once } from 'node:events';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { startCli } from '../support/run-cli.ts';
import { temporaryFolder } from '../support/temporary-store.ts';

it.each(['SIGINT', 'SIGTERM'])('ends the first start on %s instead of serving', async (signal) => {
  const home = await temporaryFolder();
  // A home with this folder gets no copy of the prepared demo, so there is an ingest to interrupt.
  await mkdir(join(home, 'lists'));
  const child = startCli(['start', '--port', '0'], { home });
  onTestFinished(() => void child.kill('SIGKILL'));
  child.stderr.on('data', (text) => String(text).includes('Reading lists') && child.kill(signal));
  const served = once(child.stdout, 'data').then(String);
  expect(await Promise.race([once(child, 'close'), served])).toEqual([null, signal]);
});
