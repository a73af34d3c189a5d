/** The most cited works of the graph or of a subject. */
import { z } from 'zod';
import type { Answer } from './answer.ts';
import { paper, scopeIfAny } from './paper.ts';
import { type Subject, subject } from './study.ts';

export const workType = z.enum(['book', 'review']).describe('Only books, or only reviews: book, review');

export const mostCited = z
  .strictObject({
    of: subject.exactOptional(),
    counted: z.int().nullable().describe('Papers of the subject whose references were counted; null: the whole graph'),
    items: z
      .array(
        z.strictObject({ ...paper.partial().shape, paper, citedBy: z.int().describe('Counted papers that cite it') }),
      )
      .describe('In an answer of `ask`, each item also has the fields of its `paper`'),
    next: z.null().exactOptional(),
    scope: scopeIfAny,
  })
  .meta({ id: 'MostCited' });

export type MostCitedAnswer = Answer<typeof mostCited>;

export interface MostCitedQuery {
  readonly of?: Subject;
  readonly limit: number;
  /** The order of the chosen works; they are chosen by citations in either case. */
  readonly sort: 'citations' | 'year';
  readonly from?: number;
  readonly to?: number;
  readonly type?: z.output<typeof workType>;
  /** Ids of the only works to rank. */
  readonly only?: readonly string[];
}
