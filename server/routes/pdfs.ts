/** A paper's PDF: opening the one that was ingested, and fetching one. */
import { z } from 'zod';
import { StemmaError } from '../../graph/index.ts';
import { ingestedPdf } from '../../ingest/index.ts';
import { type AnyRoute, route } from '../http/route.ts';
import { isExposed } from '../http/safety.ts';
import { TextReply } from '../http/send-text.ts';
import { runningJob } from '../schemas/jobs.ts';
import { paperParams } from '../schemas/parameters.ts';

const pdf = { path: '/api/papers/{id}/pdf', example: '/api/papers/10.1145%2F279227.279229/pdf', params: paperParams };

export const pdfRoutes: readonly AnyRoute[] = [
  route({
    ...pdf,
    method: 'get',
    summary: 'The PDF from which the paper was read; append `#page=3` to open it at a page',
    heavy: true,
    query: z.strictObject({
      cited: z
        .string()
        .max(2000)
        .optional()
        .describe('Of several files, the one that is quoted about the paper with this id'),
    }),
    files: ['application/pdf'],
    handle: async ({ params, query }, { engine, library, config }) => {
      if (isExposed(config) && config.openReading) {
        throw new StemmaError('forbidden', 'PDFs are not served while everybody may read without the token.');
      }
      if (library === null) throw new StemmaError('not-found', 'PDFs are only on the machine that ingested them.');
      const { id } = await engine.paper(params.id);
      return new TextReply(await ingestedPdf(library, config.home, id, query.cited), 'application/pdf', null);
    },
  }),
  route({
    ...pdf,
    method: 'post',
    summary: 'Fetch and read the PDF that a list links or a source names as open access; the answer is the job',
    writes: true,
    response: runningJob,
    handle: async ({ params }, { engine, jobs }) => {
      const { id, title } = await engine.paper(params.id);
      return jobs.start({ kind: 'pdf', paper: id }, `Read ${title}`);
    },
  }),
];
