/** Tells an answer from a refusal. Only answers are cached; everything else is a `SourceFailure`. Pure. */
import { statedReason, statedWait } from './answer-content.ts';
import { retryAfter } from './answer-headers.ts';
import type { ApiRequest } from './api-request.ts';
import { type FailureReason, SourceFailure } from './failure.ts';
import type { HostPolicy } from './host-policy.ts';
import type { WireAnswer } from './transport.ts';

/** Statuses that depend on the request alone, so that sending it again would change nothing. */
export const answerStatuses: ReadonlySet<number> = new Set([200, 400, 404, 410, 413, 414, 422]);

/** arXiv throttles with 406. */
const throttling: ReadonlySet<number> = new Set([406, 429]);
/** Other sources can search too, so no search is worth a longer wait. */
const longestSearchWaitMs = 5000;

/** @returns null for an answer */
export function failureIn(
  answer: WireAnswer,
  request: ApiRequest,
  policy: HostPolicy,
  now: number,
): SourceFailure | null {
  const { status, headers, body } = answer;
  const failure = (reason: FailureReason, what: string, more: { until?: number } = {}) =>
    new SourceFailure(policy.name, reason, `${what} (${status})`, { status, ...more });
  if (isBotChallenge(answer)) return failure('challenge', 'answers programs with a bot challenge');
  if (status === 401 || status === 403 || status === policy.refusesWith) {
    const reason = statedReason(body, Object.values(policy.identity?.headers ?? {}));
    return failure('refused', reason === null ? 'refuses to answer' : `refuses: "${reason}"`);
  }
  if (answerStatuses.has(status)) return null;
  const wait = retryAfter(headers, now) ?? statedWait(body);
  const until = wait === null ? {} : { until: now + wait };
  const isSearch = request.isSearch === true;
  if (wait !== null && wait > (isSearch ? longestSearchWaitMs : policy.retry.longestWaitMs)) {
    if (/budget/i.test(body)) return failure('budget', "the day's budget is spent", until);
    return failure('parked', isSearch ? 'is too busy for searches' : 'asks to wait', until);
  }
  const isThrottled = throttling.has(status) || (status === 503 && wait !== null);
  return isThrottled ? failure('throttled', 'too many requests', until) : failure('server-error', 'fails', until);
}

function isBotChallenge({ status, body }: WireAnswer): boolean {
  const isPage = status !== 404 && /^\s*<(?:!doctype html|html)/i.test(body);
  return isPage && /not a (?:ro)?bot|anubis|captcha|challenge|you are (?:a )?human/i.test(body);
}
