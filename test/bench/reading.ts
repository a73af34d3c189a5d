/**
 * `npm run bench:reading`: what share of titles, authors, years, identifiers and kinds is read rightly, on samples of real
 * lists and bibliographies (model-labelled), and on citations printed in many styles. Needs `STEMMA_CORPUS`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { corpusWith } from './data/corpus-path.ts';
import { readJudged } from './reading/judged.ts';
import { readStyles } from './reading/printed.ts';
import { fields, shares, type Tally } from './reading/score.ts';

const usage = `usage: STEMMA_CORPUS=… npm run bench:reading -- [--failures] [--only WORD] [--seed N]
  --failures   print what was read wrongly
  --only WORD  only lists, bibliographies and styles whose name has this word
  --seed N     print other records than those that the reader was built with (12)`;
const samples = fileURLToPath(new URL('../../../../../test/fixtures/reading/', import.meta.url));

function main(): number {
  const options = readOptions();
  if (options === null) return 2;
  const corpus = corpusWith('bib');
  if (corpus === undefined) {
    console.error('STEMMA_CORPUS names no folder with bib/ and lists/: there is nothing to measure on.');
    return 2;
  }
  const { only, failures } = options;
  const seed = Number(options.seed);
  const judged = (name: string) => readFileSync(join(samples, name), 'utf8');
  const groups = [
    ['real lists, model-labelled', readJudged(join(corpus, 'lists'), judged('judged-lists.jsonl'), only)],
    [
      'real bibliographies, model-labelled',
      readJudged(join(corpus, 'bib'), judged('judged-bibliographies.jsonl'), only),
    ],
    ['printed citations, a line each', readStyles(corpus, 'line', only, seed)],
    ['printed citations as items of a list', readStyles(corpus, 'item', only, seed)],
    ['copied: numbers, addresses, other dashes', readStyles(corpus, 'noisy line', only, seed)],
    ['damaged: one mark lost, swapped or run together', readStyles(corpus, 'damaged line', only, seed)],
  ] as const;
  for (const [title, rows] of groups) if (rows.size > 0) print(title, rows, failures);
  return 0;
}

function readOptions() {
  try {
    return parseArgs({
      options: {
        failures: { type: 'boolean', default: false },
        only: { type: 'string', default: '' },
        seed: { type: 'string', default: '12' },
      },
    }).values;
  } catch (error) {
    console.error(`${(error as Error).message}\n${usage}`);
    return null;
  }
}

function print(title: string, rows: ReadonlyMap<string, Tally>, failures: boolean): void {
  const width = 50;
  console.log(`\n${title.padEnd(width)}${fields.map((field) => field.padStart(14)).join('')}`);
  for (const [name, tally] of rows) {
    const cells = shares(tally).map((share) => share.padStart(14));
    console.log(`${name.padEnd(width)}${cells.join('')}`);
    if (failures) for (const failure of tally.failures) console.log(`    ${failure}`);
  }
}

process.exitCode = main();
