import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readPajek } from '../../../../../ingest/pipeline/import/pajek-graph.ts';
import { temporaryFolder } from '../../../../support/temporary-store.ts';

async function read(text) {
  const path = join(await temporaryFolder(), 'graph.net');
  await writeFile(path, text);
  const items = [];
  for await (const { paper, citation } of readPajek(path, () => {}))
    items.push(paper ? [paper.title, paper.year] : `${citation.citing}>${citation.cited}`);
  return items;
}

const vertices =
  '\uFEFF% comment\r\n*Network x\r\n*Vertices 3\r\n 1 "LAMPORT L, 1978, COMMUN ACM" 0.1 0.2\r\n2 Gray\r\n3\r\n';

it.each([
  '*Arcs\n2 1 1.5\n3 1\n*Edges\n3 2',
  '*arcslist\n1\n2 1\n3 1 2',
  '*Matrix\n0 0 0\n1 0 0\n1 0.5 0',
  '*Arcs\n2 1\n3 1\n3 2\n*Partition years\n*Vertices 3\n1978\n1980\n1990',
])('reads a Pajek network with %j', async (arcs) => {
  expect(await read(vertices + arcs)).toEqual([
    ['LAMPORT L, 1978, COMMUN ACM', 1978],
    ['Gray', null],
    [null, null],
    '2>1',
    '3>1',
    '3>2',
  ]);
});

it.each([
  ['latin1', ''],
  ['utf16le', '\uFEFF'],
])('keeps accents in %s', async (encoding, mark) => {
  expect(await read(Buffer.from(`${mark}*Vertices 1\n1 "Müller über Netze"\n`, encoding))).toEqual([
    ['Müller über Netze', null],
  ]);
});

it('names the line that is not Pajek', async () => {
  await expect(read('id,title')).rejects.toThrow('line 1: expected "*Vertices"');
  await expect(read(`${vertices}*Arcs\n2 one`)).rejects.toThrow('line 8: expected numbers');
});
