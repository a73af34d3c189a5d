import { existsSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { backUpLibrary } from '../../ingest/library/backup/backup.ts';
import { expectWhole, fixture, homeWith } from '../released/releases.ts';

const { files, shown } = fixture('557a6dd', 'sqlite');
const textOf = (...path) => readFileSync(join(...path), 'utf8');

it('a backup brings read marks, decisions files and workspaces to another home', async () => {
  const [from, to] = [await homeWith(files), await homeWith()];
  await from.stemma('workspaces create boats');
  await from.stemma('import graph.net --workspace boats');
  writeFileSync(join(from.home, 'workspaces/boats/read.json'), '{"version":1,"read":{}}');
  writeFileSync(join(from.home, 'workspaces/boats/store.json'), '{"store":"bolt://127.0.0.1:1"}');
  await from.stemma('backup', join(to.home, 'saved.db'));
  expect(await to.stemma('restore saved.db')).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('store.saved.json'),
  });
  await expectWhole(to, shown);
  for (const name of ['read.json', 'workspaces/boats/read.json', `lists/${readdirSync(join(from.home, 'lists'))[0]}`])
    expect(textOf(to.home, name)).toBe(textOf(from.home, name));
  expect(JSON.parse((await to.stemma('stats --json --workspace boats')).stdout)).toMatchObject({
    papers: 2,
    citations: 1,
  });
});

it('the read marks that a restore replaces can be brought back', async () => {
  const { home, stemma } = await homeWith(files);
  await stemma('backup saved.db');
  const later = '{"version":1,"read":{"doi:10.1000/f":"2026-01-01"}}';
  writeFileSync(join(home, 'read.json'), later);
  const [, undo] = /stemma restore (.+)/.exec((await stemma('restore saved.db')).stdout);
  expect(textOf(home, 'read.json')).toBe(atob(files['read.json']));
  await stemma('restore', undo);
  expect(textOf(home, 'read.json')).toBe(later);
});

it.each([
  ['overwritten', () => Buffer.from('not a database, but long enough to be taken for one '.repeat(9))],
  ['cut off', (bytes) => bytes.subarray(0, 40_960)],
  ['damaged in the middle', (bytes) => bytes.fill(255, 20_480, 81_920)],
])('restore replaces a library that is %s, and keeps it', async (_, damage) => {
  const damaged = damage(Buffer.from(files['stemma.db'], 'base64'));
  const place = await homeWith({ 'saved.db': files['stemma.db'], 'stemma.db': damaged });
  await expect(place.stemma('restore lines.txt')).rejects.toThrow('not a Stemma store');
  const [, kept] = /kept as (.+\.db)\./.exec((await place.stemma('restore saved.db')).stdout);
  expect(readFileSync(kept).equals(damaged)).toBe(true);
  await expectWhole(place, shown);
});

it('restore writes no file of a backup outside the folders of lists', async () => {
  const { home, stemma } = await homeWith(files);
  const names = ['lists/../planted', 'planted', 'lists/..\\planted'];
  await backUpLibrary(
    join(home, 'stemma.db'),
    join(home, 'saved.db'),
    home,
    new Map(names.map((name) => [name, join(home, 'lines.txt')])),
  );
  await stemma('restore saved.db');
  expect(readdirSync(home, { recursive: true }).filter((name) => name.includes('planted'))).toEqual([]);
});

// Windows refuses to delete an open file; Linux allows it, and shows the file as "(deleted)".
it.runIf(process.platform === 'linux')('restore and import delete no file that is still open', async () => {
  const { home, stemma } = await homeWith({ 'saved.db': files['stemma.db'] });
  for (const command of ['restore saved.db', 'import graph.net']) {
    await stemma(command);
    const descriptors = readdirSync('/proc/self/fd').map((fd) => `/proc/self/fd/${fd}`);
    const open = descriptors.filter((path) => existsSync(path)).map((path) => readlinkSync(path));
    expect(open.filter((path) => path.startsWith(home) && path.endsWith('(deleted)'))).toEqual([]);
  }
});
