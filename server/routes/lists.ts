/** Reading lists. */
import { comparedLists, list, listPage } from '../../graph/answers/list.ts';
import { type AnyRoute, route } from '../http/route.ts';
import { compareListsQuery, listParams } from '../schemas/parameters.ts';

export const listRoutes: readonly AnyRoute[] = [
  route({
    method: 'get',
    path: '/api/lists',
    summary: 'Reading lists with how many of their entries were found',
    response: listPage,
    handle: async (_, { engine }) => ({ items: await engine.lists(), next: null }),
  }),
  route({
    method: 'get',
    path: '/api/lists/{list}',
    summary: 'What became of every entry of a list, and why',
    example: '/api/lists/distributed-systems',
    params: listParams,
    response: list,
    handle: async ({ params }, { engine }) => ({ ...(await engine.list(params.list)), next: null }),
  }),
  route({
    method: 'get',
    path: '/api/compare-lists',
    summary: 'What two reading lists share, what only one names, and what both rest on and neither names',
    example: '/api/compare-lists?of=distributed-systems&and=consensus',
    query: compareListsQuery,
    response: comparedLists,
    handle: async ({ query: { of, and } }, { engine }) => engine.compareLists({ lists: [of, and] }),
  }),
];
