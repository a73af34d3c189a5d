import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fitModel } from '../bench/questions/fit.ts';

it('stores the weights that the examples of questions give', () => {
  const isSame = fitModel().equals(readFileSync('data/question-reader/weights.bin'));
  expect(isSame, 'run "npm run train:questions"').toBe(true);
});
