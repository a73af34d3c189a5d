/**
 * What can be asked: the typed query behind a question in words. The command line, the page and HTTP send the same one.
 * Names are resolved already: a subject says which papers it means.
 */
import { z } from 'zod';
import type { Answer } from './answer.ts';
import { workType } from './most-cited.ts';
import { aboutWords, listName, maxIncluded, notIn, paperLimit, steps, studyTime, years } from './parameters.ts';
import { type Subject, subject } from './study.ts';

/** What narrows the papers of an answer. */
const narrowing = {
  ...years,
  by: z.string().min(1).max(200).exactOptional().describe('Only papers that somebody of this name wrote'),
  list: listName.describe('Only papers that this reading list names'),
  notIn,
  limit: paperLimit.exactOptional().describe('Papers at most'),
};

export const question = z
  .discriminatedUnion('ask', [
    z.strictObject({
      ask: z.enum(['descendants', 'ancestors', 'similar', 'systems', 'prerequisites', 'authors']),
      of: subject,
      depth: steps.exactOptional().describe('Steps from the subject, for ancestors and descendants'),
      about: aboutWords.describe('Only papers about these words, for ancestors and descendants'),
      ...narrowing,
    }),
    z.strictObject({
      ask: z.literal('plan'),
      of: subject,
      ...studyTime,
      include: z.array(subject).max(maxIncluded).exactOptional().describe('Papers that the plan must contain'),
    }),
    z.strictObject({
      ask: z.enum(['path', 'compare']),
      of: subject.describe('Of a path the older end'),
      and: subject,
    }),
    z.strictObject({
      ask: z.literal('most-cited'),
      of: subject.exactOptional(),
      type: workType.exactOptional(),
      about: aboutWords.describe('Only papers about these words'),
      ...narrowing,
    }),
    z.strictObject({ ask: z.literal('story'), of: subject, ...years }),
    z.strictObject({ ask: z.literal('subjects'), of: subject.exactOptional() }),
    z
      .strictObject({
        ask: z.literal('paper'),
        of: subject,
        about: aboutWords.describe('Only papers about these words'),
        ...narrowing,
      })
      .describe('The paper, or the papers of a set'),
  ])
  .meta({ id: 'Question' });

/** The formats that a question in words can ask for. */
export const askedFormat = z.enum(['bibtex', 'biblatex', 'ris', 'csl-json', 'csv', 'graphml', 'gexf']);

export type AskedFormat = z.infer<typeof askedFormat>;
export type SubjectKind = Subject['kind'];
export type Question = Answer<typeof question>;
/** The question that `ask` names, with its fields. */
export type QuestionOf<A extends Question['ask']> = Question & { readonly ask: A };
