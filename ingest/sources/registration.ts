/** What a source behind an API says of itself, so that one line in `registry.ts` makes it known. */
import type { ApiClient } from './http/api-client.ts';
import type { ApiRequest } from './http/api-request.ts';
import type { HostPolicy } from './http/host-policy.ts';
import type { MetadataSource } from './metadata-source.ts';
import type { MappingContext } from './shared/record-parts.ts';
import type { SourceName } from './source-names.ts';

/** Who asks, as the environment says. */
export interface Caller {
  readonly key: string | null;
  readonly mailto: string | null;
}

export interface SourceRegistration {
  readonly name: SourceName;
  /** For people. */
  readonly title: string;
  readonly baseUrl: string;
  /** A cheap request that the API never answers with 404: it tells a wrong `STEMMA_<NAME>_URL` from an unknown work. */
  readonly probe: ApiRequest;
  /** It is asked only when `--sources` names it. */
  readonly isOptIn?: true;
  /** It answers only callers who give an e-mail address. */
  readonly needsMailto?: true;
  /** How the host wants to be asked by this caller. */
  host(caller: Caller): Omit<HostPolicy, 'name' | 'baseUrl'>;
  create(client: ApiClient, context: MappingContext): MetadataSource;
  /** Credits a day, where the host counts them. */
  dailyCredits?(caller: Caller): number;
  /** What a key changes, and where there are keys; null when a key changes nothing. */
  readonly keyHelp: string | null;
  /** What it does for those who say who they are, in words behind its title. */
  readonly mailtoHelp?: string;
  /** To be said where its data are shown. */
  readonly attribution?: string;
}
