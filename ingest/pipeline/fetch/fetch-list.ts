/**
 * A list by its address: public addresses over https unless the caller allows more, each redirect checked like the first
 * address, within a time and a size, and only what can be text or a PDF. The environment's proxy is honored.
 */

import { isIP } from 'node:net';
import type { Response } from 'undici';
import { isStemmaError, StemmaError } from '../../../graph/model/errors.ts';
import { maxListBytes } from '../../../graph/model/input-limits.ts';
import {
  BadRedirect,
  follow,
  type Network,
  openWays,
  readBody,
  rootCause,
  type Ways,
} from '../../sources/http/wire.ts';
import { checkedLookup, checkHost, type Permits, refused } from './checked-hosts.ts';
import { isPublicAddress } from './public-address.ts';
import { type RawAddresses, rawAddresses } from './raw-address.ts';

export interface FetchOptions {
  /** Whether a connection to this IP address may be opened; public ones unless given. */
  readonly permits?: Permits;
  /** Whether unencrypted http will do. */
  readonly plainHttp?: boolean;
  /** For all requests together; 30 s unless given. */
  readonly timeoutMs?: number;
  /** Bytes, unpacked; 50 MB unless given. */
  readonly largest?: number;
  /** Where a page's list lies; GitHub's and GitLab's pages become raw unless given. */
  readonly rawAddresses?: (url: string) => RawAddresses;
  readonly network?: Network;
  /** The `Accept` header; text unless given. */
  readonly accept?: string;
  readonly userAgent?: string;
  readonly signal?: AbortSignal;
}

export interface FetchedList {
  readonly bytes: Uint8Array;
  readonly name: string;
  /** Where it lay in the end. */
  readonly url: string;
  /** `text/markdown`, without parameters; empty when the server does not say. */
  readonly contentType: string;
  /** As the server states it. */
  readonly charset: string | null;
}

const mostRedirects = 5;
const readable =
  /^(?:text\/|application\/(?:.*(?:json|xml|bibtex|research-info|markdown|x-tex|yaml|pdf|download)))|\/octet-stream$|^$/;

interface Limits extends FetchOptions {
  readonly permits: Permits;
  readonly timeoutMs: number;
  readonly largest: number;
  readonly deadline: AbortSignal;
}

/**
 * @throws StemmaError `forbidden` for an address that is not to be asked, `not-found`, `too-large`, `bad-input` for what
 *   is no text, `source-unavailable` when the host does not answer in time or with an error
 */
export async function fetchList(address: string, options: FetchOptions = {}): Promise<FetchedList> {
  const { timeoutMs = 30_000, largest = maxListBytes, permits = isPublicAddress } = options;
  const late = AbortSignal.timeout(timeoutMs);
  const deadline = options.signal === undefined ? late : AbortSignal.any([late, options.signal]);
  const limits: Limits = { ...options, timeoutMs, largest, permits, deadline };
  checkAddress(address, limits);
  const { urls, name } = (options.rawAddresses ?? rawAddresses)(address);
  const ways = openWays(checkedLookup(permits, options.network), options.network);
  try {
    for (const [at, url] of urls.entries()) {
      const found = await fetchOne(url, limits, ways, at < urls.length - 1);
      if (found !== null) return { ...found, name };
    }
    throw new StemmaError('not-found', `There is nothing at ${address}.`);
  } catch (error) {
    options.signal?.throwIfAborted();
    throw isStemmaError(error) ? error : failureOf(address, error, late.aborted, timeoutMs);
  } finally {
    await ways.close();
  }
}

/** null when it is not there and another address is to be tried. */
async function fetchOne(
  address: string,
  limits: Limits,
  ways: Ways,
  mayBeMissing: boolean,
): Promise<Omit<FetchedList, 'name'> | null> {
  const headers = {
    accept: limits.accept ?? 'text/markdown, text/plain;q=0.9, */*;q=0.5',
    'user-agent': limits.userAgent ?? 'Stemma',
  };
  const check = (next: URL) => checkHost(checkAddress(next.href, limits), limits.permits, limits.network);
  const { response, url } = await follow(address, { headers, signal: limits.deadline }, { ways, mostRedirects, check });
  if (response.status === 404 && mayBeMissing) {
    await response.body?.cancel();
    return null;
  }
  checkAnswer(url, response);
  const [contentType = '', ...parameters] = (response.headers.get('content-type') ?? '').toLowerCase().split(';');
  const charset = /charset="?([\w-]+)/.exec(parameters.join(';'))?.[1] ?? null;
  const bytes = await readBody(response, limits.largest);
  if (bytes === null) throw new StemmaError('too-large', `${url} has more than ${limits.largest} bytes.`);
  return { bytes, url, contentType: contentType.trim(), charset };
}

/** What can be told from the text of an address alone. */
function checkAddress(address: string, { permits, plainHttp = false }: Pick<Limits, 'permits' | 'plainHttp'>): URL {
  if (!URL.canParse(address)) throw new StemmaError('bad-input', `${address} is no address.`);
  const url = new URL(address);
  if (url.protocol !== 'https:' && !(url.protocol === 'http:' && plainHttp)) {
    throw refused(address, url.protocol === 'http:' ? 'it is not encrypted' : 'lists are fetched over https');
  }
  if (url.username !== '' || url.password !== '') throw refused(url.host, 'it holds a password');
  const host = url.hostname.replace(/^\[(.*)\]$/, '$1');
  if (isIP(host) !== 0 && !permits(host)) throw refused(address, `${host} is not a public address`);
  return url;
}

function checkAnswer(url: string, response: Response): void {
  const { status } = response;
  if (status === 404 || status === 410) throw new StemmaError('not-found', `There is nothing at ${url} (${status}).`);
  if (status < 200 || status > 299) {
    const message = `${url} answers ${status}.`;
    throw status === 401 || status === 403 ? new RefusedFetch(message) : unavailable(message);
  }
  const type = (response.headers.get('content-type') ?? '').toLowerCase().split(';')[0]!.trim();
  if (!readable.test(type)) {
    throw new StemmaError('bad-input', `${url} is ${type}; expected a reading list as text.`, {
      hint: 'Give the address of the list itself: Markdown, BibTeX, RIS, CSL-JSON, HTML or plain text.',
    });
  }
}

/** The host answered 401 or 403. */
export class RefusedFetch extends StemmaError {
  constructor(message: string) {
    super('source-unavailable', message, { hint: 'It may need a sign-in.' });
  }
}

function unavailable(message: string, hint: string | null = null): StemmaError {
  return new StemmaError('source-unavailable', message, hint === null ? {} : { hint });
}

function failureOf(address: string, error: unknown, isLate: boolean, timeoutMs: number): StemmaError {
  if (isLate) return unavailable(`${address} did not answer whole within ${timeoutMs / 1000} s.`);
  if (error instanceof BadRedirect) return unavailable(`${address} ${error.message}.`);
  const cause = rootCause(error);
  if (isStemmaError(cause)) return cause;
  const { code = '', message } = cause as NodeJS.ErrnoException;
  return new StemmaError('source-unavailable', `${address} cannot be reached (${code || message}).`, {
    hint: 'Download the list and give the file.',
    cause: error,
  });
}
