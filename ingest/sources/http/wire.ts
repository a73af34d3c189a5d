/** What every request over the network shares: proxy, redirects that are checked, a limit of size, why it failed. */
import type { LookupAddress } from 'node:dns';
import type { LookupFunction } from 'node:net';
import type { buildConnector, Dispatcher, RequestInit, Response } from 'undici';
import { proxyFailure, proxyFor } from './proxy.ts';

/** Loaded with the first request: most commands ask nobody, and it is a third of what they would load. */
const undici = () => import('undici');

/** Replaces the system's resolver and sockets, so that a test of a guard cannot leave the machine. */
export interface Network {
  readonly resolve?: (host: string) => Promise<LookupAddress[]>;
  readonly connect?: buildConnector.connector;
}

/** How addresses are reached: directly, or through the proxy of the environment. */
export interface Ways {
  to(url: URL): Promise<Dispatcher>;
  close(): Promise<void>;
}

/** @param lookup looks names up for direct connections; the system's unless given */
export function openWays(lookup?: LookupFunction, network: Network = {}): Ways {
  const connect = { timeout: 10_000 };
  const agents = new Map<string | undefined, Dispatcher>();
  return {
    to: async ({ hostname, protocol }) => {
      const { Agent, EnvHttpProxyAgent } = await undici();
      const proxy = isLoopback(hostname) ? undefined : proxyFor(protocol)?.url.href;
      const open = () =>
        proxy === undefined
          ? new Agent({ connect: network.connect ?? (lookup === undefined ? connect : { ...connect, lookup }) })
          : new EnvHttpProxyAgent({ httpProxy: proxy, httpsProxy: proxy, connect: network.connect ?? connect });
      if (!agents.has(proxy)) agents.set(proxy, open());
      return agents.get(proxy)!;
    },
    close: async () => {
      for (const agent of agents.values()) await agent.destroy();
    },
  };
}

function isLoopback(hostname: string): boolean {
  return hostname === 'localhost' || hostname === '[::1]' || /^127(\.\d{1,3}){3}$/.test(hostname);
}

/** A redirect that cannot be followed. */
export class BadRedirect extends Error {}

const redirects: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);

export interface Following {
  readonly ways: Ways;
  readonly mostRedirects: number;
  /** Throws when this address is not to be asked; called before each request. */
  readonly check: (url: URL) => void | Promise<void>;
  readonly onRedirect?: (response: Response, from: URL) => void;
  /** Further headers for one step. */
  readonly headersFor?: (url: URL) => Record<string, string>;
}

/**
 * Sends a request and follows redirects.
 * @returns the answer, and the address that gave it
 * @throws BadRedirect; ProxyError; what `check` and `fetch` throw
 */
export async function follow(
  address: string,
  init: RequestInit & { readonly headers: Record<string, string> },
  { ways, mostRedirects, check, onRedirect, headersFor }: Following,
): Promise<{ readonly response: Response; readonly url: string }> {
  let url = new URL(address);
  for (let hops = 0; ; hops++) {
    await check(url);
    const response = await sendOnce(url, { ...init, headers: { ...init.headers, ...headersFor?.(url) } }, ways);
    const location = response.headers.get('location');
    if (!redirects.has(response.status) || location === null) return { response, url: url.href };
    await response.body?.cancel();
    onRedirect?.(response, url);
    if (hops === mostRedirects) throw new BadRedirect(`redirects more than ${mostRedirects} times`);
    if (!URL.canParse(location, url.href)) throw new BadRedirect('redirects to an invalid address');
    // The others turn a POST into a GET.
    if (init.method === 'POST' && response.status !== 307 && response.status !== 308) {
      throw new BadRedirect('redirects a POST request');
    }
    url = new URL(location, url.href);
  }
}

async function sendOnce(url: URL, init: RequestInit, ways: Ways): Promise<Response> {
  const { fetch } = await undici();
  const dispatcher = await ways.to(url);
  try {
    return await fetch(url.href, { ...init, redirect: 'manual', dispatcher });
  } catch (error) {
    throw isLoopback(url.hostname) ? error : (proxyFailure(rootCause(error), url) ?? error);
  }
}

/** @returns null when the body, unpacked, has more bytes than `largest` */
export async function readBody(response: Response, largest: number): Promise<Buffer | null> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of response.body ?? []) {
    size += chunk.byteLength;
    if (size > largest) return null;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** The innermost cause: fetch wraps what happened, and a failed connection to several addresses once more. */
export function rootCause(error: unknown): unknown {
  let cause = error;
  for (;;) {
    const inner = cause instanceof AggregateError ? cause.errors[0] : cause instanceof Error ? cause.cause : undefined;
    if (inner === undefined) return cause;
    cause = inner;
  }
}
