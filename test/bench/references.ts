/** `npm run bench:references` and `npm run bench:pdf-references`: how well printed references are read, as strings and from PDFs. */
import { join } from 'node:path';
import { corpusFolder, corpusWith, requiredPart } from './data/corpus-path.ts';
import { scorePdfs } from './references/score-pdfs.ts';
import { scoreStrings } from './references/score-strings.ts';

const row = (name: string, count: number, ...shares: number[]): string =>
  `| ${[name, count, ...shares.map((share) => (Number.isNaN(share) ? '' : share.toFixed(3)))].join(' | ')} |`;

if (process.argv[2] === 'pdfs') {
  // The project has the titles alone, too little for F1. Those `by` "model" are model-labelled.
  const isWhole = corpusWith('pdfs/gold.jsonl') !== undefined;
  const gold = isWhole ? undefined : 'test/bench/references/pdf-titles.jsonl';
  const { files, titles, citedTitles, references, mentions } = scorePdfs(requiredPart('pdfs'), 1, gold);
  console.log('| | files | their own titles | titles of references | references, F1 | mentions, F1 |');
  console.log('| --- | --- | --- | --- | --- | --- |');
  console.log(row('all', files, titles, citedTitles, isWhole ? references : Number.NaN, mentions));
  if (!isWhole) console.log('F1 needs labels that `npm run corpus` does not fetch.');
} else {
  const gold = 'references/dev.jsonl';
  if (corpusWith(gold) === undefined) {
    console.error(`${corpusFolder} has no ${gold}. Set STEMMA_CORPUS to a corpus with these labels.`);
    process.exit(2);
  }
  console.log('| corpus | strings | title | year | journal or collection |\n| --- | --- | --- | --- | --- |');
  for (const [name, { strings, title, year, container }] of Object.entries(scoreStrings(join(corpusFolder, gold))))
    console.log(row(name, strings, title, year, container));
}
