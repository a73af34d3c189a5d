/** Requests to Unpaywall: one DOI each. The mail address that it wants is the host's identity, not part of a request. */
import type { ApiRequest } from '../http/api-request.ts';
import { doiInPath } from '../shared/api-source.ts';

export function openCopiesOf(doi: string): ApiRequest {
  return { kind: 'request', path: `/v2/${doiInPath(doi)}` };
}
