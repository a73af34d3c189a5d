/** `npm run train:questions`: writes the weights of the model that reads questions. */
import { writeFileSync } from 'node:fs';
import { fitModel } from './fit.ts';

const weights = fitModel();
writeFileSync('data/question-reader/weights.bin', weights);
console.log(`data/question-reader/weights.bin: ${weights.length} bytes`);
