/**
 * One request over the wire: within its time and size, through the proxy of the environment, never to another host than
 * the one it was meant for.
 */
import type { Response } from 'undici';
import type { Headers } from './answer-headers.ts';
import { SourceFailure } from './failure.ts';
import { ProxyError } from './proxy.ts';
import { BadRedirect, follow, type Network, openWays, readBody, rootCause, type Ways } from './wire.ts';

export interface WireRequest {
  /** For failures. */
  readonly source: string;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
}

export interface WireAnswer {
  readonly status: number;
  /** Names in lower case. */
  readonly headers: Headers;
  readonly body: string;
}

export interface Transport {
  /** @throws SourceFailure; the signal's reason when it is aborted */
  send(request: WireRequest): Promise<WireAnswer>;
  close(): Promise<void>;
}

/** An answer may have this many bytes; the greatest lists of the APIs have ten million. */
const largestAnswer = 64_000_000;

export function networkTransport(network?: Network): Transport {
  const ways = openWays(undefined, network);
  return { send: (request) => send(request, ways), close: () => ways.close() };
}

async function send(request: WireRequest, ways: Ways): Promise<WireAnswer> {
  const { url, headers, body } = request;
  const deadline = AbortSignal.timeout(request.timeoutMs);
  const signal = request.signal === undefined ? deadline : AbortSignal.any([deadline, request.signal]);
  const init = { headers: { ...headers }, signal, ...(body === undefined ? {} : { method: 'POST', body }) };
  // Nobody else is to learn what is asked, least of all with a key.
  const check = (next: URL) => {
    if (next.origin !== new URL(url).origin) throw new BadRedirect(`redirects to ${next.host}, where nothing is sent`);
  };
  try {
    const { response } = await follow(url, init, { ways, mostRedirects: 4, check });
    const content = await readBody(response, largestAnswer);
    if (content === null) {
      const detail = `${placeOf(url)} answers more than ${largestAnswer / 1e6} MB`;
      throw new SourceFailure(request.source, 'too-large', detail);
    }
    return { status: response.status, headers: headersOf(response), body: content.toString('utf8') };
  } catch (error) {
    request.signal?.throwIfAborted();
    throw error instanceof SourceFailure ? error : failureOf(request, error, deadline.aborted);
  }
}

function headersOf(response: Response): Headers {
  return Object.fromEntries([...response.headers].map(([name, value]) => [name.toLowerCase(), value]));
}

const unreachable =
  /^(ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ENETUNREACH|EHOSTUNREACH|ENETDOWN|EACCES|UND_ERR_CONNECT_TIMEOUT|ETIMEDOUT)$/;
const certificate = /CERT|SELF_SIGNED|UNABLE_TO_(VERIFY|GET)|ERR_TLS|ERR_SSL/;

function failureOf(request: WireRequest, error: unknown, isLate: boolean): SourceFailure {
  const { source, url, timeoutMs } = request;
  const place = placeOf(url);
  if (isLate) return new SourceFailure(source, 'timeout', `${place} did not answer within ${timeoutMs / 1000} s`);
  if (error instanceof BadRedirect) return new SourceFailure(source, 'redirected', `${place} ${error.message}`);
  if (error instanceof ProxyError)
    return new SourceFailure(source, error.isUnreachable ? 'unreachable' : 'proxy', error.message);
  const cause = rootCause(error) as NodeJS.ErrnoException | undefined;
  const gateway = /^Proxy response \((\d+)\)/.exec(cause?.message ?? '')?.[1];
  if (gateway !== undefined)
    return new SourceFailure(source, 'unreachable', `the proxy cannot reach ${place} (${gateway})`);
  const code = cause?.code ?? cause?.name ?? 'unknown';
  if (certificate.test(code)) {
    return new SourceFailure(source, 'certificate', `the certificate of ${place} is not valid (${code})`);
  }
  if (unreachable.test(code)) return new SourceFailure(source, 'unreachable', `${place} cannot be reached (${code})`);
  return new SourceFailure(source, 'broken-off', `the connection to ${place} broke off (${code})`);
}

/** The host without path and query, where keys could be. */
function placeOf(url: string): string {
  return new URL(url).host;
}
