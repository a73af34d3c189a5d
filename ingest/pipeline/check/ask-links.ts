/**
 * Whether addresses still lead somewhere. Politely: each host is asked once a second, without a body where it allows that;
 * public addresses only.
 */
import type { Response } from 'undici';
import { isStemmaError } from '../../../graph/model/errors.ts';
import { type Clock, systemClock } from '../../sources/http/clock.ts';
import { Lane } from '../../sources/http/lane.ts';
import { ProxyError } from '../../sources/http/proxy.ts';
import { BadRedirect, follow, type Network, openWays, rootCause, type Ways } from '../../sources/http/wire.ts';
import { checkedLookup, checkHost, type Permits } from '../fetch/checked-hosts.ts';
import { isPublicAddress } from '../fetch/public-address.ts';
import { RedirectCookies } from './redirect-cookies.ts';

export type LinkAnswer =
  /** `to`: where it ended, if not where it began; `forGood`: each step of the way there says that it is meant to stay. */
  | { readonly is: 'there'; readonly to: string | null; readonly forGood: boolean }
  | { readonly is: 'gone'; readonly why: string }
  /** It may be there: the host did not say. */
  | { readonly is: 'unknown'; readonly why: string; readonly didAnswer: boolean };

export interface LinkOptions {
  /** Public addresses unless given. */
  readonly permits?: Permits;
  readonly network?: Network;
  readonly clock?: Clock;
  readonly userAgent?: string;
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: (done: number, total: number) => void;
}

const timeoutMs = 20_000;
/** As many as browsers follow. */
const mostRedirects = 20;
const permanent: ReadonlySet<number> = new Set([301, 308]);
/** The name belongs to nobody, unless no name can be looked up. */
const unknownHost = 'ENOTFOUND';

/** By address. */
export async function askLinks(
  addresses: readonly string[],
  options: LinkOptions = {},
): Promise<ReadonlyMap<string, LinkAnswer>> {
  const { clock = systemClock, permits = isPublicAddress, onProgress = () => {} } = options;
  const ways = openWays(checkedLookup(permits, options.network), options.network);
  const lanes = new Map<string, Lane>();
  const answers = new Map<string, LinkAnswer>();
  const policy = { concurrency: 1, kinds: { request: { perSecond: 1 } } };
  const laneOf = (address: string): Lane => {
    const { host } = new URL(address);
    const lane = lanes.get(host) ?? new Lane(policy, clock);
    lanes.set(host, lane);
    return lane;
  };
  try {
    await Promise.all(
      addresses.map(async (address) => {
        const ask = () => askLink(address, { ...options, permits }, ways);
        answers.set(address, await laneOf(address).depart('request', ask, options.signal));
        onProgress(answers.size, addresses.length);
      }),
    );
  } finally {
    await ways.close();
  }
  return hasNetwork(answers) ? answers : new Map([...answers].map(([address]) => [address, noNetwork]));
}

const noNetwork: LinkAnswer = { is: 'unknown', why: 'no network', didAnswer: false };

/** Without a network every host seems to be gone. */
function hasNetwork(answers: ReadonlyMap<string, LinkAnswer>): boolean {
  const didAnswer = (answer: LinkAnswer) =>
    answer.is === 'there' || (answer.is === 'gone' ? !answer.why.includes(unknownHost) : answer.didAnswer);
  return [...answers.values()].some(didAnswer);
}

async function askLink(address: string, options: LinkOptions & { permits: Permits }, ways: Ways): Promise<LinkAnswer> {
  let answer = await send('HEAD', address, options, ways);
  // Some hosts answer this only to who wants the page.
  if (answer.is !== 'there') answer = await send('GET', address, options, ways);
  return answer;
}

async function send(
  method: 'HEAD' | 'GET',
  address: string,
  { permits, network, signal, userAgent = 'Stemma' }: LinkOptions & { permits: Permits },
  ways: Ways,
): Promise<LinkAnswer> {
  const late = AbortSignal.timeout(timeoutMs);
  const init = {
    method,
    headers: { 'user-agent': userAgent, accept: '*/*' },
    signal: signal === undefined ? late : AbortSignal.any([late, signal]),
  };
  const statuses: number[] = [];
  // Publishers redirect until they get their cookie back.
  const cookies = new RedirectCookies();
  const following = {
    ways,
    mostRedirects,
    check: (next: URL) => checkHost(next, permits, network),
    onRedirect: ({ status, headers }: Response, from: URL) => {
      statuses.push(status);
      cookies.add(from, headers.getSetCookie());
    },
    headersFor: (url: URL) => cookies.headersFor(url),
  };
  try {
    const { response, url } = await follow(address, init, following);
    await response.body?.cancel();
    const forGood = statuses.every((status) => permanent.has(status));
    return answerOf(response, statuses.length === 0 ? null : url, forGood);
  } catch (error) {
    signal?.throwIfAborted();
    if (error instanceof BadRedirect && !cookies.isEmpty)
      return { is: 'unknown', why: 'redirects in a loop that may need a browser', didAnswer: true };
    return failure(error, late.aborted);
  }
}

function answerOf({ status }: Response, to: string | null, forGood: boolean): LinkAnswer {
  if (status < 400) return { is: 'there', to, forGood };
  if (status === 404 || status === 410) return { is: 'gone', why: `${status}` };
  return { is: 'unknown', why: `answers ${status}`, didAnswer: status < 500 };
}

function failure(error: unknown, isLate: boolean): LinkAnswer {
  const unknown = (why: string): LinkAnswer => ({ is: 'unknown', why, didAnswer: false });
  if (isLate) return unknown(`no answer within ${timeoutMs / 1000} s`);
  if (error instanceof BadRedirect) return { is: 'gone', why: error.message };
  if (error instanceof ProxyError) return unknown(error.message);
  const cause = rootCause(error);
  if (isStemmaError(cause)) return { is: 'unknown', why: 'not a public address', didAnswer: true };
  const { code = '', message } = cause as NodeJS.ErrnoException;
  return code === unknownHost ? { is: 'gone', why: `there is no such host (${code})` } : unknown(code || message);
}
