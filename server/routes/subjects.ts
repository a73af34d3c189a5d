/** Questions about a subject, which may be a paper, a topic, a system, a section of a list or an author. */
import { authors, comparison, systems } from '../../graph/answers/comparison.ts';
import { prerequisites } from '../../graph/answers/reading.ts';
import { plan } from '../../graph/answers/study.ts';
import { exportPlan, planFormatInfo, planFormats, plannedIds } from '../../graph/export/export-plan.ts';
import type { Engine, Subject } from '../../graph/index.ts';
import { type AnyRoute, FileReply, route } from '../http/route.ts';
import { compareQuery, planQuery, prerequisitesOfQuery, subjectQuery } from '../schemas/parameters.ts';

export const subjectRoutes: readonly AnyRoute[] = [
  route({
    method: 'get',
    path: '/api/plan',
    summary: 'What to read to understand it, in stages and weeks, and why',
    example: '/api/plan?of=Raft&weeks=4&hours=5',
    heavy: true,
    isKept: true,
    query: planQuery,
    response: plan,
    files: planFormats.filter((format) => format !== 'json').map((format) => planFormatInfo[format].mediaType),
    handle: async ({ query: { of, weeks, hours, known, more, format } }, { engine, signal }) => {
      const answer = await engine.plan(
        {
          of: await likeliest(engine, of, signal),
          known,
          more,
          ...(weeks === undefined ? {} : { weeks }),
          ...(hours === undefined ? {} : { hours }),
        },
        signal,
      );
      if (format === 'json') return answer;
      const text = await exportPlan(answer, format, await engine.storedPapers(plannedIds(answer)), new Date());
      const { mediaType, extension } = planFormatInfo[format];
      return new FileReply(text, mediaType, `reading-plan.${extension}`);
    },
  }),
  route({
    method: 'get',
    path: '/api/prerequisites',
    summary: 'What to read before a paper or topic, and why',
    example: '/api/prerequisites?of=Raft',
    heavy: true,
    isKept: true,
    query: prerequisitesOfQuery,
    response: prerequisites,
    handle: async ({ query: { of, limit } }, { engine, signal }) =>
      engine.prerequisites({ of: await likeliest(engine, of, signal), limit }, signal),
  }),
  route({
    method: 'get',
    path: '/api/compare',
    summary: 'What two subjects rest on, where they part, what builds on them',
    example: '/api/compare?of=Paxos&and=Raft',
    heavy: true,
    isKept: true,
    query: compareQuery,
    response: comparison,
    handle: async ({ query }, { engine, signal }) =>
      engine.compare(
        {
          of: await likeliest(engine, query.of, signal),
          and: await likeliest(engine, query.and, signal),
          limit: query.limit,
        },
        signal,
      ),
  }),
  route({
    method: 'get',
    path: '/api/systems',
    summary: 'What people run that was built on it',
    example: '/api/systems?of=Paxos',
    heavy: true,
    isKept: true,
    query: subjectQuery,
    response: systems,
    handle: async ({ query }, { engine, signal }) => engine.systems(await likeliest(engine, query.of, signal), signal),
  }),
  route({
    method: 'get',
    path: '/api/authors',
    summary: 'Who shaped it',
    example: '/api/authors?of=Paxos',
    heavy: true,
    isKept: true,
    query: subjectQuery,
    response: authors,
    handle: async ({ query }, { engine, signal }) =>
      engine.authors({ of: await likeliest(engine, query.of, signal) }, signal),
  }),
];

async function likeliest(engine: Engine, text: string, signal: AbortSignal): Promise<Subject> {
  return (await engine.subjects(text, signal))[0];
}
