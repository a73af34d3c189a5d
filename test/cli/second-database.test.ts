/** Made-up papers as five databases export them, each with the gaps and spellings that it has. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { homeWith } from '../released/releases.ts';
import { madePaper } from '../support/made-exports.ts';
import { seed } from '../support/seed.ts';

const words = 'salt wedge tidal river oyster reef sediment plume storm harbour eelgrass fjord kelp gravel marsh'.split(
  ' ',
);
const papers = Array.from({ length: 6 }, (_, n) => {
  const { title, authors, year, doi } = madePaper(n, 2001 + n, words);
  const [journal, short] =
    n % 2 === 0 ? ['Marine Geology', 'MAR GEOL'] : ['Agriculture, Ecosystems and Environment', 'AGR ECOSYST ENVIRON'];
  const names = authors.map((name) => name.replace(/, (.).*/, ' $1'));
  return {
    title: `${title[0].toUpperCase()}${title.slice(1)}`,
    authors,
    names,
    year,
    doi,
    journal,
    short,
    volume: 20 + n,
    page: 100 + 20 * n,
  };
});

const optional = (has, text) => (has ? text : '');
const citing = (file) => `Survey number ${file} of the coast`;
const writers = {
  wosReferences: (rows, file) =>
    `PT J\nAU Vik, D\nTI ${citing(file)}\nPY 2020\nCR ${rows
      .map(
        ({ names, year, short, volume, page, doi, isFull, isSeries }) =>
          `${names[0]}, ${year}, ${isSeries ? 'LECT NOTES COMPUT SC' : short}, V${volume}, P${page}${optional(isFull, `, DOI ${doi}`)}`,
      )
      .join('\n   ')}\nER\n`,
  scopusReferences: (rows, file) =>
    `Title,Year,References\n${citing(file)},2020,"${rows
      .map(
        ({ names, title, journal, volume, page, year, isFull }) =>
          `${names.join('., ')}., ${title}, ${journal}, ${optional(isFull, `${volume}, 2, `)}pp. ${page}-${page + 9}, (${year})`,
      )
      .join('; ')}"\n`,
  wosRecords: (rows) =>
    rows
      .map(
        ({ authors, title, journal, year, volume, page, doi, isFull }) =>
          `PT J\nAU ${authors.join('\n   ')}\nTI ${title}\nSO ${journal.toUpperCase()}\nDT Article\nPU MUD PRESS\nSN 1234-5679\nPY ${year}\nVL ${volume}\nBP ${page}\n${optional(isFull, `DI ${doi}\n`)}ER\n`,
      )
      .join('\n'),
  inPress: (rows) =>
    `Title,Authors,Year,Journal,Document Type,Abstract\n${rows
      .map(
        ({ title, authors, year, journal, isFull }) =>
          `${title},"${authors.join('; ')}",${year - Number(isFull)},"${journal}",Article,We measure it.\n`,
      )
      .join('')}`,
  ownBibtex: (rows, file) =>
    rows
      .map(
        ({ title, authors, year, journal, doi, isFull }, at) =>
          `@article{own${file}x${at}, title={${title}}, author={${authors.join(' and ')}}, journal={${journal}}, year=${year}, number=2, keywords={mud}${optional(isFull, `, doi={${doi}}`)}}\n`,
      )
      .join(''),
};

const row = fc.record({ n: fc.nat(papers.length - 1), isFull: fc.boolean(), isSeries: fc.boolean() });
const file = fc.record({
  kind: fc.constantFrom(...Object.keys(writers)),
  rows: fc.uniqueArray(row, { minLength: 2, selector: ({ n }) => n }),
});

it('adding a file, in any order, takes no identifier and no field from the export of a work', async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(file, { minLength: 2, maxLength: 4 }), async (files) => {
      const texts = files.map(({ kind, rows }, at) =>
        writers[kind](
          rows.map((one) => ({ ...papers[one.n], ...one })),
          at,
        ),
      );
      const { stemma } = await homeWith(
        Object.fromEntries(texts.map((text, at) => [`file-${at}.txt`, Buffer.from(text)])),
      );
      const had = papers.map(() => new Set());
      for (const [at, { kind }] of files.entries()) {
        await stemma(`ingest file-${at}.txt --no-bundled-lookup`);
        const items = JSON.parse((await stemma('export --all --format csl-json')).stdout);
        for (const [n, { authors, doi }] of papers.entries()) {
          const own = items.filter(({ author }) => authors[0].startsWith(`${author?.[0].family},`));
          const fields = new Set(own.flatMap(Object.keys));
          expect(
            [...had[n]].filter((field) => !fields.has(field)),
            `${doi} after ${kind}`,
          ).toEqual([]);
          expect(own.filter(({ DOI = doi }) => DOI !== doi)).toEqual([]);
          had[n] = fields;
        }
      }
    }),
    { seed, numRuns: Number(process.env.STEMMA_ORDER_ROUNDS ?? 25) },
  );
});

it('an ingest says which papers it removed because their file was overwritten', async () => {
  const { home, stemma } = await homeWith();
  const ingest = async (from, to) => {
    writeFileSync(join(home, 'savedrecs.txt'), writers.wosRecords(papers.slice(from, to)));
    const { stdout, stderr } = await stemma('ingest savedrecs.txt --no-bundled-lookup');
    return (stdout + stderr).replace(/\s+/g, ' ');
  };
  expect(await ingest(0, 3)).not.toContain('no longer lists');
  expect(await ingest(0, 4)).not.toContain('no longer lists');
  expect(await ingest(3, 6)).toContain(
    'savedrecs.txt has changed, so this ingest removed 3 papers that it no longer lists',
  );
});
