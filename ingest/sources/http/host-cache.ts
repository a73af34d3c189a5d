/** The cached answers of one host, by request, and how long each is used. */
import type { AnswerCache, CachedAnswer } from './answer-cache.ts';
import { contentOf } from './answer-content.ts';
import { answerStatuses } from './answer-failure.ts';
import { type ApiRequest, requestKey } from './api-request.ts';
import type { Clock } from './clock.ts';
import type { HostPolicy } from './host-policy.ts';

export interface Answer {
  readonly status: number;
  /** The parsed JSON, or the text when XML was asked for; null when the status is not 200. */
  readonly content: unknown;
  readonly body: string;
  readonly fetchedAt: number;
  readonly fromCache: boolean;
}

export interface CacheOptions {
  readonly clock: Clock;
  readonly cache: AnswerCache;
  /** Only the cache answers. */
  readonly offline?: boolean;
  /** The cache is written, not read. */
  readonly refresh?: boolean;
}

const days = 24 * 3600 * 1000;
/** A work that was not found may be there soon. */
const maxAge = { found: 30 * days, notFound: 7 * days };

export class HostCache {
  readonly #policy: HostPolicy;
  readonly #options: CacheOptions;

  constructor(policy: HostPolicy, options: CacheOptions) {
    this.#policy = policy;
    this.#options = options;
  }

  async read(request: ApiRequest): Promise<Answer | undefined> {
    const { cache, refresh, offline } = this.#options;
    if (refresh === true && offline !== true) return undefined;
    const cached = await cache.read(this.#policy.name, requestKey(this.#policy.baseUrl, request));
    if (cached === undefined || !this.#isFresh(cached)) return undefined;
    const content = contentOf(request, cached.status, cached.body);
    // Earlier versions also cached some refusals and damaged answers.
    if (content === undefined || !answerStatuses.has(cached.status)) return undefined;
    return { ...cached, content, fromCache: true };
  }

  write(request: ApiRequest, { status, fetchedAt, body }: CachedAnswer): Promise<void> {
    const { name, baseUrl } = this.#policy;
    return this.#options.cache.write(name, requestKey(baseUrl, request), { status, fetchedAt, body });
  }

  /** Offline, an old answer is better than none. */
  #isFresh({ status, fetchedAt }: CachedAnswer): boolean {
    const { clock, offline } = this.#options;
    return offline === true || clock.now() - fetchedAt <= (status === 200 ? maxAge.found : maxAge.notFound);
  }
}
