/** The reading order of version 0.1. `/api/plan` chooses papers too, and gives reasons. */
import { paperIds, studyTime, wholeNumber } from '../../graph/answers/parameters.ts';
import { readingOrder } from '../../graph/answers/reading-order.ts';
import { type AnyRoute, route } from '../http/route.ts';
import { graphQuery } from '../schemas/parameters.ts';

export const readingOrderRoute: AnyRoute = route({
  method: 'get',
  path: '/api/reading-order',
  summary: 'In which order to read some papers, or one with its prerequisites, and a plan over weeks',
  example: '/api/reading-order?id=10.1145/279227.279229&weeks=4&hours=5',
  heavy: true,
  isKept: true,
  query: graphQuery
    .extend({
      prerequisites: wholeNumber(0, 200).exactOptional().describe('To add; default 12 for one paper, 0 for several'),
      weeks: studyTime.weeks,
      hours: studyTime.hours,
      known: paperIds.default([]).describe('Papers that the reader knows; repeat it for several'),
    })
    .refine(({ weeks, hours }) => (weeks === undefined) === (hours === undefined), {
      error: 'needs `hours`, and `hours` needs it',
      path: ['weeks'],
    }),
  response: readingOrder,
  handle: ({ query: { id, hours, ...query } }, { engine, signal }) =>
    engine.readingOrder({ ids: id, hoursPerWeek: hours, ...query }, signal),
});
