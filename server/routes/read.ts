/** The papers that the reader has read. With a token set, the server has several readers: each browser keeps its own. */
import { z } from 'zod';
import { type Engine, StemmaError } from '../../graph/index.ts';
import { type AnyRoute, type RouteContext, route } from '../http/route.ts';
import { changeReadPapers, type ReadPapers, readPapers, readPapersFile } from '../read-papers.ts';
import { paperParams } from '../schemas/parameters.ts';

const papersRead = z
  .strictObject({
    isKept: z.boolean().describe('Whether this server keeps them; with a token set, each browser does'),
    workspace: z
      .string()
      .exactOptional()
      .describe('An id under which a browser keeps those of a workspace other than the default'),
    items: z.array(z.strictObject({ id: z.string(), date: z.string() })).describe('By id'),
  })
  .meta({ id: 'PapersRead' });

const oneMark = {
  path: '/api/read/{id}',
  example: '/api/read/10.1145%2F279227.279229',
  writes: true,
  params: paperParams,
  response: papersRead,
};

export const readRoutes: readonly AnyRoute[] = [
  route({
    method: 'get',
    path: '/api/read',
    summary: 'Which papers you have read',
    response: papersRead,
    handle: async (_, { engine, config, library }) => {
      // The library's id outlasts a rename.
      const own =
        library === null || config.home === config.root.home ? {} : { workspace: library.notes.state().library };
      if (config.token !== null) return { isKept: false, items: [], ...own };
      return answerOf(engine, await readPapers(readPapersFile(config.home)));
    },
  }),
  route({
    method: 'put',
    ...oneMark,
    summary: 'Marks a paper as read today',
    handle: async ({ params }, context) => {
      const { id } = await context.engine.paper(params.id);
      return change(context, (papers) => {
        if (!papers.has(id)) papers.set(id, new Date().toISOString().slice(0, 10));
      });
    },
  }),
  route({
    method: 'delete',
    ...oneMark,
    summary: 'Marks it as not read',
    handle: async ({ params }, context) => {
      const { id, aliases } = await context.engine.paper(params.id);
      return change(context, (papers) => {
        for (const name of [id, ...aliases]) papers.delete(name);
      });
    },
  }),
];

async function change({ engine, config }: RouteContext, edit: (papers: Map<string, string>) => void) {
  if (config.token !== null) {
    throw new StemmaError('not-supported', 'A server with a token keeps no list of papers that were read.', {
      hint: 'It may have several readers; the page keeps a list in each browser.',
    });
  }
  return answerOf(engine, await changeReadPapers(readPapersFile(config.home), edit));
}

/** A paper may have got a better id since it was marked. */
async function answerOf(engine: Engine, papers: ReadPapers) {
  const current = await engine.store.resolve([...papers.keys()]);
  const dates = new Map([...papers].map(([id, date]) => [current.get(id) ?? id, date]));
  return { isKept: true, items: [...dates].map(([id, date]) => ({ id, date })) };
}
