import type { SourceCapabilities } from '../metadata-source.ts';
import { ApiSource, idIn } from '../shared/api-source.ts';
import type { LookUpMethod } from '../shared/fetch-works.ts';
import { mapAnswer } from './mapping.ts';
import { openCopiesOf } from './requests.ts';

export class UnpaywallSource extends ApiSource {
  readonly capabilities: SourceCapabilities = {
    identifiers: ['doi'],
    titleSearch: false,
    references: false,
    needsNetwork: true,
  };

  protected override readonly lookUpMethod: LookUpMethod = {
    single: (key) => openCopiesOf(idIn(key)),
    map: mapAnswer,
  };
}
