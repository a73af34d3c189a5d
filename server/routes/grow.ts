/** Jobs that change the graph without a list: expanding a paper, fetching titles, checking for new citing papers, the demo. */
import { z } from 'zod';
import { expandDirections, expandOptions, maxTitles } from '../../graph/answers/growth.ts';
import { hasDemo, isDemoList } from '../../ingest/index.ts';
import { type AnyRoute, route } from '../http/route.ts';
import { runningJob } from '../schemas/jobs.ts';
import { paperParams } from '../schemas/parameters.ts';
import { offersZotero } from './zotero.ts';

const job = { method: 'post', writes: true, response: runningJob } as const;

export const growRoutes: readonly AnyRoute[] = [
  route({
    ...job,
    path: '/api/papers/{id}/expand',
    summary: 'Fetch more papers that cite it, its references, or without options both; the answer is the job',
    example: '/api/papers/10.1145%2F279227.279229/expand',
    params: paperParams,
    body: expandOptions.meta({ id: 'Expansion' }),
    handle: async ({ params, body }, { engine, jobs }) => {
      const { id, title } = await engine.paper(params.id);
      return jobs.start({ kind: 'expand', paper: id, ...expandDirections(body) }, `Expand ${title}`);
    },
  }),
  route({
    ...job,
    path: '/api/fetch-titles',
    summary: 'Fetch the records of works that lack their titles; the answer is the job, whose report has `titles`',
    body: z.strictObject({ ids: z.array(paperParams.shape.id).min(1).max(maxTitles) }).meta({ id: 'WantedTitles' }),
    handle: async ({ body }, { engine, jobs }) => {
      const papers = (await engine.storedPapers(body.ids)).map(({ id }) => id);
      return jobs.start({ kind: 'titles', papers }, 'Fetch titles');
    },
  }),
  route({
    ...job,
    path: '/api/update',
    summary: 'Fetch what has newly cited the listed papers; the answer is the job, whose report has `newPapers`',
    handle: async (_, { jobs, config }) =>
      jobs.start({ kind: 'update', zotero: offersZotero(config) }, 'Check for new citing papers'),
  }),
  route({
    method: 'get',
    path: '/api/demo',
    summary: 'Whether the graph has the demo',
    response: z
      .strictObject({
        present: z.boolean().nullable().describe('Null on a server without the library'),
        lists: z.array(z.string()).describe('Ids of its reading lists'),
      })
      .meta({ id: 'Demo' }),
    handle: async (_, { library }) => ({
      present: library === null ? null : hasDemo(library),
      lists:
        library?.lists
          .all()
          .filter(isDemoList)
          .map(({ id }) => id) ?? [],
    }),
  }),
  demoRoute('add', 'Add the demo'),
  demoRoute('remove', 'Remove the demo'),
];

function demoRoute(action: 'add' | 'remove', title: string): AnyRoute {
  return route({
    ...job,
    path: `/api/demo/${action}`,
    summary: `${title}; the answer is the job`,
    handle: async (_, { jobs }) => jobs.start({ kind: 'demo', action }, title),
  });
}
