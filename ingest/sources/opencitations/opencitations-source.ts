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
    knowsNames: false,
    titleSearch: false,
    references: true,
    citations: true,
    needsNetwork: true,
    asked: 'without-references',
    concurrency: 2,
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
    const answer = await this.ask('citations', [recordKey], citationsOf(idIn(recordKey)), signal);
    if (answer?.status !== 200) return [];
    const { items, drops } = mapCitingDois(answer.content);
    this.note(drops);
    const found: SourceRecord[] = [];
    for (const dois of chunks(items, idsInBatch)) {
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
    records: readonly SourceRecord[],
    signal: AbortSignal | undefined,
  ): Promise<void> {
    await Promise.all(
      records.map(async ({ key, identifiers }) => {
        if (identifiers.doi === undefined) return;
        const answer = await this.ask('references', [key], referencesOf(identifiers.doi), signal);
        if (answer?.status !== 200) return;
        const { items, drops } = mapReferences(answer.content, key);
        this.note(drops);
        this.rememberReferences(key, items);
      }),
    );
  }
}
