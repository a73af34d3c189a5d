/** Requests for collections, notes, the papers skipped in a plan or added to it, and sending papers to Zotero. */
import type { Collection, CollectionSummary, PlanChoices } from '../../graph/answers/saved.ts';
import { items, json, send } from './request.ts';

export type { CollectionSummary, PlanChoices };

export type SentToZotero = { readonly target: string } & Readonly<
  Record<'lacking' | 'owned' | 'untitled' | 'added', number>
>;

type Ids = readonly string[];

const collection = (name: string): string => `/api/collections/${encodeURIComponent(name)}`;

export const savedApi = {
  collections: () => items<CollectionSummary>('/api/collections'),
  /** Creates the collection if there is none of this name. */
  changeCollection: (name: string, body: { add?: Ids; remove?: Ids; name?: string }) =>
    json<Collection>(collection(name), { method: 'PATCH', body }),
  removeCollection: (name: string) => send(collection(name), { method: 'DELETE' }),
  notes: () => items<{ id: string; text: string }>('/api/notes'),
  /** `keepalive` lets a note arrive that was typed just before the page closed. */
  writeNote: (id: string, text: string) =>
    send(`/api/notes/${encodeURIComponent(id)}`, { method: 'PUT', body: { text }, keepalive: true }),
  offersZotero: async () => (await json<{ offered: boolean }>('/api/zotero')).offered,
  /** @param dry only asks what would be added */
  sendToZotero: (ids: Ids, dry: boolean) => json<SentToZotero>('/api/zotero/items', { query: { dry }, body: { ids } }),
  planChoices: (of: string) => json<PlanChoices>('/api/plan-choices', { query: { of } }),
  keepPlanChoices: (of: string, body: { skip: Ids; include: Ids }) =>
    json<PlanChoices>('/api/plan-choices', { method: 'PUT', query: { of }, body }),
};
