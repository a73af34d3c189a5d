/** What the page asks of the server about workspaces. */
import type { Answer } from '../../graph/answers/answer.ts';
import type { ListSummary } from '../../graph/model/reading-list.ts';
import type { listFit, workspace } from '../../server/schemas/workspaces.ts';
import type { Understood } from './client.ts';
import { items, json, listPath } from './request.ts';

export type Workspace = Answer<typeof workspace>;

const urlOf = (name: string) => `/api/workspaces/${encodeURIComponent(name)}`;

export const workspacesApi = {
  all: () => items<Workspace>('/api/workspaces'),
  create: (name: string) => json<Workspace>('/api/workspaces', { body: { name } }),
  rename: (former: string, name: string) => json<Workspace>(`${urlOf(former)}/rename`, { body: { name } }),
  remove: (name: string) => items<Workspace>(urlOf(name), { method: 'DELETE' }),
  /** @param page the path of another workspace's page */
  listTitles: async (page: string) => (await items<ListSummary>('/api/lists', { page })).map(({ title }) => title),
  understand: (q: string, page?: string) => json<Understood>('/api/understand', { query: { q }, page }),
  fit: (list: string) => json<Answer<typeof listFit>>(listPath(list, '/fit')),
};
