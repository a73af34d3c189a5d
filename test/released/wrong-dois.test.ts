/**
 * The fixture is a library in which release b35f3e6b let two BibTeX entries replace the papers whose DOIs they have: `pbft` a record
 * of the demo, and `noor2019` an imported paper.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { homeWith } from './releases.ts';

it('a home of release b35f3e6b gets back the papers that entries with wrong DOIs had replaced', async () => {
  const bytes = gunzipSync(readFileSync(new URL('../fixtures/wrong-dois-b35f3e6b.db.gz', import.meta.url)));
  const { stemma } = await homeWith({ 'stemma.db': bytes });
  const exported = async (...selection) => {
    const items = JSON.parse((await stemma('export', ...selection, '--format', 'csl-json')).stdout);
    return items.map(({ id, title, DOI }) => [id, title, DOI]).sort();
  };
  expect(await exported('--ids', 'doi:10.1145/279227.279229', 'doi:10.4321/ml.4.1')).toEqual([
    ['berg2011salt', 'Salt wedges in tidal rivers', '10.4321/ml.4.1'],
    ['lamport1998part', 'The Part-Time Parliament', '10.1145/279227.279229'],
  ]);
  expect(await exported('--ids', 'pbft', 'noor2019')).toEqual([
    ['noor2019', 'Oyster reefs as living breakwaters', undefined],
    ['pbft', 'Practical Byzantine Fault Tolerance', undefined],
  ]);
  expect(await stemma('doctor')).toMatchObject({ status: 0, stdout: expect.stringMatching(/Nothing is wrong.\n$/) });
});
