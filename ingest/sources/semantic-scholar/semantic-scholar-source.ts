/**
 * Semantic Scholar: reference lists of what has no DOI, and how papers use their references. Its data may be shown with attribution, not passed on in bulk;
 * `attribution` is said wherever they were used.
 */

import { chunks } from '../../../graph/model/arrays.ts';
import type { Quote } from '../../../graph/model/citation.ts';
import { type Evidence, type SourceRecord, type SourceReference, withAliases } from '../../evidence.ts';
import type { ApiRequest } from '../http/api-request.ts';
import type { LookUpKey } from '../look-up-key.ts';
import type { CitingOptions, SourceCapabilities, SourceOperation, TitleQuery } from '../metadata-source.ts';
import { ApiSource, idIn } from '../shared/api-source.ts';
import { fetchWorks, type LookUpMethod } from '../shared/fetch-works.ts';
import { repeated } from '../source-planner.ts';
import type { TopicQuery } from '../topic-query.ts';
import { mapBatch, mapCitationPage, mapReferencePage, mapSearch } from './mapping.ts';
import {
  citationsOf,
  idsInBatch,
  lastOffset,
  pageSize,
  paperByTitle,
  papersByIds,
  papersByTopic,
  referencesOf,
  summariesByIds,
} from './requests.ts';

export const attribution = 'Data from Semantic Scholar (https://www.semanticscholar.org).';

/** Nobody waits longer for how references are used. */
const longestMs = 30_000;

export class SemanticScholarSource extends ApiSource {
  readonly capabilities: SourceCapabilities = {
    identifiers: ['doi', 'arxiv', 's2', 'pmid', 'pmcid', 'acl', 'corpusid'],
    knowsNames: false,
    titleSearch: true,
    references: true,
    citations: true,
    needsNetwork: true,
    searchOrder: 3,
    topicOrder: 2,
    asked: 'without-references',
    concurrency: 1,
  };

  protected override readonly lookUpMethod = lookUpBy(papersByIds);
  readonly #quotes = new Map<string, Quote>();

  override async searchTitle(
    query: TitleQuery,
    _limit: number,
    signal?: AbortSignal,
  ): Promise<readonly SourceRecord[]> {
    const answer = await this.ask('search', [query.title], this.searchRequest(query), signal);
    if (answer?.status !== 200) return [];
    const { items, drops } = mapSearch(answer.content, this.context);
    this.note(drops);
    return items.map((item) => this.remember(item));
  }

  searchTopic(query: TopicQuery, signal?: AbortSignal): Promise<readonly SourceRecord[] | null> {
    return this.topicPages(query, mapSearch, signal);
  }

  protected override topicRequests(query: TopicQuery): ApiRequest[] {
    return query.onlyReviews || query.mostCited ? [] : [papersByTopic(query.words)];
  }

  async citations(
    recordKey: string,
    limit: number,
    signal?: AbortSignal,
    { skip, forQuotes }: CitingOptions = {},
  ): Promise<readonly SourceRecord[]> {
    const found: SourceRecord[] = [];
    for (let offset: number | null = 0; offset !== null && offset < lastOffset && found.length < limit; ) {
      const request = citationsOf(idIn(recordKey), offset, skip === undefined ? Math.min(pageSize, limit) : pageSize);
      const answer = await this.ask(forQuotes ? 'influence' : 'citations', [recordKey], request, signal);
      if (answer?.status !== 200) break;
      const { items, drops, next } = mapCitationPage(answer.content, this.context);
      this.note(drops);
      for (const { record, quote } of items.filter((item) => skip?.(item.record) !== true)) {
        found.push(record);
        if (quote !== undefined) this.#quotes.set(`${record.key} ${recordKey}`, quote);
      }
      offset = next !== null && next > offset ? next : null;
    }
    return found.slice(0, limit);
  }

  quote(citingKey: string, citedKey: string): Quote | undefined {
    return this.#quotes.get(`${citingKey} ${citedKey}`);
  }

  async influence(works: readonly (readonly LookUpKey[])[], signal?: AbortSignal): Promise<Evidence> {
    const keys = [...new Set(works.flatMap((own) => own.find((key) => this.understands(key)) ?? []))];
    const summaries = new Map<LookUpKey, SourceRecord>();
    await fetchWorks(keys, {
      ...this.fetching(lookUpBy(summariesByIds), signal, 'influence'),
      onWork: ({ record }, key) => summaries.set(key, withAliases(record, this.remembered(record.key)?.aliases)),
    });
    const records = new Map(keys.flatMap((key) => summaries.get(key) ?? []).map((record) => [record.key, record]));
    const references: SourceReference[] = [];
    for (const record of [...records.values()].slice(0, this.#listsInTime())) {
      const list = await this.#listOf(record, signal, 'influence');
      if (list === null || list.length === 0) continue;
      references.push(...list);
      records.set(record.key, { ...record, referencesStatus: 'known' });
    }
    return { records: [...records.values()], references };
  }

  protected override influenceRequests(works: number): ApiRequest[] {
    const lists = Math.min(works, this.#listsInTime());
    return [...repeated(summariesByIds([]), works / idsInBatch), ...repeated(referencesOf('', 0), lists)];
  }

  #listsInTime(): number {
    return Math.floor((longestMs / 1000) * this.client.policy.kinds.request!.perSecond);
  }

  protected override searchRequest(query: TitleQuery): ApiRequest {
    return paperByTitle(query);
  }

  protected override referenceRequests(records: readonly SourceRecord[]): ApiRequest[] {
    return records.map(({ key }) => referencesOf(idIn(key), 0));
  }

  protected override citationRequests(recordKey: string, limit: number): ApiRequest[] {
    return [citationsOf(idIn(recordKey), 0, Math.min(pageSize, limit))];
  }

  protected override async fetchRecords(keys: readonly LookUpKey[], signal: AbortSignal | undefined): Promise<void> {
    await fetchWorks(keys, {
      ...this.fetching(this.lookUpMethod, signal),
      // A list that may not be shown is not there when it is asked for alone, either.
      onWork: (work, key) => this.remember({ references: [], ...work }, key),
    });
  }

  /** Lists of records that came by search, without references. */
  protected override async fetchReferences(
    records: readonly SourceRecord[],
    signal: AbortSignal | undefined,
  ): Promise<void> {
    for (const record of records) {
      const references = await this.#listOf(record, signal, 'references');
      if (references === null) return;
      this.rememberReferences(record.key, references);
    }
  }

  /** The whole reference list; null when a page of it does not come. */
  async #listOf(
    { key, reportedReferenceCount }: SourceRecord,
    signal: AbortSignal | undefined,
    operation: SourceOperation,
  ): Promise<SourceReference[] | null> {
    // Lines come twice at times, within a page or on the next.
    const references = new Map<string, SourceReference>();
    for (let offset: number | null = 0; offset !== null && offset < lastOffset; ) {
      const request = referencesOf(idIn(key), offset, reportedReferenceCount ?? 0);
      const answer = await this.ask(operation, [key], request, signal);
      if (answer?.status !== 200) return null;
      const page = mapReferencePage(answer.content, key, offset, this.context);
      this.note(page.drops);
      for (const item of page.items) {
        const name = item.identifiers.s2 ?? item.raw;
        if (!references.has(name)) references.set(name, item);
      }
      offset = page.next !== null && page.next > offset ? page.next : null;
    }
    return [...references.values()];
  }
}

function lookUpBy(request: (ids: readonly string[]) => ApiRequest): LookUpMethod {
  return {
    single: (key) => request([paperId(key)]),
    map: mapBatch,
    statusOf: ({ status, body }) => (status === 400 && /no valid paper ids/i.test(body) ? 404 : status),
    batch: {
      group: (keys) => chunks(keys, idsInBatch),
      request: (keys) => ({
        ...request(keys.map(paperId)),
        isAnswer: (papers) => Array.isArray(papers) && papers.length === keys.length,
      }),
      split: (papers) => papers as unknown[],
      join: (papers) => papers,
      isOrdered: true,
    },
  };
}

const prefixes: Readonly<Record<string, string>> = { s2: '', corpusid: 'CorpusId:' };

/** A key as the API spells it: `DOI:…`, `PMID:…`, and `PMCID:` with the number alone. */
function paperId(key: LookUpKey): string {
  const scheme = key.slice(0, key.indexOf(':'));
  return `${prefixes[scheme] ?? `${scheme.toUpperCase()}:`}${idIn(key).replace(/^PMC/, '')}`;
}
