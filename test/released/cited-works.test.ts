/** The fixture is a library that release 58e9e3c made of two Web of Science records, which cite two works in two spellings each. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { Connection } from '../../graph/sqlite/connection.ts';
import { collect } from '../support/store-fixtures.ts';
import { homeWith } from './releases.ts';

it('a home of release 58e9e3c gets its cited works merged and shown as references, and keeps their ids', async () => {
  const bytes = gunzipSync(readFileSync(new URL('../fixtures/web-of-science-58e9e3c.db.gz', import.meta.url)));
  const { home, open, stemma } = await homeWith({ 'stemma.db': bytes });
  const old = new Connection(`${home}/stemma.db`);
  const ids = old.all<[string]>('SELECT id FROM works').flat();
  old.close();
  const { graph } = await open();
  expect((await collect(graph.allPapers())).map(({ title, venue }) => [title, venue]).sort()).toEqual([
    ['Counting Eels by Their DNA', 'Marsh Letters'],
    ['Counting crabs', 'Marsh Letters'],
    ['Estimation Marsh Abu', null],
    ['Holm 2004, Oikos 106', 'Oikos'],
  ]);
  expect([ids.length, (await graph.resolve(ids)).size, (await graph.stats()).citations]).toEqual([6, 6, 4]);
  expect(await stemma('doctor')).toMatchObject({ status: 0, stdout: 'Nothing is wrong.\n' });
});
