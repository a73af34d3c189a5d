import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { importGraph } from '../../../../ingest/pipeline/import/import-graph.ts';
import { newListBody } from '../../../../server/schemas/jobs.ts';
import { readFileOf } from '../../../support/read-file.ts';
import { temporaryFolder, temporaryStores } from '../../../support/temporary-store.ts';

const words = (length: number) => 'peat '.repeat(length / 5);

it.each([
  ['a.bib', '@article{a, title = {TITLE}}'],
  ['a.ris', 'TY  - JOUR\nTI  - TITLE\nER  - '],
  ['a.json', '[{"title": "TITLE"}]'],
  ['a.enw', '%0 Book\n%T TITLE\n%D 2001'],
])('refuses an overlong title in %s and names the limit', async (name, text) => {
  const read = (length: number) => readFileOf(name, text.replace('TITLE', words(length)));
  expect((await read(10_000)).entries).toHaveLength(1);
  await expect(read(10_005)).rejects.toThrow(`${name}, line 1: a title has 10,004 characters; the limit is 10,000`);
  await expect(read(2_000_005)).rejects.toThrow('the limit is 2,000,000');
});

it.each([
  ['a.csv', 'the limit is 10,000', `id,title\na,Peat\nb,${words(20_000)}`],
  ['a.csv', 'line 3: a row may have 2 MB', `id,title\na,Peat\nb,${words(2_100_000)}`],
  ['a.csv', 'line 2: a row may have 2000 columns', `id,title\n${','.repeat(100_000)}a`],
  ['a.jsonl', 'the limit is 10,000', JSON.stringify({ id: 'b', title: words(20_000) })],
])('imports nothing of %s when %s', async (name, message, text) => {
  const [stores, path] = [await temporaryStores(), join(await temporaryFolder(), name)];
  await writeFile(path, text);
  await expect(importGraph(stores, [path], { name: 'a' })).rejects.toThrow(message);
  expect(stores.library.papers.count()).toBe(0);
});

it('accepts a posted list that is as large as a file may be', () => {
  expect(newListBody.safeParse({ name: 'a', text: 'a'.repeat(50_000_000) }).success).toBe(true);
  expect(newListBody.safeParse({ name: 'a', bytes: Buffer.alloc(50_000_000).toString('base64') }).success).toBe(true);
});
