/** Loads the trained model that reads questions, on first use. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { QuestionModel } from '../../questions/model/question-model.ts';

let loaded: QuestionModel | undefined;

export function storedModel(): QuestionModel {
  loaded ??= new QuestionModel(readFileSync(createRequire(import.meta.url).resolve('#question-reader')));
  return loaded;
}
