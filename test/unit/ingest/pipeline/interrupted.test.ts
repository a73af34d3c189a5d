import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ingest } from '../../../../ingest/pipeline/ingest.ts';
import type { IngestEvent } from '../../../../ingest/progress.ts';
import { contentsOf } from '../../../support/library-contents.ts';
import { runCli, startCli } from '../../../support/run-cli.ts';
import { temporaryFolder, temporaryStores } from '../../../support/temporary-store.ts';

/** Each record cites the same 1,000 works, so that few papers fill more than one part of a merge. */
function exportOf(name: string, records: number) {
  const cited = Array.from({ length: 1000 }, (_, n) => `Jones A, 1990, J SNAIL, V${1 + (n % 50)}, P1`).join('\n   ');
  const record = (_: unknown, n: number) =>
    `PT J\nAF Smith, Ann\nTI Snails of region ${name.charCodeAt(0) * 100 + n}\nSO GENE\nCR ${cited}\nPY 2001\nDI 10.1234/${name}${n}\nER\n\n`;
  const text = `FN Clarivate Analytics Web of Science\nVR 1.0\n${Array.from({ length: records }, record).join('')}EF\n`;
  return { origin: `/lists/${name}.txt`, name: `${name}.txt`, text };
}

it('an interrupted merge keeps the records that it finished, and the same ingest completes it', async () => {
  const request = { lists: [exportOf('a', 28), exportOf('b', 4), exportOf('c', 1)], collections: [], sources: [] };
  const stores = await temporaryStores();
  const controller = new AbortController();
  const merged: number[][] = [];
  const onEvent = (event: IngestEvent) => {
    if (event.type !== 'stage' || event.stage !== 'merge') return;
    merged.push([event.done, event.total]);
    if (event.done > 0) controller.abort();
  };
  await expect(ingest(stores, request, { onEvent, signal: controller.signal })).rejects.toThrow(
    'Interrupted. 30 of 33 records are stored.',
  );
  expect(merged).toEqual([
    [0, 33],
    [30, 33],
  ]);
  expect((await stores.graph.lists()).map(({ id, entries, matched }) => [id, entries, matched])).toEqual([
    ['a', 28, 28],
    ['b', 4, 2],
  ]);
  await ingest(stores, request);
  const whole = await temporaryStores();
  await ingest(whole, request);
  expect(await contentsOf(stores)).toEqual(await contentsOf(whole));
});

it('Ctrl-C ends the command between two parts, and says how many records are kept', async () => {
  const home = await temporaryFolder();
  await writeFile(join(home, 'a.txt'), exportOf('a', 150).text);
  const child = startCli(['ingest', 'a.txt', '--json', '--no-bundled-lookup'], { home });
  let said = '';
  child.stderr.on('data', (text) => {
    if (!child.killed && String(text).includes('"merge"')) child.kill('SIGINT');
    said += text;
  });
  const [code] = await once(child, 'close');
  const kept = Number(/Interrupted\. (\d+) of 150 records are stored/.exec(said)?.[1]);
  expect([code, kept % 30]).toEqual([1, 0]);
  expect(JSON.parse((await runCli(['stats', '--json'], { home })).stdout)).toMatchObject({ full: kept });
});
