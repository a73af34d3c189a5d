/** OpenAlex: the backbone. Single works are free, lists cost a credit, searches ten. */
import type { SourceRecord } from '../../evidence.ts';
import type { ApiRequest } from '../http/api-request.ts';
import type { LookUpKey } from '../look-up-key.ts';
import type { CitingOptions, SourceCapabilities, TitleQuery } from '../metadata-source.ts';
import { ApiSource, idIn } from '../shared/api-source.ts';
import { fetchWorks } from '../shared/fetch-works.ts';
import { repeated } from '../source-planner.ts';
import type { TopicQuery } from '../topic-query.ts';
import { byCopy, byIdentifier } from './look-up.ts';
import { mapWorks } from './mapping.ts';
import { worksByTitle, worksByTopic, worksCiting } from './requests.ts';

/** What the references and the citing works of one paper cost at most, with default settings. */
const creditsPerPaper = 3;

export class OpenAlexSource extends ApiSource {
  readonly capabilities: SourceCapabilities = {
    identifiers: ['doi', 'arxiv', 'openalex', 'pmid', 'acl', 'openreview'],
    needsChecking: true,
    titleSearch: true,
    references: true,
    citations: true,
    filtersCitations: true,
    needsNetwork: true,
    searchOrder: 2,
    topicOrder: 1,
    searchesForAllWords: true,
  };

  protected override readonly lookUpMethod = byIdentifier(() => this.client.remainingBudget() !== 0);
  /** Credits that searches leave. */
  #reserve = 0;

  protected override readonly mapSearch = mapWorks;

  searchTopic(query: TopicQuery, signal?: AbortSignal): Promise<readonly SourceRecord[] | null> {
    return this.topicPages(query, signal);
  }

  protected override topicRequests(query: TopicQuery): ApiRequest[] {
    return worksByTopic(query);
  }

  async citations(
    recordKey: string,
    limit: number,
    signal?: AbortSignal,
    options: CitingOptions = {},
  ): Promise<readonly SourceRecord[]> {
    const found = new Map<string, SourceRecord>();
    const { skip } = options;
    const perPage = skip === undefined ? Math.min(100, limit) : 100;
    for (let page = 1; found.size < limit; page++) {
      const request = worksCiting(idIn(recordKey), page, perPage, options);
      const citing = await this.ask('citations', recordKey, request, mapWorks, signal);
      if (citing === null) break;
      const { items, drops } = citing;
      for (const item of items) if (skip?.(item.record) !== true) found.set(item.record.key, this.remember(item));
      // Totals are not to be trusted: a page that is not full is the last.
      if (items.length + drops.length < perPage || page * perPage >= 10_000) break;
    }
    return [...found.values()].slice(0, limit);
  }

  reserveFor(papers: number): void {
    // Half at most: a paper that is not found has no references to pay for.
    this.#reserve = Math.min(papers * creditsPerPaper, Math.ceil((this.client.remainingBudget() ?? 0) / 2));
  }

  protected override requestsFor(keys: readonly LookUpKey[]): ApiRequest[] {
    return [
      ...super.requestsFor(keys.filter((key) => !isOnlyCopy(key))),
      ...super.requestsFor(keys.filter(isOnlyCopy), byCopy),
    ];
  }

  protected override searchRequest({ title }: TitleQuery, limit: number): ApiRequest | null {
    const request = worksByTitle({ title }, limit);
    return request && { ...request, reserve: this.#reserve };
  }

  /** As many pages as the record's count says; as the limit takes when it says nothing. */
  protected override citationRequests(recordKey: string, limit: number): ApiRequest[] {
    const counted = Math.min(limit, this.remembered(recordKey)?.reportedCitationCount ?? limit);
    const perPage = Math.min(100, limit);
    return repeated(worksCiting(idIn(recordKey), 1, perPage), Math.max(1, counted / perPage));
  }

  protected override async fetchRecords(keys: readonly LookUpKey[], signal: AbortSignal | undefined): Promise<void> {
    await super.fetchRecords(
      keys.filter((key) => !isOnlyCopy(key)),
      signal,
    );
    const missed = keys.filter((key) => (isOnlyCopy(key) || key.startsWith('arxiv:')) && !this.knows(key));
    await fetchWorks(missed, this.fetching(byCopy, signal));
  }
}

function isOnlyCopy(key: LookUpKey): boolean {
  return key.startsWith('openreview:');
}
