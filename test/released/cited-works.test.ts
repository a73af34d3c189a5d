/** The fixture is a library that release 58e9e3c made of two Web of Science records, which cite two works in two spellings each. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { Connection } from '../../graph/sqlite/connection.ts';
import { NODE_OPTIONS, runCli } from '../support/run-cli.ts';
import { collect } from '../support/store-fixtures.ts';
import { homeWith } from './releases.ts';

const bytes = gunzipSync(readFileSync(new URL('../fixtures/web-of-science-58e9e3c.db.gz', import.meta.url)));

async function oldHome() {
  const place = await homeWith({ 'stemma.db': bytes });
  const old = new Connection(`${place.home}/stemma.db`);
  const ids = old.all<[string]>('SELECT id FROM works').flat();
  old.close();
  return { ...place, ids };
}

async function expectMigrated({ open, stemma, ids }) {
  const { graph } = await open();
  expect((await collect(graph.allPapers())).map(({ title, venue }) => [title, venue]).sort()).toEqual([
    ['Counting Eels by Their DNA', 'Marsh Letters'],
    ['Counting crabs', 'Marsh Letters'],
    ['Estimation Marsh Abu', null],
    ['Holm 2004, Oikos 106', 'Oikos'],
  ]);
  expect([ids.length, (await graph.resolve(ids)).size, (await graph.stats()).citations]).toEqual([6, 6, 4]);
  const { status, stdout } = await stemma('doctor');
  expect([status, stdout.split('\n').filter((line) => !line.startsWith(' '))]).toEqual([
    0,
    [
      'note    An upgrade replaced citation keys: berg2002 is now berg1982, holm2004a is now holm2004.',
      'Nothing is wrong.',
      '',
    ],
  ]);
}

it('a home of release 58e9e3c gets its cited works merged and shown as references, and keeps their ids', async () => {
  await expectMigrated(await oldHome());
});

it('the same holds when the migration was killed before any of its commits', async () => {
  const killer = `${NODE_OPTIONS} --import=${new URL('../support/kill-at-commit.mjs', import.meta.url)}`;
  let commit = 0;
  for (let isKilled = true; isKilled; ) {
    const place = await oldHome();
    const env = { NODE_OPTIONS: killer, KILL_AT_COMMIT: String(++commit) };
    isKilled = (await runCli(['stats'], { home: place.home, env })).signal === 'SIGKILL';
    await expectMigrated(place);
  }
  expect(commit).toBeGreaterThan(4);
});
