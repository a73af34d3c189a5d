import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { NODE_OPTIONS, runCli } from '../support/run-cli.ts';

const home = mkdtempSync(join(tmpdir(), 'stemma-read-'));
afterAll(() => rmSync(home, { recursive: true }));

it('reads BibTeX correctly when its parser is slow to load', async () => {
  const env = { NODE_OPTIONS: `${NODE_OPTIONS} --import=${new URL('../support/slow-disk.mjs', import.meta.url)}` };
  const input = String.raw`@article{a, title = {\"Uber Moore}, author = {M\"uller, Eva}, year = 2001}`;
  const { code, stdout } = await runCli(['resolve', '-', '--json'], { home, env, input });
  expect(code).toBe(0);
  expect(stdout).toContain('Eva Müller');
});
