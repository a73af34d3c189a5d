import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeNotes } from '../../../cli/run/write-notes.ts';
import { temporaryFolder } from '../../support/temporary-store.ts';

const plan = (week: number) =>
  `---\ntags: ["plan"]\n---\n# Plan\n\n- [ ] [[Paxos]], week ${week}\n- [ ] [[Raft|R]], week ${week}\n`;
const paper = (owner: string) => `---\ntitle: "Paxos"\n---\n# Paxos\n\n- part of [[${owner}]]\n\n## Notes\n`;

it('renews notes that nobody changed, keeps ticks and links to other plans, and leaves all others alone', async () => {
  const folder = join(await temporaryFolder(), 'vault', 'new');
  const read = (name: string) => readFile(join(folder, name), 'utf8');
  const notes = (week: number, owner: string) =>
    new Map([
      ['Plan.md', plan(week)],
      ['Paxos.md', paper(owner)],
      ['Raft.md', paper(owner)],
    ]);
  expect((await writeNotes(folder, notes(1, 'Plan'))).kept).toEqual([]);
  await writeFile(join(folder, 'Plan.md'), (await read('Plan.md')).replace('- [ ] [[Raft', '- [x] [[Raft'));
  const mine = `${await read('Raft.md')}Hard.\n`;
  await writeFile(join(folder, 'Raft.md'), mine);
  for (const _ of ['once', 'twice']) {
    const { written, kept } = await writeNotes(folder, notes(2, 'Other plan'));
    expect({ written, kept }).toEqual({ written: ['Plan.md', 'Paxos.md'], kept: ['Raft.md'] });
    expect(await read('Plan.md')).toContain('- [ ] [[Paxos]], week 2\n- [x] [[Raft|R]], week 2\n');
    expect(await read('Paxos.md')).toContain('- part of [[Other plan]], [[Plan]]\n');
    expect(await read('Raft.md')).toBe(mine);
  }
  await writeFile(join(folder, 'Paxos.md'), 'a note that was there before');
  expect((await writeNotes(folder, notes(3, 'Plan'))).kept).toEqual(['Paxos.md', 'Raft.md']);
});
