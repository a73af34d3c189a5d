/** Requests to the server: with the token where one is kept, and with failures in the server's words. */

import { messageOf } from '../../graph/model/errors.ts';
import { keptToken } from './storage.ts';

/** What went wrong, in the server's words; `code` is `offline` when nobody answered. */
export class ApiError extends Error {
  readonly code: string;
  readonly hint: string | null;

  constructor(code: string, message: string, hint: string | null = null) {
    super(message);
    this.name = 'ApiError';
    this.code = code;
    this.hint = hint;
  }
}

/** The page may stand under a path of a proxy: what belongs to the server is asked for relative to the page. */
export function besidePage(path: string, page = './'): string {
  return page + path.slice(1);
}

/** Returns any thrown value as an `ApiError`. */
export function asApiError(error: unknown): ApiError {
  return error instanceof ApiError ? error : new ApiError('internal', messageOf(error));
}

/** The parameters of a URL, in order. A list repeats its name; null and undefined are left out. */
export type Query = Readonly<Record<string, string | number | boolean | readonly string[] | null | undefined>>;

export function queryPairs(query: Query): [name: string, value: string][] {
  return Object.entries(query).flatMap(([name, value]) =>
    [value ?? []].flat().map((each): [string, string] => [name, String(each)]),
  );
}

export function withQuery(path: string, query: Query): string {
  const pairs = queryPairs(query);
  return pairs.length === 0 ? path : `${path}?${new URLSearchParams(pairs)}`;
}

export interface RequestOptions extends Pick<RequestInit, 'method' | 'keepalive'> {
  readonly query?: Query;
  /** Sent as JSON, by default with POST. */
  readonly body?: object;
  readonly signal?: AbortSignal | undefined;
  /** The path of another workspace's page. */
  readonly page?: string | undefined;
}

/** Rejects with an `ApiError` if the server does not answer, or answers with an error. */
export async function send(
  path: string,
  { query = {}, body, signal, page, ...init }: RequestOptions = {},
): Promise<Response> {
  const token = keptToken();
  const response = await fetch(besidePage(withQuery(path, query), page), {
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
    ...init,
    headers: {
      ...(body && { 'Content-Type': 'application/json' }),
      ...(token && { Authorization: `Bearer ${token}` }),
    },
    signal: signal ?? null,
  }).catch((error: unknown) => {
    if (signal?.aborted) throw error;
    throw new ApiError('offline', 'The server does not answer.', 'Is it still running?');
  });
  if (!response.ok) throw await problemOf(response);
  return response;
}

export async function json<T>(path: string, options?: RequestOptions): Promise<T> {
  return (await send(path, options)).json();
}

/** For the routes that answer with `{ items }`. */
export async function items<T>(path: string, options?: RequestOptions): Promise<readonly T[]> {
  return (await json<{ items: readonly T[] }>(path, options)).items;
}

export const paperPath = (id: string, rest = ''): string => `/api/papers/${encodeURIComponent(id)}${rest}`;
export const listPath = (id: string, rest = ''): string => `/api/lists/${encodeURIComponent(id)}${rest}`;

type Problem = Partial<Record<'code' | 'detail' | 'hint', string>>;

async function problemOf(response: Response): Promise<ApiError> {
  try {
    const { code, detail, hint } = (await response.json()) as Problem;
    return new ApiError(code ?? 'internal', detail ?? response.statusText, hint ?? null);
  } catch {
    return new ApiError('internal', `The server answered ${response.status}.`);
  }
}
