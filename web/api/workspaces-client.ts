/** What the page asks of the server about workspaces. */
import type { Answer } from '../../graph/answers/answer.ts';
import type { listFit, workspace } from '../../server/schemas/workspaces.ts';
import type { Understood } from './client.ts';
import { jsonBody, sender } from './request.ts';

export type Workspace = Answer<typeof workspace>;

/** @param page the path of another workspace's page */
const json = async <T>(url: string, init: RequestInit = {}, page?: string) =>
  (await (await sender((...request) => fetch(...request), page)(url, init)).json()) as T;
const urlOf = (name: string) => `/api/workspaces/${encodeURIComponent(name)}`;

export const workspacesApi = {
  all: async () => (await json<{ items: readonly Workspace[] }>('/api/workspaces')).items,
  create: (name: string) => json<Workspace>('/api/workspaces', jsonBody({ name })),
  rename: (former: string, name: string) => json<Workspace>(`${urlOf(former)}/rename`, jsonBody({ name })),
  remove: async (name: string) =>
    (await json<{ items: readonly Workspace[] }>(urlOf(name), { method: 'DELETE' })).items,
  listTitles: async (page: string) =>
    (await json<{ items: readonly { title: string }[] }>('/api/lists', {}, page)).items.map(({ title }) => title),
  understand: (text: string, page?: string) =>
    json<Understood>(`/api/understand?q=${encodeURIComponent(text)}`, {}, page),
  fit: (list: string) => json<Answer<typeof listFit>>(`/api/lists/${encodeURIComponent(list)}/fit`),
};
