/** DBLP: authors, venue and year of computer science papers without a DOI. Often down, hence the last to be asked. */
import type { SourceRecord } from '../../evidence.ts';
import type { ApiRequest } from '../http/api-request.ts';
import type { SourceCapabilities, TitleQuery } from '../metadata-source.ts';
import { ApiSource } from '../shared/api-source.ts';
import { mapHits } from './mapping.ts';
import { publicationsByTitle } from './requests.ts';

/** CoRR twins come first and are not what is looked for: enough hits that the published one is among them. */
const hits = 30;

export class DblpSource extends ApiSource {
  readonly capabilities: SourceCapabilities = {
    identifiers: [],
    titleSearch: true,
    references: false,
    needsNetwork: true,
    searchOrder: 4,
  };

  protected override readonly mapSearch = mapHits;

  override async searchTitle(query: TitleQuery, limit: number, signal?: AbortSignal): Promise<readonly SourceRecord[]> {
    const isPreprint = ({ type }: SourceRecord) => Number(type === 'article');
    const found = await super.searchTitle(query, limit, signal);
    return found.toSorted((a, b) => isPreprint(a) - isPreprint(b)).slice(0, limit);
  }

  protected override searchRequest(query: TitleQuery): ApiRequest | null {
    return publicationsByTitle(query, hits);
  }
}
