/** The parameters that several questions share. Each has one range, wherever it is asked. */
import { z } from 'zod';
import { bounds, maxRequestWords } from './bounds.ts';

export function wholeNumber(min: number, max: number): z.ZodInt {
  return z
    .int({ error: `must be a whole number from ${min} to ${max}` })
    .min(min)
    .max(max);
}

export const paperId = z.string().max(2000).trim().min(1);
export const paperIds = z.array(paperId).max(bounds.ids);
export const subjectName = paperId.describe(
  'A paper, topic, system, section of a list or author: a name, a title, a DOI',
);
export const questionText = z
  .string()
  .trim()
  .min(1)
  .max(2000, `may have at most ${maxRequestWords} words and 2,000 characters`)
  .describe('A question in plain English, such as "what builds on Paxos since 2010"');
export const steps = wholeNumber(1, bounds.depth);
export const paperLimit = wholeNumber(1, bounds.limit);

export const years = {
  from: wholeNumber(0, 9999).exactOptional().describe('First year shown; does not stop the walk'),
  to: wholeNumber(0, 9999).exactOptional().describe('Last year shown; does not stop the walk'),
};

export const listName = z.string().min(1).max(500).exactOptional();
export const notIn = listName.describe('Leave out the papers of this list or collection');

export const aboutWords = z
  .string()
  .trim()
  .min(1)
  .max(200)
  .exactOptional()
  .describe('Only papers about these words, or by this author; does not stop the walk');

/** Papers that a request may name for a plan. */
export const maxIncluded = 50;
export const maxSkipped = 100;

export const studyTime = {
  weeks: wholeNumber(1, 999).exactOptional().describe('How many weeks there are'),
  hours: z
    .number({ error: 'must be a number above 0, up to 1000' })
    .positive()
    .max(1000)
    .exactOptional()
    .describe('Hours a week'),
  known: paperIds.exactOptional().meta({ description: 'Identifiers of papers that the reader knows', default: [] }),
  more: wholeNumber(0, 99)
    .exactOptional()
    .meta({ description: 'Papers beyond the few that a teacher would name', default: 0 }),
};
