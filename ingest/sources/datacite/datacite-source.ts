import { chunks } from '../../../graph/model/arrays.ts';
import type { LookUpKey } from '../look-up-key.ts';
import type { SourceCapabilities } from '../metadata-source.ts';
import { ApiSource, idIn } from '../shared/api-source.ts';
import type { LookUpMethod } from '../shared/fetch-works.ts';
import { doiOfArxivId } from '../shared/record-parts.ts';
import { mapDois } from './mapping.ts';
import { doiRecord, doiRecords, doisInBatch } from './requests.ts';

export class DataCiteSource extends ApiSource {
  readonly capabilities: SourceCapabilities = {
    identifiers: ['doi', 'arxiv'],
    registers: ['arxiv', 'doi'],
    titleSearch: false,
    references: true,
    needsNetwork: true,
    asked: 'without-record',
  };

  protected override readonly lookUpMethod: LookUpMethod = {
    single: (key) => doiRecord(doiOf(key)),
    map: mapDois,
    batch: {
      group: (keys) =>
        keys.length > 2
          ? chunks(
              keys.filter((key) => !key.includes(',')),
              doisInBatch,
            )
          : [],
      request: (keys) => doiRecords(keys.map(doiOf)),
      split: (content) => (content as { data: unknown[] }).data,
      join: (data) => ({ data }),
    },
  };
}

function doiOf(key: LookUpKey): string {
  return key.startsWith('arxiv:') ? doiOfArxivId(idIn(key)) : idIn(key);
}
