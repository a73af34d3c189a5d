/** What `expand` and `update` share: one run that adds to stored papers without reading a list. */
import type { StoredPaper } from '../../../graph/model/paper.ts';
import type { Stores } from '../../library/stores.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { type IngestOptions, type IngestReport, storeFound } from '../ingest.ts';
import { nothingOnline } from '../look-up.ts';
import type { OnlineFindings } from '../online/find-online.ts';
import { FoundWorks } from '../online/found-works.ts';
import type { Asking } from '../online/identify.ts';
import { Stages } from '../online/stages.ts';

export interface GrowthRequest {
  /** Networked sources, in the order in which they are asked. */
  readonly sources: readonly MetadataSource[];
  readonly home: string;
  readonly now: Date;
}

export type PaperName = Pick<StoredPaper, 'id' | 'title' | 'authors' | 'year'>;

export function nameOf({ id, title, authors, year }: StoredPaper): PaperName {
  return { id, title, authors: authors.map(({ name }) => ({ name })), year };
}

export function startAsking({ signal }: IngestOptions): Asking {
  return { found: new FoundWorks(), stages: new Stages(), signal };
}

export function storeGrowth(
  stores: Stores,
  { sources, home }: GrowthRequest,
  findings: Partial<OnlineFindings>,
  options: IngestOptions,
): Promise<IngestReport> {
  const found = { records: [], references: [], online: { ...nothingOnline, ...findings } };
  return storeFound(stores, { lists: [], collections: [], sources, home }, found, options);
}
