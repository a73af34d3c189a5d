/** OpenCitations: who cites whom, free of all rights; slow, and asked for what nobody else tells. */

import { chunks } from '../../../graph/model/arrays.ts';
import type { SourceRecord } from '../../evidence.ts';
import type { ApiRequest } from '../http/api-request.ts';
import type { CitingOptions, SourceCapabilities } from '../metadata-source.ts';
import { ApiSource, idIn } from '../shared/api-source.ts';
import type { LookUpMethod } from '../shared/fetch-works.ts';
import { mapCitingDois, mapMetadata, mapReferences } from './mapping.ts';
import { citationsOf, idsInBatch, metadataOf, referencesOf } from './requests.ts';

export class OpenCitationsSource extends ApiSource {
  readonly capabilities: SourceCapabilities = {
    identifiers: ['doi'],
    titleSearch: false,
    references: true,
    citations: true,
    needsNetwork: true,
    asked: 'without-references',
  };

  protected override readonly lookUpMethod: LookUpMethod = {
    single: (key) => metadataOf([idIn(key)]),
    map: mapMetadata,
    batch: {
      group: (keys) =>
        chunks(
          keys.filter((key) => !key.includes('__')),
          idsInBatch,
        ),
      request: (keys) => metadataOf(keys.map(idIn)),
      split: (rows) => rows as unknown[],
      join: (rows) => rows,
    },
  };

  async citations(
    recordKey: string,
    limit: number,
    signal?: AbortSignal,
    { skip }: CitingOptions = {},
  ): Promise<readonly SourceRecord[]> {
    const citing = await this.ask('citations', recordKey, citationsOf(idIn(recordKey)), mapCitingDois, signal);
    const found: SourceRecord[] = [];
    for (const dois of chunks(citing?.items ?? [], idsInBatch)) {
      if (found.length >= limit) break;
      const records = await this.lookUp(
        dois.map((doi) => `doi:${doi}`),
        signal,
      );
      found.push(...[...records.values()].flat().filter((record) => skip?.(record) !== true));
    }
    return found.slice(0, limit);
  }

  protected override referenceRequests(records: readonly SourceRecord[]): ApiRequest[] {
    return records.flatMap(({ identifiers: { doi } }) => (doi === undefined ? [] : [referencesOf(doi)]));
  }

  protected override citationRequests(recordKey: string): ApiRequest[] {
    return [citationsOf(idIn(recordKey))];
  }

  protected override async fetchReferences(
    { key, identifiers: { doi } }: SourceRecord,
    signal: AbortSignal | undefined,
  ) {
    if (doi === undefined) return undefined;
    return (await this.ask('references', key, referencesOf(doi), (rows) => mapReferences(rows, key), signal))?.items;
  }
}
