/**
 * `npm run mock -- FOLDER…`: serves folders of OpenAlex works (the bundled field without one) until Ctrl-C, and prints the
 * settings that point Stemma at it.
 */
import { bundledCorpus } from './corpus/bundled.ts';
import { fieldCorpus, readWorks } from './corpus/field.ts';
import { startStandin } from './start-standin.ts';

const folders = process.argv.slice(2);
const corpus = folders.length === 0 ? bundledCorpus() : fieldCorpus(readWorks(...folders));
const { env } = await startStandin({ corpus, holes: false, crowding: 0 });
for (const [name, value] of Object.entries({ ...env, STEMMA_OFFLINE: 0 })) console.log(`export ${name}=${value}`);
