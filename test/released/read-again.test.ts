/** The fixture is a library that release b35f3e6b made of six files of `fixtures/brought`, which it misread or left unmerged. */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { Connection } from '../../graph/sqlite/connection.ts';
import { homeWith } from './releases.ts';

it("a home of release b35f3e6b gets today's readings and merges, and keeps its ids and citation keys", async () => {
  const bytes = gunzipSync(readFileSync(new URL('../fixtures/brought-b35f3e6b.db.gz', import.meta.url)));
  const { home, open, stemma } = await homeWith({ 'stemma.db': bytes });
  const old = new Connection(`${home}/stemma.db`);
  const ids = old.all<[string]>('SELECT id FROM works').flat();
  old.close();
  const exported = async (...keys) => JSON.parse((await stemma('export --format csl-json --ids', ...keys)).stdout);

  for (const key of ['roux2014', 'roux2014choosing'])
    expect(await exported(key)).toMatchObject([
      { title: 'Choosing a route for a coastal ferry', DOI: '10.4321/roux', volume: '8733', page: '954-965' },
    ]);
  for (const key of ['lindqvis1971', 'lindqvist1971'])
    expect(await exported(key)).toMatchObject([{ author: [{ family: 'Lindqvist' }], DOI: '10.4321/ml.12' }]);
  expect(await exported('anon2011berg')).toMatchObject([{ id: 'anon2011berg', title: 'Salt wedges in tidal rivers' }]);
  expect(await exported('doi:10.4321/hart')).toMatchObject([{ title: 'Waves on a gravel beach in winter' }]);
  expect(await exported('noor2015mud')).toMatchObject([{ id: 'noor2015mud', editor: [{}, {}] }]);
  expect((await exported('anon2011nature'))[0].title).toBeUndefined();
  expect((await (await open()).graph.resolve(ids)).size).toBe(ids.length);
  expect(await stemma('doctor')).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/roux2014\w* is now roux2014/),
  });
});
