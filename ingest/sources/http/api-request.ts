/** A request to a metadata API as data: built by the sources' `requests.ts`, without host, keys or addresses of people. */
import { createHash } from 'node:crypto';
import type { HostPolicy } from './host-policy.ts';
import type { WireRequest } from './transport.ts';

export interface ApiRequest {
  /** Which of the host's kinds it counts as. */
  readonly kind: string;
  /** Below the host's base URL, beginning with a slash, encoded as the host wants it. */
  readonly path: string;
  readonly query?: readonly (readonly [name: string, value: string])[];
  /** JSON to POST; GET without. */
  readonly body?: unknown;
  /** JSON unless given. */
  readonly expects?: 'json' | 'xml';
  /** What it costs of the host's daily budget. */
  readonly cost?: number;
  /** It is not sent if fewer credits than these would be left. */
  readonly reserve?: number;
  /** A search, at a host that refuses searches first under load: its refusal pauses only other searches. */
  readonly isSearch?: boolean;
  /** The ingest is complete without it. It gets one quick retry, and a refusal pauses only other optional requests. */
  readonly isOptional?: boolean;
  /** If set, the request waits up to a minute when the host asks for that, once in a run. Called before the wait. */
  readonly onWait?: (seconds: number) => void;
  /** The answer is not written to the cache. */
  readonly uncached?: boolean;
  /** Larger answers than usual are expected and may take this long, in milliseconds. */
  readonly timeoutMs?: number;
  /** False for an answer with status 200 that is none: asked again. */
  readonly isAnswer?: (content: unknown) => boolean;
  /** True for an answer that may be one and hardly is: asked once more, and believed when it says the same again. */
  readonly isDoubtful?: (content: unknown) => boolean;
}

/** The address below a base, `extra` parameters last. */
export function requestUrl(baseUrl: string, request: ApiRequest, extra: Readonly<Record<string, string>> = {}): string {
  const query = [...(request.query ?? []), ...Object.entries(extra)];
  const text = query.map(([name, value]) => `${encodePart(name)}=${encodePart(value)}`).join('&');
  return `${baseUrl}${request.path}${text === '' ? '' : `?${text}`}`;
}

/** Colons, commas and slashes stay: hosts that filter by them want them so, and the addresses stay short. */
function encodePart(text: string): string {
  return encodeURIComponent(text).replace(/%3A/g, ':').replace(/%2C/g, ',').replace(/%2F/g, '/');
}

export interface Sender {
  readonly userAgent: string;
  readonly signal: AbortSignal | undefined;
  /** The host refused the key: it is left out. */
  readonly withoutKey: boolean;
}

/** The request as it is sent to its host, with who asks. */
export function wireRequest(
  policy: HostPolicy,
  request: ApiRequest,
  { userAgent, signal, withoutKey }: Sender,
): WireRequest {
  const { name, baseUrl, identity, timeoutMs } = policy;
  const body = request.body === undefined ? undefined : JSON.stringify(request.body);
  const headers: Record<string, string> = {
    accept: request.expects === 'xml' ? 'application/atom+xml, application/xml, text/xml' : 'application/json',
    'user-agent': userAgent,
    ...(body === undefined ? {} : { 'content-type': 'application/json' }),
    ...identity?.headers,
  };
  if (withoutKey) for (const header of identity?.credentialHeaders ?? []) delete headers[header];
  return {
    source: name,
    url: requestUrl(baseUrl, request, identity?.query),
    headers,
    timeoutMs: request.timeoutMs ?? timeoutMs,
    ...(body === undefined ? {} : { body }),
    ...(signal === undefined ? {} : { signal }),
  };
}

/** Names an answer: host, path, sorted parameters and body; nothing of who asked. */
export function requestKey(baseUrl: string, request: ApiRequest): string {
  const query = [...(request.query ?? [])].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
  const text = JSON.stringify([baseUrl, request.path, query, request.body ?? null]);
  return createHash('sha256').update(text).digest('hex');
}
