/** Ingests: starting one of a posted list, watching and cancelling it. */

import { z } from 'zod';
import { isZotero, type Job, keepPosted, removePosted } from '../../ingest/index.ts';
import { EventsReply } from '../http/events.ts';
import { type AnyRoute, route } from '../http/route.ts';
import { isEnded } from '../jobs/jobs.ts';
import { startPosted } from '../jobs/resume.ts';
import { jobPage, jobParams, maxEncodedList, newListBody, runningJob } from '../schemas/jobs.ts';
import { listParams } from '../schemas/parameters.ts';
import { checkZoteroOffered } from './zotero.ts';

export const jobRoutes: readonly AnyRoute[] = [
  route({
    method: 'get',
    path: '/api/jobs',
    summary: 'What was ingested, and how it went',
    response: jobPage,
    handle: async (_, { library, jobs }) => ({
      items: (library?.jobs() ?? []).map(withDetail),
      running: jobs.all(),
      next: null,
    }),
  }),
  route({
    method: 'post',
    path: '/api/lists',
    summary: 'Ingest a list that is sent along: `{ "name", "text" }`, or `"url"` for the text; the answer is the job',
    writes: true,
    body: newListBody,
    longestBody: Math.ceil(maxEncodedList / 1e6) * 1e6,
    response: runningJob,
    handle: async ({ body }, { config, jobs }) => {
      if (isZotero(body.text ?? '')) checkZoteroOffered(config);
      const path = await keepPosted(config.home, body);
      try {
        return startPosted(jobs, path, body.name);
      } catch (error) {
        await removePosted(path);
        throw error;
      }
    },
  }),
  route({
    method: 'delete',
    path: '/api/lists/{list}',
    summary: 'Remove a list with its entries and decisions; the answer is the job',
    example: '/api/lists/consensus?prune=true',
    writes: true,
    params: listParams,
    query: z.strictObject({
      prune: z.boolean().default(false).describe('Also remove the papers that no other list leads to'),
    }),
    response: runningJob,
    handle: async ({ params, query }, { engine, jobs }) => {
      const { id, title } = await engine.list(params.list);
      return jobs.start({ kind: 'remove', list: id, ...query }, `removal of ${title}`);
    },
  }),
  route({
    method: 'get',
    path: '/api/jobs/{job}',
    summary: 'One job with its progress',
    example: '/api/jobs/job-1',
    params: jobParams,
    response: runningJob,
    handle: async ({ params }, { jobs }) => jobs.get(params.job),
  }),
  route({
    method: 'get',
    path: '/api/jobs/{job}/events',
    summary: 'What happens to a job, as server-sent events: `job`, `stage`, `lines`, `requests`, `note`',
    example: '/api/jobs/job-1/events',
    params: jobParams,
    files: ['text/event-stream'],
    handle: async ({ params }, { jobs }) => {
      // An unknown job is a 404, not a stream without events.
      jobs.get(params.job);
      return new EventsReply((send, end) =>
        jobs.listen(params.job, (event) => {
          send(event.type, event.type === 'job' ? event.job : event);
          if (event.type === 'job' && isEnded(event.job.status)) end();
        }),
      );
    },
  }),
  route({
    method: 'post',
    path: '/api/jobs/{job}/cancel',
    summary: 'Stop a job; what is stored is kept',
    example: '/api/jobs/job-1/cancel',
    writes: true,
    params: jobParams,
    response: runningJob,
    handle: async ({ params }, { jobs }) => jobs.cancel(params.job),
  }),
];

function withDetail(job: Job): Omit<Job, 'detail'> & { detail: unknown } {
  return { ...job, detail: parsed(job.detail) };
}

/** A job's own JSON text; as text when whoever wrote it wrote none. */
function parsed(detail: string): unknown {
  try {
    return JSON.parse(detail);
  } catch {
    return detail;
  }
}
