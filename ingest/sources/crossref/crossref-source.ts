/** Crossref: reference lists with their printed text, and the best search by citation. */

import { chunks } from '../../../graph/model/arrays.ts';
import type { SourceRecord } from '../../evidence.ts';
import type { ApiRequest } from '../http/api-request.ts';
import type { LookUpKey } from '../look-up-key.ts';
import type { SourceCapabilities, TitleQuery } from '../metadata-source.ts';
import { ApiSource, idIn } from '../shared/api-source.ts';
import type { LookUpMethod } from '../shared/fetch-works.ts';
import { type TopicQuery, topicPageSize } from '../topic-query.ts';
import { mapWorks } from './mapping.ts';
import { doisInBatch, fitsFilter, workByDoi, worksByCitation, worksByDois } from './requests.ts';

/** Prefixes whose DOIs DataCite registered: Crossref answers 404 for them. */
const elsewhere = /^10\.(48550|5281|6084|5061|17632|25384)\//;
/** So few are asked for one by one, at the faster pace of singles. */
const fewKeys = 4;

export class CrossrefSource extends ApiSource {
  readonly capabilities: SourceCapabilities = {
    identifiers: ['doi'],
    registers: ['doi'],
    titleSearch: true,
    references: true,
    needsNetwork: true,
    searchOrder: 1,
    topicOrder: 3,
  };

  protected override readonly lookUpMethod: LookUpMethod = {
    single: (key) => workByDoi(idIn(key)),
    map: mapWorks,
    batch: {
      group: (keys) =>
        keys.length > fewKeys
          ? chunks(
              keys.filter((key) => fitsFilter(idIn(key))),
              doisInBatch,
            )
          : [],
      request: (keys) => worksByDois(keys.map(idIn)),
      split: (content) => (content as { message: { items: unknown[] } }).message.items,
      join: (items) => ({ message: { items } }),
      // An aliased DOI is absent from queries; requested alone, it redirects to its work.
      hides: () => true,
    },
  };

  protected override readonly mapSearch = mapWorks;

  /** Its search is made for whole citations. */
  searchCitation(citation: string, limit: number, signal?: AbortSignal): Promise<readonly SourceRecord[]> {
    return this.searchTitle({ title: citation, authors: [], year: null }, limit, signal);
  }

  searchTopic(query: TopicQuery, signal?: AbortSignal): Promise<readonly SourceRecord[] | null> {
    return this.topicPages(query, signal);
  }

  protected override topicRequests(query: TopicQuery): ApiRequest[] {
    return query.onlyReviews || query.mostCited
      ? []
      : [worksByCitation({ title: query.words, authors: [], year: null }, topicPageSize)];
  }

  protected override understands(key: LookUpKey): boolean {
    return super.understands(key) && !elsewhere.test(idIn(key));
  }

  protected override searchRequest(query: TitleQuery, limit: number): ApiRequest {
    return worksByCitation(query, Math.min(limit, 10));
  }
}
