/** Requests to the server: with the token where one is kept, and with failures in the server's words. */
import { keptToken } from './token.ts';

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

/** Rejects with an ApiError when the server does not answer, or answers that it cannot. */
export type Send = (address: string, init: RequestInit) => Promise<Response>;

/**
 * @param ask `fetch`, or what stands in for it
 * @param page the path of another workspace's page
 */
export function sender(ask: typeof fetch, page?: string): Send {
  return async (address, init) => {
    const token = keptToken();
    const headers = token === null ? {} : { headers: { ...init.headers, Authorization: `Bearer ${token}` } };
    let response: Response;
    try {
      response = await ask(besidePage(address, page), { ...init, ...headers });
    } catch (error) {
      if (error instanceof DOMException && error.name === 'AbortError') throw error;
      throw new ApiError('offline', 'The server does not answer.', 'Is it still running?');
    }
    if (!response.ok) throw await problemOf(response);
    return response;
  };
}

export function jsonBody(value: unknown): RequestInit {
  return { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(value) };
}

type Problem = Partial<Record<'code' | 'detail' | 'hint', string>>;

async function problemOf(response: Response): Promise<ApiError> {
  try {
    const { code, detail, hint } = (await response.json()) as Problem;
    return new ApiError(code ?? 'internal', detail ?? response.statusText, hint ?? null);
  } catch {
    return new ApiError('internal', `The server answered ${response.status}.`);
  }
}
