/** Commands on works that a Web of Science export only cites. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { homeWith } from '../released/releases.ts';

/** A home with one record for each of these references. */
async function citing(references, flags = '') {
  const place = await homeWith();
  const records = references.map(
    (cited, n) =>
      `PT J\nAU Berg${'abcdefgh'[n]}, A\nTI Tidal mixing in ${2000 + n}\nSO MUD LETTERS\nCR ${cited}\nPY 2020\nDI 10.4321/u.${n}\nER\n\n`,
  );
  writeFileSync(join(place.home, 'wos.txt'), `FN Clarivate Analytics Web of Science\nVR 1.0\n${records.join('')}EF\n`);
  if (flags !== '') await place.stemma('workspaces create mud');
  await place.stemma(`ingest wos.txt --no-bundled-lookup${flags}`);
  return place;
}

const book = 'Pfahl J., 1978, EXTERNAL CONTROL SHORES';
const printed = (doi) => `${book}, DOI ${doi}`;

it.each([
  ['of a proceedings paper', [printed('10.1109/SECON.2014.6950751')], '10.1109/secon.2014.6950751'],
  ['of a repository', [printed('10.2139/ssrn.123456')], '10.2139/ssrn.123456'],
  ['of a book that few references print', [printed('10.1201/b17605'), book, book], '10.1201/b17605'],
  [
    'that most references print',
    ['9784', '9783', '9784'].map((isbn) => printed(`10.1007/${isbn}000000000`)),
    '10.1007/9784000000000',
  ],
  ['of a review at JSTOR', [printed('10.2307/2231527')], undefined],
  ['of a review in a journal', [printed('10.4321/soco.2007.25.5.603')], undefined],
  ['of another kind that few references print', [printed('10.4321/other'), book, book], undefined],
])('a cited book with the DOI %s is exported with it, or without', async (_, references, doi) => {
  const { stemma } = await citing(references);
  const [{ DOI }] = JSON.parse((await stemma('export --ids pfahl1978 --format csl-json')).stdout);
  expect(DOI).toBe(doi);
});

it('a pasted reference names its work, with or without its DOI, alone or in a question', async () => {
  const paper = 'van der Wal JR, 2002, CLIN TIDOL, V113, P767';
  const { stemma } = await citing([`${paper}, DOI 10.4321/ct.767`, paper.replace('767', '900'), book]);
  for (const name of [paper, `${paper}, DOI 10.4321/ct.767`])
    expect((await stemma('export --ids', name)).stdout).toContain('10.4321/ct.767');
  const citers = ({ papers }) => papers.map(({ paper: { id } }) => id);
  expect(citers(JSON.parse((await stemma('lineage --json', book)).stdout))).toEqual(['doi:10.4321/u.2']);
  expect(citers(JSON.parse((await stemma('ask --json', `what builds on ${paper}?`)).stdout).answer)).toEqual([
    'doi:10.4321/u.0',
  ]);
});

it('why-merged gives an id for each edition, by which a decision parts them', async () => {
  const { stemma } = await citing([book, book, book.replace('1978', '2003')]);
  const { id } = JSON.parse((await stemma('why-merged --json', book)).stdout);
  const { members, aliases } = JSON.parse((await stemma('why-merged --json', id)).stdout);
  const other = aliases.find(({ described }) => described.includes('2003')).alias;
  expect(members.map(({ year, paperId }) => [year, paperId])).toEqual([
    [1978, id],
    [2003, other],
  ]);
  expect((await stemma('why-merged', id)).stdout).toMatch(new RegExp(`2003\n +id ${other}\n`));
});

it('the most cited papers of ask have the fields of a paper beside paper', async () => {
  const { stemma } = await citing([book, book]);
  const { question, answer } = JSON.parse((await stemma('ask most cited papers --json')).stdout);
  expect([question.ask, answer.items[0].year]).toEqual(['most-cited', 1978]);
  expect(answer.items[0]).toMatchObject({ ...answer.items[0].paper, citedBy: 2 });
});

it('printed commands name the workspace that was given, and only then', async () => {
  const cited = ['Vik D, 1990, MUD LETT, V1, P5'];
  const { stemma } = await citing(cited, ' --workspace mud');
  expect((await stemma('export --all --workspace mud')).stderr).toContain(': stemma --workspace mud fetch-titles\n');
  expect((await stemma('--workspace mud lists remove wos')).stderr).toContain('run stemma --workspace mud prune');
  expect((await (await citing(cited)).stemma('export --all')).stderr).toContain(': stemma fetch-titles\n');
});
