/** Where the benchmarks find real data. Tests read `STEMMA_CORPUS` alone, in `test/support/corpus.ts`. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** `npm run corpus` fills it. */
export const corpusFolder: string = resolve(process.env.STEMMA_CORPUS ?? '.cache/corpus');

/** The corpus, if it has this file or folder. */
export function corpusWith(part: string): string | undefined {
  return existsSync(join(corpusFolder, part)) ? corpusFolder : undefined;
}

/** The path of a part of the manifest. Ends the program if it is missing. */
export function requiredPart(part: string): string {
  if (corpusWith(part) !== undefined) return join(corpusFolder, part);
  console.error(`${corpusFolder} has no ${part}. Fetch it with: npm run corpus -- ${part}`);
  return process.exit(2);
}

export const corpus: string | undefined = corpusWith('graphs/hepth.edges.txt.gz');
