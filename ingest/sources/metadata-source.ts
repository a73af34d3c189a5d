/** What a source of metadata can be asked, whatever stands behind it: a file, the graph itself, an API. */

import type { Quote } from '../../graph/model/citation.ts';
import type { Scheme } from '../../graph/model/identifiers.ts';
import type { Evidence, SourceRecord, SourceReference } from '../evidence.ts';
import type { LookUpKey } from './look-up-key.ts';
import type { SourcePlanner } from './source-planner.ts';
import type { TopicQuery } from './topic-query.ts';

export interface SourceCapabilities {
  /** Identifier schemes that `lookUp` understands, the surest first. */
  readonly identifiers: readonly Scheme[];
  /** It knows under which links and short names papers are asked for. */
  readonly knowsNames?: boolean;
  readonly titleSearch: boolean;
  readonly references: boolean;
  /** It tells who cites a record. */
  readonly citations?: boolean;
  /** It takes all `CitingOptions`, and sends citing works with their reference lists. */
  readonly filtersCitations?: boolean;
  /** It reaches over the network; such sources are left out offline. */
  readonly needsNetwork: boolean;
  /**
   * When keys are put to it: `always`; only those of which no source before knew a `record`; only those of whose
   * `references` none before knew. `always` unless given.
   */
  readonly asked?: 'always' | 'without-record' | 'without-references';
  /** Its place among the sources that titles are put to, one after the other until one is sure; never unless given. */
  readonly searchOrder?: number;
  /** Identifiers that it is the registry of: its record of one outranks an aggregator's. */
  readonly registers?: readonly Scheme[];
  /** Some of its records have another work's title, or a repost's date and DOI: they are compared with the registries'. */
  readonly needsChecking?: boolean;
  /** Its place among the sources that a topic is put to, until one answers. */
  readonly topicOrder?: number;
  /** A title search finds only works that have all its words: a title with a wrong subtitle is asked for without. */
  readonly searchesForAllWords?: boolean;
}

export interface TitleQuery {
  readonly title: string;
  readonly authors: readonly string[];
  readonly year: number | null;
}

/** Narrows a request for citing works. Only sources with `filtersCitations` know more than `skip`. */
export interface CitingOptions {
  /** Works that are passed over and do not count toward the limit. */
  readonly skip?: (record: SourceRecord) => boolean;
  /** Further record keys, 49 at most: works that cite any of them count too. */
  readonly orCiting?: readonly string[];
  /** Only works published on this ISO date or later. */
  readonly since?: string;
  readonly newestFirst?: boolean;
  /** The citing works are requested only for their citing sentences, so the request is optional. */
  readonly forQuotes?: boolean;
}

/** `influence` fetches citing sentences and summaries, which are optional. */
export type SourceOperation = 'look-up' | 'search' | 'references' | 'citations' | 'influence';

/** A question that stayed without an answer, so that a report can name what is missing. */
export interface SourceProblem {
  readonly source: string;
  readonly operation: SourceOperation;
  /** The keys or titles that were asked for. */
  readonly subjects: readonly string[];
  /** `offline`, `parked`, `timeout` …; words of `ingest/sources/http/failure.ts`. */
  readonly reason: string;
  readonly detail: string;
}

export interface SourceRequests {
  /** Over the wire, repeated ones included. */
  readonly sent: number;
  readonly fromCache: number;
  readonly answered: number;
  /** Questions that stayed without an answer. */
  readonly failed: number;
}

export interface MetadataSource {
  readonly name: string;
  readonly capabilities: SourceCapabilities;
  /**
   * Records by key; several when a name means several works; keys that it does not know are absent.
   * @param minor keys that are not worth a request of their own when a batch misses them
   */
  lookUp(
    keys: readonly LookUpKey[],
    signal?: AbortSignal,
    minor?: ReadonlySet<LookUpKey>,
  ): Promise<ReadonlyMap<LookUpKey, readonly SourceRecord[]>>;
  /** Candidates for a title, most promising first. Only candidates: whether one is meant is decided by the caller. */
  searchTitle(query: TitleQuery, limit: number, signal?: AbortSignal): Promise<readonly SourceRecord[]>;
  /** The same for a whole printed citation, of which the title need not be known; absent when the source cannot. */
  searchCitation?(citation: string, limit: number, signal?: AbortSignal): Promise<readonly SourceRecord[]>;
  /** Works whose title or abstract speaks of a topic, the most relevant first; null when the source did not answer. */
  searchTopic?(query: TopicQuery, signal?: AbortSignal): Promise<readonly SourceRecord[] | null>;
  /** The record with this key; undefined when there is none. */
  record(key: string, signal?: AbortSignal): Promise<SourceRecord | undefined>;
  /** The record's reference list in its order; empty when the source knows none. */
  references(recordKey: string, signal?: AbortSignal): Promise<readonly SourceReference[]>;
  /** Records that cite this one, most cited first where the source can tell. */
  citations?(
    recordKey: string,
    limit: number,
    signal?: AbortSignal,
    options?: CitingOptions,
  ): Promise<readonly SourceRecord[]>;
  /** The citing sentence that came with an answer of `citations`, if it is worth quoting. */
  quote?(citingKey: string, citedKey: string): Quote | undefined;
  /**
   * How works use their references, and what each adds in a sentence: records and reference lists of its own. Lists come
   * for the first works only, as many as the host's pace allows in half a minute.
   * @param works the keys of each
   */
  influence?(works: readonly (readonly LookUpKey[])[], signal?: AbortSignal): Promise<Evidence>;
  /** Keeps title searches from spending the budget that the references and citing works of so many papers need. */
  reserveFor?(papers: number): void;
  /** Questions that stayed without an answer so far; a source that cannot answer does not throw, it says so here. */
  problems?(): readonly SourceProblem[];
  /** What came and could not be used, counted by reason. */
  drops?(): ReadonlyMap<string, number>;
  /** Requests so far, and what was answered without one. */
  requests?(): SourceRequests;
  /** What asking would take; absent when it takes nothing. */
  readonly planner?: SourcePlanner;
}
