import { neighbourPage, paperDetails, paperPage } from '../../graph/answers/paper.ts';
import { type AnyRoute, route } from '../http/route.ts';
import { pageQuery, paperParams, searchQuery } from '../schemas/parameters.ts';
import { noteOf } from './saved.ts';

export const paperRoutes: readonly AnyRoute[] = [
  route({
    method: 'get',
    path: '/api/papers',
    summary: 'Search papers, best first',
    example: '/api/papers?q=paxos&limit=5',
    isKept: true,
    query: searchQuery,
    response: paperPage,
    handle: async ({ query }, { engine }) => ({ items: await engine.search(query.q, query.limit), next: null }),
  }),
  // Before `/api/papers/{id}`, whose id may contain slashes.
  neighboursRoute('references', 'The papers that it cites, one step toward older'),
  neighboursRoute('citations', 'The papers that cite it, one step toward newer'),
];

export const paperRoute: AnyRoute = route({
  method: 'get',
  path: '/api/papers/{id}',
  summary: 'One paper with its aliases and the lists that name it',
  example: '/api/papers/doi:10.1145%2F279227.279229',
  params: paperParams,
  response: paperDetails,
  handle: async ({ params }, { engine, library, isOwner }) => {
    const paper = await engine.paper(params.id);
    const note = isOwner ? noteOf(library, [paper.id, ...paper.aliases]) : '';
    return note === '' ? paper : { ...paper, note };
  },
});

function neighboursRoute(direction: 'references' | 'citations', summary: string): AnyRoute {
  return route({
    method: 'get',
    path: `/api/papers/{id}/${direction}`,
    summary,
    example: `/api/papers/10.1145%2F279227.279229/${direction}?limit=10`,
    isKept: true,
    params: paperParams,
    query: pageQuery,
    response: neighbourPage,
    handle: ({ params, query }, { engine }) => engine.neighbours(params.id, direction, query),
  });
}
