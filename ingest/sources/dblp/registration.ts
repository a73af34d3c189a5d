import { usualRetry } from '../http/host-policy.ts';
import type { SourceRegistration } from '../registration.ts';
import { DblpSource } from './dblp-source.ts';
import { publicationsByTitle } from './requests.ts';

export const dblp: SourceRegistration = {
  name: 'dblp',
  title: 'DBLP',
  baseUrl: 'https://dblp.org',
  probe: publicationsByTitle({ title: 'Paxos made simple', authors: [], year: null }, 1)!,
  // It answers most programs with a bot challenge.
  isOptIn: true,
  host: () => ({
    concurrency: 1,
    kinds: { request: { perSecond: 1 / 1.5, slowerPerSecond: 1 / 6 } },
    timeoutMs: 20_000,
    retry: { ...usualRetry, tries: 3 },
    breaker: { failures: 3, openMs: 600_000 },
  }),
  create: (client, context) => new DblpSource(client, context),
  keyHelp: null,
};
