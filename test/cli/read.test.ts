import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { NODE_OPTIONS, runCli } from '../support/run-cli.ts';

const home = mkdtempSync(join(tmpdir(), 'stemma-read-'));
afterAll(() => rmSync(home, { recursive: true }));

it('reads BibTeX correctly when its parser is slow to load', async () => {
  const env = { NODE_OPTIONS: `${NODE_OPTIONS} --import=${new URL('../support/slow-disk.mjs', import.meta.url)}` };
  const input = String.raw`@article{a, title = {\"Uber Moore}, author = {M\"uller, Eva}, year = 2001}`;
  const { code, stdout } = await runCli(['read', '-', '--json'], { home, env, input });
  expect(code).toBe(0);
  expect(stdout).toContain('Eva Müller');
});

it('prints a JSON line for each entry, goes on after a missing file, and stores nothing', async () => {
  writeFileSync(join(home, 'a.json'), '[\n{"type": "book", "title": "Peat", "DOI": "10.4321/peat"}]');
  const { code, stdout, stderr } = await runCli(['read', 'gone.md', 'a.json', '--json'], { home });
  expect(JSON.parse(stdout)).toMatchObject({
    file: 'a.json',
    line: 2,
    kind: 'book',
    title: 'Peat',
    authors: [],
    year: null,
    doi: '10.4321/peat',
    arxiv: null,
  });
  expect(stderr).toContain('There is no file gone.md.');
  expect(code).toBe(3);
  expect(readdirSync(home)).toEqual(['a.json']);
});
