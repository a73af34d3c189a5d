/** The question `most-cited` of the catalog. */
import { z } from 'zod';
import { mostCitedDefaults } from '../answers/bounds.ts';
import { mostCited, workType } from '../answers/most-cited.ts';
import { subjectName, years } from '../answers/parameters.ts';
import type { Subject } from '../answers/study.ts';
import { sayQuestion } from '../questions/say-question.ts';
import { defineQuestion } from './definition.ts';
import { limit, yearsInOrder } from './parameters.ts';

export const mostCitedQuestion = defineQuestion({
  summary:
    'The most cited works, in the whole graph or by the papers of a topic, also books and works without a record',
  parameters: {
    of: subjectName.exactOptional().describe('A topic, list, paper or author; without it the whole graph'),
    limit: limit(mostCitedDefaults.limit, 'Works'),
    sort: z
      .enum(['citations', 'year'])
      .default(mostCitedDefaults.sort)
      .describe('The order in which they are shown: citations, year'),
    type: workType.exactOptional(),
    ...years,
  },
  conflict: yearsInOrder,
  answer: mostCited,
  handle: async ({ of, ...query }, { engine, subject, signal }) =>
    engine.mostCited(of === undefined ? query : { ...query, of: await subject(of) }, signal),
  say: ({ of: _, sort: __, ...query }, of?: Subject) => sayQuestion({ ...query, ask: 'most-cited', ...(of && { of }) }),
  http: '/api/most-cited?of=consensus&limit=10',
  command: { arguments: ['of'], examples: ['--limit 50', 'consensus --sort year', 'transactions --type book'] },
});
