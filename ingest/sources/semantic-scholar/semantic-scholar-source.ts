/**
 * Semantic Scholar: reference lists of what has no DOI, and how papers use their references. Its data may be shown with attribution, not passed on in bulk;
 * `attribution` is said wherever they were used.
 */

import { chunks, firstOfEach } from '../../../graph/model/arrays.ts';
import type { Quote } from '../../../graph/model/citation.ts';
import { schemeOf } from '../../../graph/model/identifiers.ts';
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
    titleSearch: true,
    references: true,
    citations: true,
    needsNetwork: true,
    searchOrder: 3,
    topicOrder: 2,
    asked: 'without-references',
  };

  protected override readonly lookUpMethod = lookUpBy(papersByIds);
  readonly #quotes = new Map<string, Quote>();

  protected override readonly mapSearch = mapSearch;

  searchTopic(query: TopicQuery, signal?: AbortSignal): Promise<readonly SourceRecord[] | null> {
    return this.topicPages(query, signal);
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
      const page = await this.ask(forQuotes ? 'influence' : 'citations', recordKey, request, mapCitationPage, signal);
      if (page === null) break;
      const { items, next } = page;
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
      if (list === undefined || list.length === 0) continue;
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
  protected override fetchReferences(record: SourceRecord, signal: AbortSignal | undefined) {
    return this.#listOf(record, signal, 'references');
  }

  /** The whole reference list; undefined when a page of it does not come. */
  async #listOf(
    { key, reportedReferenceCount }: SourceRecord,
    signal: AbortSignal | undefined,
    operation: SourceOperation,
  ): Promise<SourceReference[] | undefined> {
    const references: SourceReference[] = [];
    for (let offset = 0; offset < lastOffset; ) {
      const request = referencesOf(idIn(key), offset, reportedReferenceCount ?? 0);
      const map = (content: unknown) => mapReferencePage(content, key, offset, this.context);
      const page = await this.ask(operation, key, request, map, signal);
      if (page === null) return undefined;
      references.push(...page.items);
      if (page.next === null || page.next <= offset) break;
      offset = page.next;
    }
    // The host sometimes sends a reference twice, within a page or on the next.
    return firstOfEach(references, ({ identifiers, raw }) => identifiers.s2 ?? raw);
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
  const scheme = schemeOf(key);
  return `${prefixes[scheme] ?? `${scheme.toUpperCase()}:`}${idIn(key).replace(/^PMC/, '')}`;
}
