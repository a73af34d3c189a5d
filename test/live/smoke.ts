/** Asks each host once and says what Stemma needs of the answer and does not find there. */

import { Budgets } from '../../ingest/sources/budget.ts';
import { ApiClient } from '../../ingest/sources/http/api-client.ts';
import { type Clock, systemClock } from '../../ingest/sources/http/clock.ts';
import { isSourceFailure } from '../../ingest/sources/http/failure.ts';
import { networkTransport, type Transport } from '../../ingest/sources/http/transport.ts';
import type { Caller, SourceRegistration } from '../../ingest/sources/registration.ts';
import { registrations, type SourceSetting } from '../../ingest/sources/registry.ts';
import type { MappedRecord } from '../../ingest/sources/shared/fetch-works.ts';
import type { SourceName } from '../../ingest/sources/source-names.ts';
import { memoryCache } from '../support/memory-cache.ts';
import { type Probe, type ProbePapers, probesOf } from './probes.ts';

export interface SmokeResult {
  readonly source: string;
  readonly outcome: 'as expected' | 'drifted' | 'failed';
  /** For a person: what came, or why nothing did. */
  readonly detail: string;
  /** What is missing: a record, its title, authors, year or references, a header. */
  readonly drift: readonly string[];
}

export interface SmokeOptions {
  readonly papers: ProbePapers;
  readonly mailto: string | null;
  /** By source, as in the environment. */
  readonly settings: (source: SourceName) => SourceSetting;
  /** All unless given. */
  readonly sources?: readonly string[];
  readonly version: string;
  readonly clock?: Clock;
}

/** One after the other, in the order of the registry. */
export async function smoke(options: SmokeOptions, onResult: (result: SmokeResult) => void): Promise<SmokeResult[]> {
  const probes = probesOf(options.papers);
  const results: SmokeResult[] = [];
  const transport = networkTransport();
  try {
    for (const registration of registrations) {
      if (options.sources?.includes(registration.name) === false) continue;
      const result = await smokeOne(registration, probes[registration.name], options, transport);
      results.push(result);
      onResult(result);
    }
  } finally {
    await transport.close();
  }
  return results;
}

async function smokeOne(
  registration: SourceRegistration,
  probe: Probe,
  options: SmokeOptions,
  transport: Transport,
): Promise<SmokeResult> {
  const { mailto } = options;
  const { url, key } = options.settings(registration.name);
  const nothing = { source: registration.name, drift: [] };
  const heard: Record<string, string> = {};
  const client = clientOf(registration, { key, mailto }, { url, options, transport: listening(transport, heard) });
  try {
    const { status, content } = await client.ask(probe.request);
    if (status !== 200)
      return { ...nothing, outcome: 'drifted', detail: `answered ${status}`, drift: [`status ${status}`] };
    return { ...nothing, ...judge(probe, content, heard) };
  } catch (error) {
    if (!isSourceFailure(error)) throw error;
    return { ...nothing, outcome: 'failed', detail: error.message.replace(/^[^:]*: /, '') };
  }
}

function clientOf(
  registration: SourceRegistration,
  caller: Caller,
  { url, options, transport }: { url: string | null; options: SmokeOptions; transport: Transport },
): ApiClient {
  const policy = registration.host(caller);
  const baseUrl = (url ?? registration.baseUrl).replace(/\/+$/, '');
  // Somebody sits and waits: one more try, soon, is enough.
  const retry = { ...policy.retry, tries: 2, baseMs: 2000, capMs: 4000 };
  return new ApiClient(
    { name: registration.name, ...policy, baseUrl, retry },
    {
      clock: options.clock ?? systemClock,
      transport,
      cache: memoryCache(),
      spending: new Budgets({}, null),
      userAgent: `Stemma/${options.version}`,
    },
  );
}

function listening(transport: Transport, heard: Record<string, string>): Transport {
  return {
    send: async (request) => {
      const answer = await transport.send(request);
      Object.assign(heard, answer.headers);
      return answer;
    },
    close: () => transport.close(),
  };
}

function judge(
  { map, headers, hasReferences }: Probe,
  content: unknown,
  heard: Readonly<Record<string, string>>,
): Pick<SmokeResult, 'outcome' | 'detail' | 'drift'> {
  const { items } = map(content, { thisYear: new Date().getUTCFullYear() });
  const [found] = items.filter((item) => item !== null);
  const drift = [
    ...(found === undefined ? ['nothing in the answer is a record'] : missingFrom(found, hasReferences)),
    ...headers.filter((name) => heard[name] === undefined).map((name) => `the header ${name} is gone`),
  ];
  const stated = headers.flatMap((name) => (heard[name] === undefined ? [] : [`${name} ${heard[name]}`]));
  const detail = [found?.record.title ?? 'no record', ...stated].join(', ');
  return { outcome: drift.length === 0 ? 'as expected' : 'drifted', detail, drift };
}

function missingFrom({ record, references = [] }: MappedRecord, hasReferences: boolean): string[] {
  return [
    ...(record.authors.length > 0 ? [] : ['the record has no authors']),
    ...(record.year !== null ? [] : ['the record has no year']),
    ...(references.length > 0 || !hasReferences ? [] : ['the record has no references']),
  ];
}

/** A line for each host, and one for each thing missing. */
export function smokeText({ source, outcome, detail, drift }: SmokeResult): string {
  return [`${source.padEnd(14)} ${outcome.padEnd(12)} ${detail}`, ...drift.map((line) => `  ! ${line}`)].join('\n');
}
