/**
 * Asks one host, politely: from the cache when it can, else in its lane, again when that may help, and not at all while the
 * host is parked. What comes back is an answer with a status; what could not be had is a `SourceFailure`.
 */

import type { Budgets } from '../budget.ts';
import { contentOf } from './answer-content.ts';
import { failureIn } from './answer-failure.ts';
import { statedBudget, statedLimits } from './answer-headers.ts';
import { type ApiRequest, requestKey, wireRequest } from './api-request.ts';
import { backoff, waitAfter } from './backoff.ts';
import { Breaker, TrialUnderWay } from './breaker.ts';
import { type FailureReason, isSourceFailure, isTransient, SourceFailure } from './failure.ts';
import { type Answer, type CacheOptions, HostCache } from './host-cache.ts';
import { type HostPolicy, usualRetry } from './host-policy.ts';
import { Lane } from './lane.ts';
import type { Transport, WireAnswer } from './transport.ts';

export type { Answer };

export interface ClientOptions extends CacheOptions {
  readonly transport: Transport;
  readonly spending: Budgets;
  readonly userAgent: string;
  /** A request that the API never answers with 404. It is sent once, if the first answer of a run is a 404. */
  readonly probe?: ApiRequest;
  /** In [0, 1), for the waits between tries. */
  readonly random?: () => number;
  readonly onWarning?: (message: string) => void;
  /** The host will not be asked before `until`, milliseconds since 1970. */
  readonly onParked?: (source: string, until: number) => void;
}

export interface RequestCounts {
  /** Sent over the wire, repeated ones included. */
  sent: number;
  fromCache: number;
  /** Of those sent, how many brought an answer. */
  answered: number;
  /** Requests that stayed without an answer. */
  failed: number;
}

/** One request through all its tries. */
interface Call {
  readonly request: ApiRequest;
  readonly breaker: Breaker;
  readonly signal: AbortSignal | undefined;
  /** It is the one that tries whether a parked host is back. */
  isTrial: boolean;
  /** When its last try began. */
  triedAt: number;
  /** Its last try carried the key. */
  hadKey: boolean;
  /** It was answered with what the request takes for doubtful; the second time that is believed. */
  wasDoubted: boolean;
}

const longestWaitMs = 60_000;
/** Rarely changes within a minute, so one retry serves all requests. */
const lastingReasons: ReadonlySet<FailureReason> = new Set(['unreachable', 'redirected']);
/** Concerns every request to the host, which is therefore parked. */
const parkingReasons: ReadonlySet<FailureReason> = new Set([
  ...lastingReasons,
  'certificate',
  'refused',
  'challenge',
  'proxy',
  'no-api',
]);

export class ApiClient {
  readonly policy: HostPolicy;
  readonly cache: HostCache;
  readonly counts: RequestCounts = { sent: 0, fromCache: 0, answered: 0, failed: 0 };
  readonly #options: ClientOptions;
  readonly #lane: Lane;
  readonly #breaker: Breaker;
  readonly #searchBreaker: Breaker;
  readonly #optionalBreaker: Breaker;
  readonly #underWay = new Map<string, { answer: Promise<Answer>; signal: AbortSignal | undefined }>();
  #sendsKey: boolean;
  #hasWaited = false;
  /** Whether the base URL leads to the API; unknown until the first answer. */
  #isApi: Promise<boolean> | boolean | undefined;

  constructor(policy: HostPolicy, options: ClientOptions) {
    this.policy = policy;
    this.cache = new HostCache(policy, options);
    this.#options = options;
    this.#breaker = new Breaker(policy.name, policy.breaker, (until) => options.onParked?.(policy.name, until));
    this.#searchBreaker = new Breaker(policy.name, policy.breaker);
    this.#optionalBreaker = new Breaker(policy.name, policy.breaker);
    this.#lane = new Lane(policy, options.clock);
    this.#sendsKey = (policy.identity?.credentialHeaders ?? []).length > 0;
  }

  /** What is left of the day's budget; null when the host has none. */
  remainingBudget(): number | null {
    return this.#options.spending.remaining(this.policy.name, this.#options.clock.now());
  }

  /**
   * The host's answer: status 200 with content, or a status such as 400 and 404 that asking again would not change.
   * @throws SourceFailure when there is none; the signal's reason when it is aborted
   */
  async ask(request: ApiRequest, signal?: AbortSignal): Promise<Answer> {
    const key = requestKey(this.policy.baseUrl, request);
    const underWay = this.#underWay.get(key);
    // One caller's abort must not take the answer from another: shared only by those who would abort together.
    if (underWay !== undefined && underWay.signal === signal) return underWay.answer;
    const answer = this.#answer(request, signal).finally(() => this.#underWay.delete(key));
    this.#underWay.set(key, { answer, signal });
    return answer;
  }

  /** The answer, if it needs no request. */
  async cached(request: ApiRequest): Promise<Answer | undefined> {
    const answer = await this.cache.read(request);
    if (answer !== undefined) this.counts.fromCache++;
    return answer;
  }

  async #answer(request: ApiRequest, signal: AbortSignal | undefined): Promise<Answer> {
    const cached = await this.cached(request);
    if (cached !== undefined) return cached;
    try {
      if (this.#options.offline === true) {
        throw new SourceFailure(this.policy.name, 'offline', 'not asked, since this run is offline', {
          wasAsked: false,
        });
      }
      const answer = await this.#fromHost(request, signal);
      await this.#checkBaseUrl(answer, signal);
      this.counts.answered++;
      if (request.uncached !== true) await this.cache.write(request, answer);
      return answer;
    } catch (error) {
      if (isSourceFailure(error)) this.counts.failed++;
      throw error;
    }
  }

  /** A 404 means "unknown work" only if it comes from the API. */
  async #checkBaseUrl({ status }: Answer, signal: AbortSignal | undefined): Promise<void> {
    const { probe } = this.#options;
    if (status !== 404 || probe === undefined) {
      this.#isApi = true;
      return;
    }
    // A refusal, or a spent budget, is the API's too.
    this.#isApi ??= this.#fromHost(probe, signal).then(
      (answer) => answer.status !== 404,
      () => true,
    );
    const isApi = await this.#isApi;
    signal?.throwIfAborted();
    if (isApi) return;
    const { name, baseUrl } = this.policy;
    const detail = `${new URL(baseUrl).host} answers every request with 404: check STEMMA_${name.toUpperCase()}_URL`;
    const failure = new SourceFailure(name, 'no-api', detail, { status });
    this.#gaveUp(this.#breaker, failure);
    throw failure;
  }

  async #fromHost(request: ApiRequest, signal: AbortSignal | undefined): Promise<Answer> {
    const breaker = request.isOptional ? this.#optionalBreaker : request.isSearch ? this.#searchBreaker : this.#breaker;
    const call: Call = { request, breaker, signal, isTrial: false, triedAt: 0, hadKey: false, wasDoubted: false };
    const throwIfParked = () => {
      for (const one of [this.#breaker, breaker]) one.throwIfParked(this.#options.clock.now());
    };
    for (let failures = 0; ; ) {
      if (!call.isTrial) await breaker.trialEnded(signal);
      try {
        return await this.#lane.depart(request.kind, () => this.#attempt(call), signal, throwIfParked);
      } catch (error) {
        if (error instanceof TrialUnderWay || (await this.#waitedOnce(call, error))) continue;
        failures++;
        if (!isSourceFailure(error) || !this.#mayRetry(call, error, failures)) {
          if (isSourceFailure(error)) this.#gaveUp(breaker, error);
          if (call.isTrial) breaker.gaveUp();
          throw error;
        }
        await this.#backOff(error, failures, signal);
      }
    }
  }

  async #waitedOnce({ request: { onWait }, signal }: Call, error: unknown): Promise<boolean> {
    const { clock } = this.#options;
    if (onWait === undefined || this.#hasWaited || !isSourceFailure(error) || error.reason !== 'parked') return false;
    const wait = error.until! - clock.now();
    if (wait > longestWaitMs) return false;
    this.#hasWaited = true;
    onWait(Math.ceil(wait / 1000));
    // A timer may fire a little early, when the host is still parked.
    await clock.sleep(wait + 50, signal);
    return true;
  }

  async #backOff(error: SourceFailure, failures: number, signal: AbortSignal | undefined): Promise<void> {
    const { clock, random = Math.random } = this.#options;
    const isLasting = lastingReasons.has(error.reason);
    // A host that was not reached needs no long rest.
    const usual = backoff(isLasting ? usualRetry : this.policy.retry, failures, random());
    const wait = waitAfter(error, clock.now(), failures, usual);
    // All requests to the host wait, not only the one that was refused.
    const isForAll = isLasting || error.reason === 'throttled' || error.reason === 'server-error';
    if (isForAll) this.#lane.pauseUntil(clock.now() + wait);
    else await clock.sleep(wait, signal);
  }

  #mayRetry(call: Call, error: SourceFailure, failures: number): boolean {
    const { tries, triesWhenThrottled = tries, retriesForbidden = false } = this.policy.retry;
    if (error.reason === 'refused' && error.wasAsked) {
      if (retriesForbidden && error.status === 403 && failures < 2) return true;
      if (call.hadKey) this.#dropKey(error);
      return call.hadKey;
    }
    if (!isTransient(error)) return false;
    const isSlow = error.reason === 'timeout' || (error.until ?? 0) > call.triedAt + 3000;
    if (call.request.isOptional && (failures > 1 || isSlow)) return false;
    if (error.reason === 'throttled') {
      this.#lane.slowDown();
      return failures < triesWhenThrottled;
    }
    const isLasting = lastingReasons.has(error.reason) && call.breaker.isStillAway(this.#options.clock.now(), call);
    return failures < tries && !isLasting;
  }

  /** Counts a request that failed for good against the host. */
  #gaveUp(breaker: Breaker, error: SourceFailure): void {
    const now = this.#options.clock.now();
    const { reason, detail, wasAsked } = error;
    if (wasAsked && parkingReasons.has(reason)) breaker.park(now + this.policy.breaker.openMs, detail, reason);
    else if (isTransient(error)) breaker.failed(now, detail, reason);
  }

  async #attempt(call: Call): Promise<Answer> {
    const { clock, spending, transport, userAgent } = this.#options;
    const { request, signal } = call;
    call.isTrial = call.breaker.check(clock.now(), call.isTrial);
    call.triedAt = clock.now();
    call.hadKey = this.#sendsKey;
    spending.spend(this.policy.name, request.cost ?? 0, clock.now(), request.reserve);
    this.counts.sent++;
    const answer = await transport.send(
      wireRequest(this.policy, request, { userAgent, signal, withoutKey: !call.hadKey }),
    );
    this.#lane.obey(request.kind, statedLimits(answer.headers));
    const budget = statedBudget(answer.headers, clock.now());
    if (budget !== null && call.hadKey === this.#sendsKey) spending.learn(this.policy.name, budget, clock.now());
    return this.#judge(call, answer);
  }

  #judge(call: Call, answer: WireAnswer): Answer {
    const { request, breaker } = call;
    const { status, body } = answer;
    const now = this.#options.clock.now();
    const failure = failureIn(answer, request, this.policy, now);
    if (failure !== null) {
      this.#obeyWait(call, failure);
      throw failure;
    }
    const bad = (what: string) => new SourceFailure(this.policy.name, 'bad-answer', `${what} (${status})`, { status });
    const content = contentOf(request, status, body);
    if (status === 200 && (content === undefined || request.isAnswer?.(content) === false)) {
      throw bad('gives an incomplete or unexpected answer');
    }
    if (status === 200 && request.isDoubtful?.(content) === true && !call.wasDoubted) {
      call.wasDoubted = true;
      throw bad('gives an implausible answer');
    }
    breaker.succeeded(call.isTrial);
    call.isTrial = false;
    return { status, content, body, fetchedAt: now, fromCache: false };
  }

  /** Parks the host for a long wait. When the budget is spent, free requests go on unless one of those was refused. */
  #obeyWait({ request: { cost = 0 }, breaker }: Call, { reason, detail, until }: SourceFailure): void {
    if (until === null || (reason !== 'parked' && reason !== 'budget')) return;
    const { clock, spending } = this.#options;
    if (reason === 'parked' || cost === 0) breaker.park(until, detail, reason);
    else if ((this.remainingBudget() ?? cost) >= cost) {
      spending.learn(this.policy.name, { limit: null, remaining: 0, resetsAt: until }, clock.now());
    }
  }

  /** The host may refuse the key only: asks without it from now on. */
  #dropKey({ message }: SourceFailure): void {
    if (!this.#sendsKey) return;
    this.#sendsKey = false;
    this.#lane.slowDown();
    this.#options.spending.dropKey(this.policy.name);
    this.#options.onWarning?.(`${message}. It is asked without the key from now on.`);
  }
}
