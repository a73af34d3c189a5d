import { readdir, symlink, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { runCli, servedAt, startCli } from '../support/run-cli.ts';
import { temporaryFolder } from '../support/temporary-store.ts';

async function homeWith(title: string): Promise<string> {
  const home = await temporaryFolder();
  await writeFile(join(home, 'list.txt'), `${title}\n`);
  expect(await runCli(['ingest', 'list.txt'], { home })).toMatchObject({ code: 0 });
  return home;
}

const statsOf = async (home: string) => {
  const { version: _, ...stats } = JSON.parse((await runCli(['stats', '--json'], { home })).stdout);
  return stats;
};

describe('stemma backup and restore', () => {
  it('bring the graph back under a running server, and keep what they replace', async () => {
    const home = await homeWith('Paxos Made Simple');
    const before = await statsOf(home);
    const child = startCli(['serve', '--port', '0'], { home });
    onTestFinished(() => void child.kill('SIGKILL'));
    const url = await servedAt(child);
    const search = async (words: string) => (await (await fetch(`${url}api/papers?q=${words}`)).json()).items.length;
    expect(await runCli(['backup', 'saved.db'], { home })).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^Saved .* and 1 list in/),
    });
    await writeFile(join(home, 'other.txt'), 'In Search of an Understandable Consensus Algorithm\n');
    await runCli(['ingest', 'other.txt'], { home });
    const after = await statsOf(home);
    expect(after.lists).toBe(2);
    expect(await search('understandable')).toBeGreaterThan(0);
    const restored = await runCli(['restore', 'saved.db'], { home });
    expect(restored).toMatchObject({ code: 0, stderr: '' });
    expect(await statsOf(home)).toEqual(before);
    expect([await search('paxos'), await search('understandable')]).toEqual([expect.any(Number), 0]);
    const [, former = ''] = /stemma restore (\S+)/.exec(restored.stdout) ?? [];
    expect(await runCli(['restore', former], { home })).toMatchObject({ code: 0 });
    expect(await statsOf(home)).toEqual(after);
    expect(await search('understandable')).toBeGreaterThan(0);
  });

  it('refuse a file that is there, the store itself, as all commands do, and what is no whole backup; nothing changes', async () => {
    const home = await homeWith('Paxos Made Simple');
    const before = await statsOf(home);
    await runCli(['backup', 'saved.db'], { home });
    await runCli(['backup', 'cut.db'], { home });
    await truncate(join(home, 'cut.db'), 40_960);
    await writeFile(join(home, 'empty.db'), '');
    // Unlike a file without permissions, a link to itself is unreadable for root too.
    await symlink('loop.db', join(home, 'loop.db'));
    const files = (await readdir(home)).sort();
    for (const [command, file, message] of [
      ['backup', 'list.txt', /is there already/],
      ['restore', 'stemma.db', /is the store itself/],
      ['ingest', 'stemma.db', /is the store itself/],
      ['import', 'stemma.db', /is the store itself/],
      ['export --all --output', 'stemma.db', /is the store itself/],
      ['export --all --output', 'stemma.db-wal', /is the store itself/],
      ['restore', 'list.txt', /not a Stemma store/],
      ['restore', 'cut.db', /damaged/],
      ['restore', 'empty.db', /it is empty/],
      ['restore', 'none.db', /There is no file/],
      ['restore', 'loop.db', /loop\.db cannot be read/],
    ] as const) {
      const { code, stderr } = await runCli([...command.split(' '), file], { home });
      expect([code === 0, stderr]).toEqual([false, expect.stringMatching(message)]);
    }
    expect(await statsOf(home)).toEqual(before);
    expect((await readdir(home)).sort()).toEqual(files);
  });
});
