/** What the reader keeps in the library: collections, notes, and the papers skipped in a plan or added to it. */
import type { Collection, CollectionSummary, PlanChoices } from '../../graph/answers/saved.ts';
import { jsonBody, type Send } from './request.ts';

export type { CollectionSummary, PlanChoices };

type Ids = readonly string[];

export type SavedApi = ReturnType<typeof savedApi>;

export function savedApi(send: Send) {
  const json = async <T>(path: string, method = 'GET', body?: object): Promise<T> =>
    (await (await send(path, body === undefined ? { method } : { ...jsonBody(body), method })).json()) as T;
  const collection = (name: string): string => `/api/collections/${encodeURIComponent(name)}`;
  const choices = (of: string): string => `/api/plan-choices?of=${encodeURIComponent(of)}`;
  return {
    collections: async () => (await json<{ items: readonly CollectionSummary[] }>('/api/collections')).items,
    /** Creates the collection if there is none of this name. */
    changeCollection: (name: string, change: { add?: Ids; remove?: Ids; name?: string }) =>
      json<Collection>(collection(name), 'PATCH', change),
    removeCollection: (name: string) => json<unknown>(collection(name), 'DELETE'),
    notes: async () => (await json<{ items: readonly { id: string; text: string }[] }>('/api/notes')).items,
    /** `keepalive` lets a note arrive that was typed just before the page closed. */
    writeNote: (id: string, text: string) =>
      send(`/api/notes/${encodeURIComponent(id)}`, { ...jsonBody({ text }), method: 'PUT', keepalive: true }),
    planChoices: (of: string) => json<PlanChoices>(choices(of)),
    keepPlanChoices: (of: string, ids: { skip: Ids; include: Ids }) => json<PlanChoices>(choices(of), 'PUT', ids),
  };
}
