/** `npm run bench:lists [-- --misses]`: how many titles and identifiers are read from real lists of many fields and layouts. */
import { parseArgs } from 'node:util';
import { requiredPart } from './data/corpus-path.ts';
import { scoreLists, summarize } from './lists/score.ts';

const { values } = parseArgs({ options: { misses: { type: 'boolean', default: false } } });
const scores = scoreLists(requiredPart('many-lists'));
const share = (value: number | null): string => value?.toFixed(3) ?? '';

console.log('| list | titles | identifiers | papers that are none |\n| --- | --- | --- | --- |');
for (const [file, { titles, ids, phantoms }] of scores)
  console.log(`| ${file} | ${share(titles)} | ${share(ids)} | ${phantoms} |`);
const { lists, titles, ids, under80, phantomsPerList } = summarize([...scores.values()]);
console.log(
  `| mean of ${lists} lists, ${under80} under .80 | ${share(titles)} | ${share(ids)} | ${phantomsPerList.toFixed(1)} |`,
);
if (values.misses) for (const [file, { missed }] of scores) for (const each of missed) console.log(`${file}, ${each}`);
