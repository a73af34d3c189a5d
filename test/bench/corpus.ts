/** `npm run corpus`: assembles the benchmarks' public data from the repositories that `corpus/manifest.tsv` names. */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { assemble, parseManifest } from './corpus/assemble.ts';
import { corpusFolder } from './data/corpus-path.ts';

const usage = `usage: npm run corpus -- [PREFIX…] [--to FOLDER]
  PREFIX  only the files whose names begin with it, such as pdfs or foundations/mcda
  --to    default: STEMMA_CORPUS, else .cache/corpus`;

function main(): number {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { to: { type: 'string', default: corpusFolder } },
  });
  const all = parseManifest(readFileSync('test/bench/corpus/manifest.tsv', 'utf8'));
  const unknown = positionals.find((prefix) => !all.some(({ file }) => file.startsWith(prefix)));
  if (unknown !== undefined) {
    console.error(`No file of the manifest begins with "${unknown}".\n${usage}`);
    return 2;
  }
  const wanted = all.filter(
    ({ file }) => positionals.length === 0 || positionals.some((prefix) => file.startsWith(prefix)),
  );
  const missing = assemble(wanted, values.to, console.error);
  console.log(`${values.to} has ${wanted.length - missing.length} of ${wanted.length} files.`);
  if (missing.length > 0) console.log('Run the same command again to fetch only what is missing.');
  return missing.length > 0 ? 1 : 0;
}

process.exitCode = main();
