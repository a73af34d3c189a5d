/** The real works around the Cas9 paper on the mock server. Only 50 of its citers are recorded, so 400 are made up. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fieldCorpus, readWorks } from '../standin/corpus/field.ts';
import { madeUpCiters } from '../standin/corpus/made-up-works.ts';
import { startStandin } from '../standin/start-standin.ts';

export const jinek = '10.1126/science.1225829';
export const cong = '10.1126/science.1231143';
export const deltcheva = '10.1038/nature09886';

const folder = join(process.env.STEMMA_CORPUS ?? '', 'fields', 'crispr');
export const hasCas9Field = existsSync(folder);

export function startCas9Field() {
  const corpus = fieldCorpus([...readWorks(folder), ...madeUpCiters(2045435533, 400)]);
  return startStandin({ corpus, holes: false, crowding: 0 });
}
