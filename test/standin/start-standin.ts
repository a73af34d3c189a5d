/** The front door: starts all services over one corpus, each on its own port of the loopback. */
import { type Clock, systemClock } from '../../ingest/sources/http/clock.ts';
import { type SourceName, sourceNames } from '../../ingest/sources/source-names.ts';
import type { Corpus } from './corpus/corpus.ts';
import { Holes } from './corpus/holes.ts';
import type { FaultOptions } from './faults/fault-kinds.ts';
import { Faults } from './faults/faults.ts';
import { selfSignedCertificate } from './http/certificate.ts';
import { elsewhereHandler } from './http/elsewhere.ts';
import { handlerOf, type ListenerSetting, type Listening, listen } from './http/listener.ts';
import type { LogEntry } from './http/messages.ts';
import type { Conditions, Service, ServiceSetting } from './http/service.ts';
import { arxivService } from './services/arxiv.ts';
import { crossrefService } from './services/crossref.ts';
import { dataciteService } from './services/datacite.ts';
import { dblpService } from './services/dblp.ts';
import { openalexService } from './services/openalex.ts';
import { openCitationsService } from './services/opencitations.ts';
import { s2Service } from './services/s2.ts';
import { unpaywallService } from './services/unpaywall.ts';

export interface StandinOptions extends Conditions {
  readonly corpus: Corpus;
  /** The system's unless given. */
  readonly clock?: Clock;
  /** Real milliseconds before each answer; 0 unless given. */
  readonly latencyMs?: number;
  /** None unless given. */
  readonly faults?: FaultOptions;
  /** Whether papers, references and fields are missing as they are out there; true unless given. */
  readonly holes?: boolean;
  /** Share of keyless requests to Semantic Scholar that are refused because the pool is full; 0.05 unless given. */
  readonly crowding?: number;
  /** The key that services with keys accept. OpenAlex calls one that begins with `new-` not activated. */
  readonly key?: string;
  /** Whether the services listen a second time, with a certificate that nobody trusts. */
  readonly selfSigned?: boolean;
}

export type ServiceUrls = Readonly<Record<SourceName, string>>;

export interface Standin {
  /** Base addresses, with what the real ones have of a path (`…/graph/v1`). */
  readonly urls: ServiceUrls;
  /** The same behind a self-signed certificate; null unless asked for. */
  readonly secureUrls: ServiceUrls | null;
  /** `STEMMA_<SOURCE>_URL` for a process that is to ask the stand-in. */
  readonly env: Readonly<Record<string, string>>;
  /** Every request so far, oldest first. */
  readonly log: readonly LogEntry[];
  /** From now on nothing goes wrong any more. */
  endFaults(): void;
  close(): Promise<void>;
}

const makers: Readonly<Record<SourceName, (setting: ServiceSetting) => Service>> = {
  openalex: openalexService,
  crossref: crossrefService,
  datacite: dataciteService,
  s2: s2Service,
  arxiv: arxivService,
  dblp: dblpService,
  opencitations: openCitationsService,
  unpaywall: unpaywallService,
};

export async function startStandin(options: StandinOptions): Promise<Standin> {
  const { clock = systemClock, crowding = 0.05, key = 'standin-key' } = options;
  const origins = new Map<string, string>();
  const log: LogEntry[] = [];
  let faults = options.faults === undefined ? null : new Faults(options.faults);
  const setting: ListenerSetting = {
    clock,
    faults: () => faults,
    log,
    latencyMs: options.latencyMs ?? 0,
    elsewhere: () => origins.get('elsewhere')!,
  };
  const holes = new Holes(options.holes ?? true);
  const services = sourceNames.map((name) => makers[name]({ ...options, key, holes, crowding }));
  const listening: Listening[] = [];
  const open = async (name: string, ...how: Parameters<typeof listen>): Promise<void> => {
    const listener = await listen(...how);
    listening.push(listener);
    origins.set(name, listener.origin);
  };
  await open('elsewhere', elsewhereHandler(services, clock, log));
  const certificate = options.selfSigned === true ? selfSignedCertificate(Date.now()) : undefined;
  for (const service of services) {
    const handler = handlerOf(service, setting);
    await open(service.name, handler);
    if (certificate !== undefined) await open(`secure ${service.name}`, handler, certificate);
  }
  const urlsOf = (prefix = ''): ServiceUrls =>
    Object.fromEntries(
      services.map(({ name, basePath }) => [name, `${origins.get(`${prefix}${name}`)}${basePath}`]),
    ) as Record<SourceName, string>;
  const urls = urlsOf();
  return {
    urls,
    secureUrls: certificate === undefined ? null : urlsOf('secure '),
    env: Object.fromEntries(sourceNames.map((name) => [`STEMMA_${name.toUpperCase()}_URL`, urls[name]])),
    log,
    endFaults: () => {
      faults = null;
    },
    close: async () => {
      await Promise.all(listening.map((listener) => listener.close()));
    },
  };
}
