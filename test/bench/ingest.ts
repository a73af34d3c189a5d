/**
 * `npm run bench:ingest`: what `stemma ingest` costs offline in an empty home, beside citation-js merely parsing the same BibTeX.
 * The inputs are IEEE VIS's 2,867 papers from the corpus, and made-up papers with the words of their titles.
 * `--only=WORD` runs the inputs with this word in their name.
 * `--scaling` ingests 2,000 and 20,000 made-up records instead, 85 % of whose cited works are cited once.
 * With files of a Web of Science export as arguments, it measures their ingest and the work that follows it: starts, clusters, trees
 * and small changes. `--base=CHECKOUT` adds a built checkout, and `--only` takes `ingest`, `repeated`, `change` or `drop`.
 */
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { bibtexOf, type MadePaper, madePaper, wosExport } from '../support/made-exports.ts';
import { commandCost, nodeCost } from './command-cost.ts';
import { requiredPart } from './data/corpus-path.ts';
import { measureExport } from './real-export.ts';

const options = {
  only: { type: 'string', default: '' },
  base: { type: 'string' },
  scaling: { type: 'boolean' },
} as const;
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const folder = join(import.meta.dirname, '../../../ingest');
await mkdir(folder, { recursive: true });
if (positionals.length > 0) {
  await measureExport(positionals, folder, values);
  process.exit();
}
const lines = (await readFile(requiredPart('graphs/vis-1990-2016.jsonl'), 'utf8')).trimEnd().split('\n');
const vis = lines.map((line) => JSON.parse(line) as MadePaper);
const words = vis.flatMap(({ title }) => title.match(/\p{L}+/gu) ?? []);
const madeBibtex = (length: number) => bibtexOf(Array.from({ length }, (_, n) => madePaper(n, 1990 + (n % 35), words)));

const inputs = {
  'vis-2867.bib': () => bibtexOf(vis),
  'made-2867.bib': () => madeBibtex(2867),
  'made-10000.bib': () => madeBibtex(10_000),
  'made-28670.bib': () => madeBibtex(28_670),
  'wos-500-with-20000-references.txt': () => wosExport(500, 40, [words]),
  'wos-5000-with-200000-references.txt': () => wosExport(5000, 40, [words]),
};
const parseOnly = `require('@citation-js/plugin-bibtex');
  new (require('@citation-js/core').Cite)(fs.readFileSync(process.argv[1], 'utf8'), { forceType: '@biblatex/text', generateGraph: false })`;

async function ingestCost(...files: string[]) {
  const home = join(folder, 'home');
  await rm(home, { recursive: true, force: true });
  return commandCost(['ingest', ...files], { STEMMA_HOME: home });
}

/** In files of 1,000 records, as Web of Science gives them. */
async function exportFiles(records: number): Promise<string[]> {
  const [head, ...all] = wosExport(records, 40, [words], 6)
    .replace(/EF\n$/, '')
    .split(/^(?=PT J$)/m);
  const files = Array.from({ length: records / 1000 }, (_, at) => join(folder, `made-${at + 1}.txt`));
  for (const file of files) await writeFile(file, `${head}${all.splice(0, 1000).join('')}EF\n`);
  return files;
}

if (values.scaling) {
  console.log('| records of 40 references | stemma ingest |\n| --- | --- |');
  for (const records of [2000, 20_000])
    console.log(`| ${records} | ${(await ingestCost(...(await exportFiles(records)))).cost} |`);
  process.exit();
}
console.log('| input | stemma ingest | citation-js, parsing | ratio of CPU time |\n| --- | --- | --- | --- |');
for (const [name, make] of Object.entries(inputs).filter(([each]) => each.includes(values.only))) {
  const file = join(folder, name);
  await writeFile(file, make());
  const ours = await ingestCost(file);
  const peer = name.endsWith('.bib') ? await nodeCost(['--eval', parseOnly, file], {}) : null;
  console.log(`| ${name} | ${ours.cost} | ${peer?.cost ?? ''} | ${peer ? (ours.cpu / peer.cpu).toFixed(1) : ''} |`);
}
if ('demo'.includes(values.only)) console.log(`| demo | ${(await ingestCost('--bundled')).cost} | | |`);
