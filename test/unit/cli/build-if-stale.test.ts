import { mkdir, mkdtemp, rm, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isStale } from '../../../cli/build-if-stale.mjs';

/** Files with the second in which each was last written. */
async function folderWith(files: Readonly<Record<string, number>>): Promise<string> {
  const root = await mkdtemp(join(tmpdir(), 'stemma-stale-'));
  onTestFinished(() => rm(root, { recursive: true, force: true }));
  for (const folder of ['graph', 'ingest', 'app', 'server', 'cli', 'data', 'docs', 'web'])
    await mkdir(join(root, folder));
  for (const [name, second] of Object.entries(files)) {
    await mkdir(dirname(join(root, name)), { recursive: true });
    await writeFile(join(root, name), '');
    await utimes(join(root, name), second, second);
  }
  return root;
}

describe('a build', () => {
  it.each([
    ['is stale when a source is newer', { 'dist/web/index.html': 100, 'graph/model/paper.ts': 101 }, true],
    ['is stale when there is none', { 'graph/model/paper.ts': 1 }, true],
    ['is not stale when all sources are older', { 'dist/web/index.html': 100, 'web/theme/base.css': 99 }, false],
    ['is stale when a page of the documentation is newer', { 'dist/web/index.html': 100, 'docs/index.md': 101 }, true],
    ['is not stale because of data', { 'dist/web/index.html': 100, 'data/list.jsonl': 101 }, false],
  ])('%s', async (_title, files, expected) => {
    expect(isStale(await folderWith({ 'tsconfig.json': 1, 'dist/cli/main.js': 1, ...files }))).toBe(expected);
  });

  it('whose program is missing is stale, whatever else is there', async () => {
    expect(isStale(await folderWith({ 'tsconfig.json': 1, 'dist/web/index.html': 100 }))).toBe(true);
  });

  it('of an installed package, which has no sources, is never stale', async () => {
    const root = await folderWith({ 'dist/web/index.html': 100 });
    await rm(join(root, 'graph'), { recursive: true });
    expect(isStale(root)).toBe(false);
  });
});
