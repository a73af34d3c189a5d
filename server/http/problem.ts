/**
 * All errors in one shape (RFC 9457), and the HTTP status of each error code. Codes are stable; titles and details are
 * for people and may change.
 */
import type { Answer } from '../../graph/answers/answer.ts';
import { isStemmaError } from '../../graph/index.ts';
import type { problem as problemSchema } from '../schemas/service.ts';

/** The codes of `graph/model/errors.ts`, and those that only HTTP has. */
export const problemKinds = {
  'bad-input': { status: 400, title: 'Invalid request' },
  'wrong-use': { status: 400, title: 'Invalid use' },
  unauthorized: { status: 401, title: 'Token required' },
  forbidden: { status: 403, title: 'Forbidden' },
  'not-found': { status: 404, title: 'Not found' },
  'method-not-allowed': { status: 405, title: 'Method not allowed' },
  ambiguous: { status: 409, title: 'Ambiguous name' },
  'too-large': { status: 413, title: 'Too large' },
  'unsupported-media-type': { status: 415, title: 'Unsupported media type' },
  'not-understood': { status: 422, title: 'Question not understood' },
  'too-many-requests': { status: 429, title: 'Too many requests' },
  'headers-too-large': { status: 431, title: 'Address or headers too large' },
  internal: { status: 500, title: 'Internal error' },
  'port-in-use': { status: 500, title: 'Port in use' },
  'not-supported': { status: 501, title: 'Not supported' },
  'store-unavailable': { status: 503, title: 'Graph unavailable' },
  'store-damaged': { status: 503, title: 'Graph damaged' },
  'store-busy': { status: 503, title: 'Graph busy' },
  'store-newer': { status: 503, title: 'Graph written by a newer version' },
  'source-unavailable': { status: 503, title: 'Metadata source unavailable' },
  overloaded: { status: 503, title: 'Overloaded' },
  'timed-out': { status: 503, title: 'Timed out' },
} as const;

export type ProblemCode = keyof typeof problemKinds;
type Problem = Answer<typeof problemSchema>;
type Details = Pick<Problem, 'hint' | 'errors' | 'choices' | 'papers' | 'topic'>;

/** An error that already knows how it looks over HTTP. */
export class HttpProblem extends Error {
  readonly code: ProblemCode;
  readonly details: Details;
  readonly headers: Readonly<Record<string, string>>;

  constructor(
    code: ProblemCode,
    detail: string,
    { headers = {}, ...details }: Details & { readonly headers?: Record<string, string> } = {},
  ) {
    super(detail);
    this.code = code;
    this.details = details;
    this.headers = headers;
  }
}

/** Any thrown value as a problem. Hides the message of unexpected errors. */
export function toHttpProblem(error: unknown): HttpProblem {
  if (error instanceof HttpProblem) return error;
  if (isStemmaError(error)) {
    const headers = error.code === 'store-busy' ? { 'Retry-After': '1' } : {};
    return new HttpProblem(error.code, error.message, { headers, hint: error.hint ?? undefined });
  }
  return fromExpress(error) ?? new HttpProblem('internal', 'Unexpected error; the log of the server has the details.');
}

export function problemBody({ code, message, details }: HttpProblem, instance: string): Problem {
  const { status, title } = problemKinds[code];
  return { type: `urn:stemma:problem:${code}`, title, status, detail: message, code, instance, ...details };
}

/** What Express and its body parser throw: errors with a `status` and, for bodies, a `type`. */
function fromExpress(error: unknown): HttpProblem | undefined {
  if (!(error instanceof Error) || !('status' in error)) return undefined;
  const type = 'type' in error ? error.type : undefined;
  if (error instanceof URIError) return new HttpProblem('bad-input', 'The URL is not correctly percent-encoded.');
  if (type === 'entity.parse.failed') return new HttpProblem('bad-input', 'The body is not valid JSON.');
  if (type === 'entity.too.large' && 'limit' in error)
    return new HttpProblem('too-large', `The body is larger than the limit of ${Number(error.limit) / 1e6} MB.`);
  if (error.status === 415)
    return new HttpProblem('unsupported-media-type', 'The charset or encoding of the body is not supported.');
  if (typeof error.status === 'number' && error.status >= 400 && error.status < 500) {
    return new HttpProblem('bad-input', 'The body could not be read.');
  }
  return undefined;
}
