/** Every question that can be asked by name. `CONTRIBUTING.md` shows how to add one. */
import type { z } from 'zod';
import type { QuestionDefinition } from './definition.ts';
import { lineageQuestion, mainPathQuestion, pathQuestion, treeQuestion } from './lineage-questions.ts';
import {
  authorsQuestion,
  mostCitedQuestion,
  storyQuestion,
  systemsQuestion,
  topicsQuestion,
} from './overview-questions.ts';
import { compareQuestion, planQuestion, prerequisitesQuestion, similarQuestion } from './reading-questions.ts';

/** In the order of the command's help. */
export const definitions = {
  lineage: lineageQuestion,
  tree: treeQuestion,
  prerequisites: prerequisitesQuestion,
  plan: planQuestion,
  'most-cited': mostCitedQuestion,
  path: pathQuestion,
  'main-path': mainPathQuestion,
  story: storyQuestion,
  compare: compareQuestion,
  systems: systemsQuestion,
  authors: authorsQuestion,
  topics: topicsQuestion,
  similar: similarQuestion,
};

type Definitions = typeof definitions;
export type QuestionName = keyof Definitions;
export type QuestionInputs = { [N in QuestionName]: z.input<z.ZodObject<Definitions[N]['parameters']>> };
export type QuestionAnswers = { [N in QuestionName]: Awaited<ReturnType<Definitions[N]['handle']>> };

/** A handler takes what `inputSchema` of its definition has parsed. */
export const questions: {
  readonly [N in QuestionName]: QuestionDefinition<Record<string, unknown>, QuestionAnswers[N]>;
} = definitions;

export const questionNames = Object.keys(definitions) as readonly QuestionName[];
