import type { SourceRegistration } from '../registration.ts';
import { ArxivSource } from './arxiv-source.ts';
import { entriesByIds } from './requests.ts';

export const arxiv: SourceRegistration = {
  name: 'arxiv',
  title: 'arXiv',
  baseUrl: 'https://export.arxiv.org',
  probe: entriesByIds(['1706.03762']),
  host: () => ({
    concurrency: 1,
    kinds: { request: { perSecond: 1 / 3.1 } },
    timeoutMs: 20_000,
    // 429 says that arXiv is full, whoever asks: it is not asked again in this run.
    retry: { tries: 2, triesWhenThrottled: 1, baseMs: 6000, capMs: 6000, longestWaitMs: 10_000 },
    breaker: { failures: 1, openMs: 1_800_000 },
  }),
  create: (client, context) => new ArxivSource(client, context),
  keyHelp: null,
};
