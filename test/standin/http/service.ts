/** One service of the stand-in: what it charges for a request, whom it lets in, what it answers. */
import type { SourceName } from '../../../ingest/sources/source-names.ts';
import type { Corpus } from '../corpus/corpus.ts';
import type { Holes } from '../corpus/holes.ts';
import type { ChosenFault } from '../faults/faults.ts';
import type { Answer, StandinRequest } from './messages.ts';

/** What a request is, before it is answered. */
export interface RequestKind {
  /** In words of the service: `single`, `list`, `search`, `batch`… */
  readonly kind: string;
  /** In the unit of the service's budget; OpenAlex's credits, requests elsewhere. */
  readonly cost: number;
}

/** The gate's verdict on one request. */
export interface Admission {
  /** The refusal that the service would send; null when it lets the request in. */
  readonly refusal: Answer | null;
  /** False when the caller asked faster, more at once or more in all than the service allows. */
  readonly withinLimits: boolean;
  /** Headers that stand on every answer, refusals included. */
  readonly headers: Readonly<Record<string, string>>;
}

export interface Service {
  readonly name: SourceName;
  /** Path of the service's base address, `/graph/v1` or empty. */
  readonly basePath: string;
  kindOf(request: StandinRequest): RequestKind;
  /** Counts the request against the caller's limits; `inFlight` counts requests under way, this one included. */
  admit(request: StandinRequest, kind: RequestKind, inFlight: number): Admission;
  answer(request: StandinRequest): Answer;
  /** The service's own faults; null when this one does not fit the request. */
  playFault?(fault: ChosenFault, request: StandinRequest): Answer | null;
}

/** Lasting conditions of the hosts; none unless given. */
export interface Conditions {
  /** arXiv refuses everybody: with 429, or with 406. */
  readonly isArxivFull?: boolean | 406;
  /** OpenAlex is under load and refuses keyless searches with this status. */
  readonly refusesSearches?: 429 | 503;
  /** For so many milliseconds from the first refusal; for good unless given. */
  readonly refusesForMs?: number;
  /** OpenAlex cuts so many searches off: each answers with a sixth of its hits, and `meta.timed_out`. */
  readonly timedOutSearches?: number;
  /** OpenAlex's daily budget without a key; 1,000 unless given. */
  readonly keylessCredits?: number;
  /** DBLP answers with a bot challenge and this status. */
  readonly dblpChallenge?: 200 | 500;
}

/** What services are made of. */
export interface ServiceSetting extends Conditions {
  readonly corpus: Corpus;
  /** The key which the service accepts. */
  readonly key: string;
  readonly holes: Holes;
  /** Share of keyless requests to Semantic Scholar that are refused because others ask too. */
  readonly crowding: number;
}
