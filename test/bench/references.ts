/** `npm run bench:references` and `npm run bench:pdf-references`: how well printed references are read, as strings and from PDFs. */
import { join } from 'node:path';
import { corpusFolder, corpusWith } from './data/corpus-path.ts';
import { scorePdfs } from './references/score-pdfs.ts';
import { scoreStrings } from './references/score-strings.ts';

const isPdfs = process.argv[2] === 'pdfs';
const gold = isPdfs ? 'pdfs/gold.jsonl' : 'references/dev.jsonl';
if (corpusWith(gold) === undefined) {
  console.error(`${corpusFolder} has no ${gold}. Set STEMMA_CORPUS to a corpus with these labels.`);
  process.exit(2);
}
const row = (name: string, count: number, ...shares: number[]): string =>
  `| ${[name, count, ...shares.map((share) => (Number.isNaN(share) ? '' : share.toFixed(3)))].join(' | ')} |`;

if (isPdfs) {
  const { files, titles, references, mentions } = scorePdfs(join(corpusFolder, 'pdfs'));
  console.log('| | files | titles | references, F1 | mentions, F1 |\n| --- | --- | --- | --- | --- |');
  console.log(row('all', files, titles, references, mentions));
} else {
  console.log('| corpus | strings | title | year | journal or collection |\n| --- | --- | --- | --- | --- |');
  for (const [name, { strings, title, year, container }] of Object.entries(scoreStrings(join(corpusFolder, gold))))
    console.log(row(name, strings, title, year, container));
}
