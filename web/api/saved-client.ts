/** What the reader keeps in the library: collections, notes, and the papers skipped in a plan or added to it; and in Zotero. */
import type { Collection, CollectionSummary, PlanChoices } from '../../graph/answers/saved.ts';
import { jsonBody, type Send } from './request.ts';

export type { CollectionSummary, PlanChoices };

export type SentToZotero = { readonly target: string } & Readonly<
  Record<'lacking' | 'owned' | 'untitled' | 'added', number>
>;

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
    offersZotero: async () => (await json<{ offered: boolean }>('/api/zotero')).offered,
    /** @param dry only asks what would be added */
    sendToZotero: (ids: Ids, dry: boolean) => json<SentToZotero>(`/api/zotero/items?dry=${dry}`, 'POST', { ids }),
    planChoices: (of: string) => json<PlanChoices>(choices(of)),
    keepPlanChoices: (of: string, ids: { skip: Ids; include: Ids }) => json<PlanChoices>(choices(of), 'PUT', ids),
  };
}
