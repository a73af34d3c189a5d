import { usualRetry } from '../http/host-policy.ts';
import type { SourceRegistration } from '../registration.ts';
import { summariesByIds } from './requests.ts';
import { attribution, SemanticScholarSource } from './semantic-scholar-source.ts';

export const semanticScholar: SourceRegistration = {
  name: 's2',
  title: 'Semantic Scholar',
  baseUrl: 'https://api.semanticscholar.org/graph/v1',
  probe: summariesByIds(['ARXIV:1706.03762']),
  host: ({ key }) => ({
    concurrency: 1,
    kinds: { request: { perSecond: key === null ? 1 / 3 : 1 / 1.1, slowerPerSecond: 1 / 3 } },
    timeoutMs: 30_000,
    // Without a key one pool serves the whole world; backing off is a condition of use.
    retry: { ...usualRetry, baseMs: 2000, retriesForbidden: true },
    breaker: { failures: 1, openMs: 600_000 },
    ...(key === null ? {} : { identity: { headers: { 'x-api-key': key }, credentialHeaders: ['x-api-key'] } }),
  }),
  create: (client, context) => new SemanticScholarSource(client, context),
  keyHelp:
    'a request a second of your own instead of a share of a crowded pool: https://www.semanticscholar.org/product/api',
  attribution,
};
