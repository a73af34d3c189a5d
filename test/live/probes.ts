/** One cheap request for each host, made by the source's own builders and read by its own mapping. */
import { mapFeed } from '../../ingest/sources/arxiv/mapping.ts';
import { entriesByIds } from '../../ingest/sources/arxiv/requests.ts';
import { mapWorks as mapCrossref } from '../../ingest/sources/crossref/mapping.ts';
import { workByDoi as crossrefWork } from '../../ingest/sources/crossref/requests.ts';
import { mapDois } from '../../ingest/sources/datacite/mapping.ts';
import { doiRecord } from '../../ingest/sources/datacite/requests.ts';
import { mapHits } from '../../ingest/sources/dblp/mapping.ts';
import { publicationsByTitle } from '../../ingest/sources/dblp/requests.ts';
import type { ApiRequest } from '../../ingest/sources/http/api-request.ts';
import { mapWorks as mapOpenAlex } from '../../ingest/sources/openalex/mapping.ts';
import { workByDoi as openAlexWork } from '../../ingest/sources/openalex/requests.ts';
import { mapMetadata } from '../../ingest/sources/opencitations/mapping.ts';
import { metadataOf } from '../../ingest/sources/opencitations/requests.ts';
import { mapBatch } from '../../ingest/sources/semantic-scholar/mapping.ts';
import { papersByIds } from '../../ingest/sources/semantic-scholar/requests.ts';
import type { MappedRecord } from '../../ingest/sources/shared/fetch-works.ts';
import { doiOfArxivId, type Mapped, type MappingContext } from '../../ingest/sources/shared/record-parts.ts';
import type { SourceName } from '../../ingest/sources/source-names.ts';
import { mapAnswer } from '../../ingest/sources/unpaywall/mapping.ts';
import { openCopiesOf } from '../../ingest/sources/unpaywall/requests.ts';

/** Papers that every host of their kind has. */
export interface ProbePapers {
  /** One with a DOI of Crossref, and references. */
  readonly doi: string;
  readonly title: string;
  readonly author: string;
  /** A preprint. */
  readonly arxiv: string;
}

export const wellKnown: ProbePapers = {
  doi: '10.1145/359545.359563',
  title: 'Time, clocks, and the ordering of events in a distributed system',
  author: 'Leslie Lamport',
  arxiv: '1706.03762',
};

export interface Probe {
  readonly request: ApiRequest;
  readonly map: (content: unknown, context: MappingContext) => Mapped<MappedRecord | null>;
  /** The answer has a reference list. */
  readonly hasReferences: boolean;
  /** Headers that Stemma goes by. */
  readonly headers: readonly string[];
}

export function probesOf({ doi, title, author, arxiv }: ProbePapers): Readonly<Record<SourceName, Probe>> {
  const plain = { hasReferences: false, headers: [] };
  return {
    openalex: {
      request: openAlexWork(doi),
      map: mapOpenAlex,
      hasReferences: true,
      headers: ['x-ratelimit-limit', 'x-ratelimit-remaining', 'x-ratelimit-reset'],
    },
    crossref: {
      request: crossrefWork(doi),
      map: mapCrossref,
      hasReferences: true,
      headers: ['x-rate-limit-limit', 'x-rate-limit-interval', 'x-concurrency-limit'],
    },
    datacite: { ...plain, request: doiRecord(doiOfArxivId(arxiv)), map: mapDois },
    s2: { ...plain, request: papersByIds([`DOI:${doi}`]), map: mapBatch, hasReferences: true },
    arxiv: { ...plain, request: entriesByIds([arxiv]), map: (xml, context) => mapFeed(String(xml), context) },
    dblp: { ...plain, request: publicationsByTitle({ title, authors: [author], year: null }, 5)!, map: mapHits },
    opencitations: { ...plain, request: metadataOf([doi]), map: mapMetadata },
    unpaywall: { ...plain, request: openCopiesOf(doi), map: mapAnswer },
  };
}
