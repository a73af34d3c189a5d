/** Questions in words, and the typed questions that they become. */
import { ask, askTyped, understandText } from '../../graph/index.ts';
import { HttpProblem } from '../http/problem.ts';
import { type AnyRoute, route } from '../http/route.ts';
import { askBody, asked, askQuery, understood } from '../schemas/ask.ts';

export const askRoutes: readonly AnyRoute[] = [
  route({
    method: 'get',
    path: '/api/ask',
    summary: 'Answers a question in words, and says how it was understood',
    example: '/api/ask?q=what%20builds%20on%20Paxos%20since%202010',
    heavy: true,
    isKept: true,
    query: askQuery,
    response: asked,
    handle: async ({ query }, { engine, signal }) => {
      const reply = await ask(engine, query.q, { thisYear: new Date().getFullYear(), signal });
      if (!('notUnderstood' in reply)) return reply;
      throw new HttpProblem('not-understood', reply.notUnderstood, {
        choices: reply.nearest,
        papers: reply.papers,
        ...(reply.topic && { topic: reply.topic }),
      });
    },
  }),
  route({
    method: 'get',
    path: '/api/understand',
    summary: 'The question behind some words, without its answer',
    example: '/api/understand?q=what%20builds%20on%20Paxos%20since%202010',
    isKept: true,
    query: askQuery,
    response: understood,
    // To somebody who is still typing, "no question yet" is an ordinary answer.
    handle: ({ query }, { engine, signal }) =>
      understandText(engine, query.q, { thisYear: new Date().getFullYear(), signal }),
  }),
  route({
    method: 'post',
    path: '/api/ask',
    summary: 'Answers a typed question, as `GET /api/ask` gives it: `{ "question" }`',
    heavy: true,
    body: askBody,
    response: asked,
    handle: ({ body }, { engine, signal }) => askTyped(engine, body.question, signal),
  }),
];
