/** arXiv: preprints that nobody else knows. One request in three seconds, fifty ids in each; it knows no references. */

import { chunks } from '../../../graph/model/arrays.ts';
import { parseArxivId } from '../../../graph/model/identifiers.ts';
import type { LookUpKey } from '../look-up-key.ts';
import type { SourceCapabilities } from '../metadata-source.ts';
import { ApiSource, idIn } from '../shared/api-source.ts';
import type { LookUpMethod } from '../shared/fetch-works.ts';
import { isErrorFeed, mapFeed } from './mapping.ts';
import { entriesByIds, idsInBatch } from './requests.ts';

export class ArxivSource extends ApiSource {
  readonly capabilities: SourceCapabilities = {
    identifiers: ['arxiv'],
    titleSearch: false,
    references: false,
    needsNetwork: true,
    asked: 'without-record',
  };

  protected override readonly lookUpMethod: LookUpMethod = {
    single: (key) => entriesByIds([idIn(key)]),
    map: (xml, context) => mapFeed(String(xml), context),
    statusOf: ({ status, body }) => (isErrorFeed(body) ? 400 : status),
    batch: {
      group: (keys) => chunks(keys, idsInBatch),
      request: (keys) => entriesByIds(keys.map(idIn)),
      split: (xml) => String(xml).match(/<entry[\s>].*?<\/entry>/gs) ?? [],
      join: (entries) => `<feed>${entries.join('')}</feed>`,
    },
  };

  protected override understands(key: LookUpKey): boolean {
    return super.understands(key) && parseArxivId(idIn(key)) === idIn(key);
  }
}
