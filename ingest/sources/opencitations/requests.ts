/** Requests to OpenCitations: the Index (who cites whom) and Meta (what they are), two services on one host. */
import type { ApiRequest } from '../http/api-request.ts';
import { doiInPath } from '../shared/api-source.ts';

/** Upstream takes long for each. */
export const idsInBatch = 10;

export function referencesOf(doi: string): ApiRequest {
  return index(`/references/doi:${doiInPath(doi)}`);
}

export function citationsOf(doi: string): ApiRequest {
  return index(`/citations/doi:${doiInPath(doi)}`);
}

/** @param dois at most `idsInBatch` */
export function metadataOf(dois: readonly string[]): ApiRequest {
  const ids = dois.map((doi) => `doi:${doiInPath(doi)}`).join('__');
  return { kind: 'request', path: `/meta/v1/metadata/${ids}`, isAnswer: Array.isArray };
}

function index(rest: string): ApiRequest {
  return { kind: 'request', path: `/index/v2${rest}`, isAnswer: Array.isArray };
}
