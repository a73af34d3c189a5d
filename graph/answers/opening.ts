/** The sentences with which an answer about a topic opens. */
import { z } from 'zod';
import type { Answer } from './answer.ts';
import { paper } from './paper.ts';

const statement = z
  .strictObject({
    text: z.string(),
    source: z
      .enum(['model', 'abstract', 'pdf', 's2'])
      .describe('Written by a language model, or quoted from the abstract or the text of its paper'),
    papers: z.array(paper).describe('The papers that it rests on, or the one that it is quoted from'),
  })
  .meta({ id: 'Statement' });

export const opening = z
  .array(statement)
  .exactOptional()
  .describe('What the subject is; of two subjects, first how they differ. Absent where nothing is known');

export type Statement = Answer<typeof statement>;
