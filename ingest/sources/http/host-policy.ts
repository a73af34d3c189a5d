/** How a host wants to be asked: numbers of its documentation as data, which only its own headers change. */
export interface KindPolicy {
  /** Requests a second, evenly spaced; may be below 1. */
  readonly perSecond: number;
  /** The pace after the host said that it was too fast, or refused the key. The same as before unless given. */
  readonly slowerPerSecond?: number;
}

export interface HostPolicy {
  /** The source's name; stands in reports, and before the keys of cached answers. */
  readonly name: string;
  /** Without a slash at the end. */
  readonly baseUrl: string;
  /** Requests under way at once, all kinds together. */
  readonly concurrency: number;
  /** Kinds of requests that the host counts apart. */
  readonly kinds: Readonly<Record<string, KindPolicy>>;
  /** For one whole answer, in milliseconds. */
  readonly timeoutMs: number;
  readonly retry: RetryPolicy;
  readonly breaker: BreakerPolicy;
  /** Added to each request and known to this host alone; never part of a cache key. */
  readonly identity?: HostIdentity;
  /** A status besides 401 and 403 with which the host refuses the caller. */
  readonly refusesWith?: number;
}

export interface RetryPolicy {
  /** Requests in all, the first included. */
  readonly tries: number;
  /** First and greatest upper bound of the random wait, in milliseconds. */
  readonly baseMs: number;
  readonly capMs: number;
  /** A `Retry-After` above this parks the source instead of waiting, in milliseconds. */
  readonly longestWaitMs: number;
  /** Requests in all when the host says 429; `tries` unless given. */
  readonly triesWhenThrottled?: number;
  /** The host answers 403 at times without a reason: such a request is sent once more. */
  readonly retriesForbidden?: boolean;
}

export interface BreakerPolicy {
  /** Failed requests in a row after which the host is left alone. */
  readonly failures: number;
  readonly openMs: number;
}

export interface HostIdentity {
  readonly headers?: Readonly<Record<string, string>>;
  readonly query?: Readonly<Record<string, string>>;
  /** Names of those headers that are credentials: left out, with a warning, once the host refuses them. */
  readonly credentialHeaders?: readonly string[];
}

/** Half a minute at most: a run goes on without a host that needs longer. */
export const usualRetry: RetryPolicy = { tries: 5, baseMs: 1000, capMs: 15_000, longestWaitMs: 30_000 };
export const usualBreaker: BreakerPolicy = { failures: 5, openMs: 600_000 };
