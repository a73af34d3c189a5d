/**
 * What the sources behind an API have in common: records and reference lists that came stay in memory, each key is asked
 * for once, and a question without an answer is noted instead of thrown, so that one host's failure costs only its part.
 */

import { addCount } from '../../../graph/model/group-by.ts';
import { type IdScheme, identifierKeys, idSchemes, schemeOf } from '../../../graph/model/identifiers.ts';
import { type SourceRecord, type SourceReference, withAliases } from '../../evidence.ts';
import type { ApiClient } from '../http/api-client.ts';
import type { ApiRequest } from '../http/api-request.ts';
import { isSourceFailure, type SourceFailure } from '../http/failure.ts';
import type { LookUpKey } from '../look-up-key.ts';
import type {
  MetadataSource,
  SourceCapabilities,
  SourceOperation,
  SourceProblem,
  TitleQuery,
} from '../metadata-source.ts';
import { plannedAsking, repeated, type SourcePlanner } from '../source-planner.ts';
import { type TopicQuery, topicPageSize } from '../topic-query.ts';
import { type Fetching, fetchWorks, type LookUpMethod, lookUpRequests, type MappedRecord } from './fetch-works.ts';
import type { Drop, Mapped, MappingContext } from './record-parts.ts';

type Mapping<T> = (content: unknown, context: MappingContext) => T;

export abstract class ApiSource implements MetadataSource {
  abstract readonly capabilities: SourceCapabilities;
  /** Absent when the source looks nothing up. */
  protected readonly lookUpMethod?: LookUpMethod;
  /** Reads the answer to a search. Absent when the source does not search. */
  protected readonly mapSearch?: Mapping<Mapped<MappedRecord>>;
  readonly planner: SourcePlanner;
  protected readonly client: ApiClient;
  protected readonly context: MappingContext;
  readonly #records = new Map<string, SourceRecord>();
  readonly #byKey = new Map<LookUpKey, Set<string>>();
  /** Holds the owner of each list, which may make it only when it is read. */
  readonly #references = new Map<string, Pick<MappedRecord, 'references'>>();
  readonly #asked = new Set<LookUpKey>();
  readonly #minor = new Set<LookUpKey>();
  readonly #problems: SourceProblem[] = [];
  readonly #drops = new Map<string, number>();

  constructor(client: ApiClient, context: MappingContext) {
    this.client = client;
    this.context = context;
    this.planner = this.#makePlanner();
  }

  get name(): string {
    return this.client.policy.name;
  }

  async lookUp(
    keys: readonly LookUpKey[],
    signal?: AbortSignal,
    minor: ReadonlySet<LookUpKey> = new Set(),
  ): Promise<ReadonlyMap<LookUpKey, readonly SourceRecord[]>> {
    const unknown = this.#unasked(keys);
    for (const key of unknown) this.#asked.add(key);
    for (const key of unknown) if (minor.has(key)) this.#minor.add(key);
    if (unknown.length > 0) await this.fetchRecords(unknown, signal);
    return new Map(
      keys.flatMap((key) => {
        const found = this.#byKey.get(key);
        return found === undefined ? [] : [[key, [...found].map((one) => this.#records.get(one)!)] as const];
      }),
    );
  }

  async record(key: string): Promise<SourceRecord | undefined> {
    return this.#records.get(key);
  }

  async references(recordKey: string, signal?: AbortSignal): Promise<readonly SourceReference[]> {
    const known = this.#references.get(recordKey)?.references;
    if (known !== undefined) return known;
    const record = this.#records.get(recordKey);
    if (record === undefined || !this.capabilities.references) return [];
    const references = await this.fetchReferences?.(record, signal);
    if (references !== undefined) this.#references.set(recordKey, { references });
    return this.#references.get(recordKey)?.references ?? [];
  }

  async searchTitle(query: TitleQuery, limit: number, signal?: AbortSignal): Promise<readonly SourceRecord[]> {
    const request = this.searchRequest(query, limit);
    const found = request && (await this.ask('search', query.title, request, this.mapSearch!, signal));
    return found?.items.map((item) => this.remember(item)) ?? [];
  }

  problems(): readonly SourceProblem[] {
    return this.#problems;
  }

  drops(): ReadonlyMap<string, number> {
    return this.#drops;
  }

  requests() {
    return this.client.counts;
  }

  /** The requests that look these keys up, none of which was asked for before. */
  protected requestsFor(keys: readonly LookUpKey[], method = this.lookUpMethod): ApiRequest[] {
    return method === undefined ? [] : lookUpRequests(keys, method).map(({ request }) => request);
  }

  /** As a search for a title is; null when the source does not search. */
  protected searchRequest(_query: TitleQuery, _limit: number): ApiRequest | null {
    return null;
  }

  /** The pages of a search by topic; none when the source cannot do this search. */
  protected topicRequests(_query: TopicQuery): readonly ApiRequest[] {
    return [];
  }

  /** Sends the pages of a search by topic until one is short. Returns null when the first does not come. */
  protected async topicPages(query: TopicQuery, signal: AbortSignal | undefined): Promise<SourceRecord[] | null> {
    const records: SourceRecord[] = [];
    for (const [page, request] of this.topicRequests(query).entries()) {
      const found = await this.ask('search', query.words, request, this.mapSearch!, signal);
      if (found === null) return page === 0 ? null : records;
      const { items, drops } = found;
      records.push(...items.map((item) => this.remember(item)));
      if (items.length + drops.length < topicPageSize) break;
    }
    return records;
  }

  /** Requests for lists that did not come with these records. */
  protected referenceRequests(_records: readonly SourceRecord[]): readonly ApiRequest[] {
    return [];
  }

  /** Requests for what cites a record: as many as there will be, as far as known. */
  protected citationRequests(_recordKey: string, _limit: number): readonly ApiRequest[] {
    return [];
  }

  /** Requests for how so many works use their references. */
  protected influenceRequests(_works: number): readonly ApiRequest[] {
    return [];
  }

  /** Asks for these keys, none of which was asked for before, and remembers what comes. */
  protected fetchRecords(keys: readonly LookUpKey[], signal: AbortSignal | undefined): Promise<void> {
    return fetchWorks(keys, this.fetching(this.lookUpMethod!, signal));
  }

  /** A look-up whose works are remembered and whose failures are noted. */
  protected fetching(
    method: LookUpMethod,
    signal: AbortSignal | undefined,
    operation: SourceOperation = 'look-up',
  ): Fetching {
    return {
      method,
      signal,
      client: this.client,
      context: this.context,
      isMinor: (key) => this.#minor.has(key),
      onWork: (work, key) => this.remember(work, key),
      onDrops: (drops) => this.#note(drops.filter(({ reason }) => reason !== 'placeholder')),
      onFailure: (keys, failure) => this.#noteFailure(operation, keys, failure),
    };
  }

  /** Requests a reference list that did not come with its record. Returns undefined if there is no answer. */
  protected fetchReferences?(
    record: SourceRecord,
    signal: AbortSignal | undefined,
  ): Promise<readonly SourceReference[] | undefined>;

  protected understands(key: LookUpKey): boolean {
    return (this.capabilities.identifiers as readonly string[]).includes(schemeOf(key));
  }

  protected remembered(recordKey: string): SourceRecord | undefined {
    return this.#records.get(recordKey);
  }

  protected knows(key: LookUpKey): boolean {
    return this.#byKey.has(key);
  }

  /** @param forKey the key that was asked for, which becomes an alias unless the record has it */
  protected remember(work: MappedRecord, forKey?: LookUpKey): SourceRecord {
    const asked = forKey === undefined ? [] : [forKey];
    const record = withAliases(work.record, [...(this.#records.get(work.record.key)?.aliases ?? []), ...asked]);
    this.#records.set(record.key, record);
    if (work.references !== undefined) this.#references.set(record.key, work);
    // Not under the aliases that it came with: those are other versions, with records of their own.
    for (const key of [...identifierKeys(record.identifiers), ...asked])
      this.#byKey.set(key, (this.#byKey.get(key) ?? new Set<string>()).add(record.key));
    return record;
  }

  #note(drops: readonly Drop[]): void {
    for (const { reason } of drops) addCount(this.#drops, reason);
  }

  /** Sorted, so that requests do not depend on which host answered first. */
  #unasked(keys: readonly LookUpKey[]): LookUpKey[] {
    return [...new Set(keys)]
      .filter((key) => this.understands(key) && !this.#asked.has(key) && !this.#isWholeAtHand(key))
      .sort();
  }

  /** A record under this key came by another, with its list where the source has lists. */
  #isWholeAtHand(key: LookUpKey): boolean {
    const records = [...(this.#byKey.get(key) ?? [])];
    return records.some((record) => !this.capabilities.references || this.#references.has(record));
  }

  #makePlanner(): SourcePlanner {
    const { policy } = this.client;
    const unlisted = (keys: readonly string[]) =>
      keys.flatMap((key) => (this.#references.has(key) ? [] : (this.#records.get(key) ?? [])));
    return {
      lookUp: (keys) => plannedAsking(this.requestsFor(this.#unasked(keys)), policy),
      search: (titles) => plannedAsking(repeated(this.searchRequest(anyTitle, 5), titles), policy),
      topic: (query) => plannedAsking(this.topicRequests(query), policy),
      references: (keys) => plannedAsking(this.referenceRequests(unlisted(keys)), policy),
      citations: (keys, limit) =>
        plannedAsking(
          keys.flatMap((key) => this.citationRequests(key, limit)),
          policy,
        ),
      influence: (works) => plannedAsking(this.influenceRequests(works), policy),
      works: (count) => {
        const scheme = idSchemes.findLast((one) => this.capabilities.identifiers.includes(one));
        const keys =
          scheme === undefined ? [] : Array.from({ length: Math.ceil(count) }, (_, at) => exampleKey(scheme, at));
        return plannedAsking(this.requestsFor(keys), policy);
      },
    };
  }

  /** Sends a request and maps its answer. Returns null if there is none; failures and dropped parts are noted for the report. */
  protected async ask<T extends Mapped<unknown>>(
    operation: SourceOperation,
    subject: string,
    request: ApiRequest,
    map: Mapping<T>,
    signal: AbortSignal | undefined,
  ): Promise<T | null> {
    try {
      const { status, content } = await this.client.ask({ ...request, isOptional: operation === 'influence' }, signal);
      const mapped = status === 200 ? map(content, this.context) : null;
      if (status !== 404) this.#note(mapped?.drops ?? [{ what: subject, reason: 'question-refused' }]);
      return mapped;
    } catch (error) {
      if (!isSourceFailure(error)) throw error;
      this.#noteFailure(operation, [subject], error);
      return null;
    }
  }

  #noteFailure(operation: SourceOperation, subjects: readonly string[], { reason, message }: SourceFailure): void {
    this.#problems.push({ source: this.name, operation, subjects, reason, detail: message });
  }
}

const anyTitle: TitleQuery = { title: 'any title', authors: [], year: null };

/** A key as sources have them, for works of which only the number is known. */
function exampleKey(scheme: IdScheme, number: number): LookUpKey {
  if (scheme === 'doi') return `doi:10.9999/${number}`;
  if (scheme === 'arxiv') return `arxiv:2001.${String(number).padStart(5, '0')}`;
  return scheme === 'openalex' ? `openalex:W${number}` : `${scheme}:${number}`;
}

/** The part of a key behind its scheme. */
export function idIn(key: LookUpKey): string {
  return key.slice(key.indexOf(':') + 1);
}

/** Encodes a DOI for a path, keeping its slashes. */
export function doiInPath(doi: string): string {
  return doi.replace(/[^a-z0-9\-._~/:()!$&'*+,=@]/giu, encodeURIComponent);
}
