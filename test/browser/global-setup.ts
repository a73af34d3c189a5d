/**
 * Builds if need be, puts the demo into a temporary home once, and serves it on a free port for all tests.
 * The address reaches the workers through the environment.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildIfStale } from '../../cli/build-if-stale.mjs';
import { addDemo } from '../support/run-cli.ts';
import { serve } from './served.ts';

export default async function globalSetup(): Promise<() => Promise<void>> {
  if (process.env.STEMMA_BROWSER_URL !== undefined) return async () => undefined;
  if (!buildIfStale()) throw new Error('The build failed.');
  const home = mkdtempSync(join(tmpdir(), 'stemma-browser-'));
  await addDemo(home);
  const server = await serve(home);
  process.env.STEMMA_BROWSER_URL = server.url;
  process.env.STEMMA_BROWSER_HOME = home;
  return async () => {
    await server.stop();
    rmSync(home, { recursive: true, force: true });
  };
}
