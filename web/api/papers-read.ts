/**
 * Which papers the reader has read. The server keeps them for its one reader; where it has several (a token is set), this browser
 * does.
 */
import { json } from './request.ts';

/** Dates by id. */
export type PapersRead = ReadonlyMap<string, string>;

interface ServerAnswer {
  readonly isKept: boolean;
  readonly workspace?: string;
  readonly items: readonly { readonly id: string; readonly date: string }[];
}

export function papersReadApi() {
  let storageName = defaultStorage;
  let isServers: boolean | undefined;
  const papersRead = async (signal?: AbortSignal): Promise<PapersRead> => {
    const answer = await json<ServerAnswer>('/api/read', { signal });
    isServers = answer.isKept;
    if (answer.workspace !== undefined) storageName = `${defaultStorage}.${answer.workspace}`;
    return isServers ? datesOf(answer) : keptHere(storageName);
  };
  return {
    papersRead,
    /** Returns all papers that were read, with the change. */
    async markRead(id: string, isRead: boolean): Promise<PapersRead> {
      if (isServers === undefined) await papersRead();
      if (isServers === false) return keepHere(storageName, id, isRead);
      return datesOf(await json(`/api/read/${encodeURIComponent(id)}`, { method: isRead ? 'PUT' : 'DELETE' }));
    },
  };
}

function datesOf({ items }: ServerAnswer): PapersRead {
  return new Map(items.map(({ id, date }) => [id, date]));
}

const defaultStorage = 'stemma.read';

function keptHere(storageName: string): PapersRead {
  try {
    const kept: unknown = JSON.parse(localStorage.getItem(storageName) ?? '{}');
    return new Map(Object.entries(kept as Record<string, string>));
  } catch {
    return new Map();
  }
}

/** @throws DOMException when the browser keeps nothing for this page */
function keepHere(storageName: string, id: string, isRead: boolean): PapersRead {
  const papers = new Map(keptHere(storageName));
  if (isRead) papers.set(id, new Date().toISOString().slice(0, 10));
  else papers.delete(id);
  localStorage.setItem(storageName, JSON.stringify(Object.fromEntries(papers)));
  return papers;
}
