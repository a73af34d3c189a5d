/** Which sources there are, in the order in which they are asked; and opening them for a run. */
import { join } from 'node:path';
import { StemmaError } from '../../graph/model/errors.ts';
import { arxiv } from './arxiv/registration.ts';
import { Budgets, type KeyedBudget } from './budget.ts';
import { crossref } from './crossref/registration.ts';
import { dataCite } from './datacite/registration.ts';
import { dblp } from './dblp/registration.ts';
import { diskCache } from './http/answer-cache.ts';
import { ApiClient, type ClientOptions } from './http/api-client.ts';
import { type Clock, systemClock } from './http/clock.ts';
import { networkTransport } from './http/transport.ts';
import type { MetadataSource } from './metadata-source.ts';
import { openAlex } from './openalex/registration.ts';
import { openCitations } from './opencitations/registration.ts';
import type { SourceRegistration } from './registration.ts';
import { semanticScholar } from './semantic-scholar/registration.ts';
import { type SourceName, sourceNames } from './source-names.ts';
import { unpaywall } from './unpaywall/registration.ts';

const bySource: Readonly<Record<SourceName, SourceRegistration>> = {
  openalex: openAlex,
  crossref,
  datacite: dataCite,
  s2: semanticScholar,
  arxiv,
  dblp,
  opencitations: openCitations,
  unpaywall,
};

export const registrations: readonly SourceRegistration[] = sourceNames.map((name) => bySource[name]);

/** `STEMMA_<NAME>_URL` and `_KEY`. */
export interface SourceSetting {
  readonly url: string | null;
  readonly key: string | null;
}

/** The environment's part in it, as `app/config.ts` reads it. */
export interface SourceSettings {
  /** Where cache and budgets lie. */
  readonly home: string;
  readonly mailto: string | null;
  readonly sources: Readonly<Partial<Record<SourceName, SourceSetting>>>;
  readonly version: string;
}

export interface OpenOptions
  extends Partial<
    Pick<ClientOptions, 'offline' | 'refresh' | 'onWarning' | 'onParked' | 'clock' | 'transport' | 'random'>
  > {
  /** Names of sources; all but the opt-in ones unless given. */
  readonly names?: readonly string[];
}

export interface OpenSources {
  readonly sources: readonly MetadataSource[];
  readonly budgets: Budgets;
  readonly registrations: readonly SourceRegistration[];
  readonly clock: Clock;
  /** Names of those that are asked without a key. */
  readonly withoutKey: ReadonlySet<string>;
  close(): Promise<void>;
}

/** @throws StemmaError `wrong-use` for a name that no source has */
export function openSources(settings: SourceSettings, options: OpenOptions = {}): OpenSources {
  const { clock = systemClock } = options;
  const chosen = choose(settings, options);
  const transport = options.transport ?? networkTransport();
  const budgets = openBudgets(settings, chosen);
  const cache = diskCache(join(settings.home, 'cache'));
  const context = { thisYear: new Date(clock.now()).getUTCFullYear() };
  const sources = chosen.map((registration) => {
    const caller = callerOf(settings, registration);
    const baseUrl = (settingOf(settings, registration).url ?? registration.baseUrl).replace(/\/+$/, '');
    const policy = { name: registration.name, baseUrl, ...registration.host(caller) };
    const client = new ApiClient(policy, {
      ...options,
      clock,
      transport,
      cache,
      spending: budgets,
      userAgent: `Stemma/${settings.version}`,
      ...(baseUrl === registration.baseUrl ? {} : { probe: registration.probe }),
    });
    return registration.create(client, context);
  });
  const close = async () => {
    if (options.offline !== true) budgets.save();
    await transport.close();
  };
  const withoutKey = new Set(chosen.filter((one) => callerOf(settings, one).key === null).map(({ name }) => name));
  return { sources, budgets, registrations: chosen, clock, withoutKey, close };
}

function openBudgets(settings: SourceSettings, chosen: readonly SourceRegistration[]): Budgets {
  const keyless: Record<string, number> = {};
  const keyed: Record<string, KeyedBudget> = {};
  for (const registration of chosen) {
    const { name, dailyCredits } = registration;
    if (dailyCredits === undefined) continue;
    const { key, mailto } = callerOf(settings, registration);
    keyless[name] = dailyCredits({ key: null, mailto });
    if (key !== null) keyed[name] = { key, limit: dailyCredits({ key, mailto }) };
  }
  return new Budgets(keyless, join(settings.home, 'budgets.json'), keyed);
}

function choose({ mailto }: SourceSettings, { names, onWarning }: OpenOptions): readonly SourceRegistration[] {
  const unknown = names?.find((name) => !(sourceNames as readonly string[]).includes(name));
  if (unknown !== undefined) {
    const hint = `Sources: ${sourceNames.join(', ')}.`;
    throw new StemmaError('wrong-use', `There is no source "${unknown}".`, { hint });
  }
  const wanted = registrations.filter(({ name, isOptIn }) => names?.includes(name) ?? isOptIn !== true);
  const unusable = wanted.filter(({ needsMailto }) => needsMailto === true && mailto === null);
  for (const { title } of unusable)
    onWarning?.(`${title} is not asked: it needs your e-mail address in STEMMA_MAILTO.`);
  return wanted.filter((one) => !unusable.includes(one));
}

function callerOf(settings: SourceSettings, registration: SourceRegistration) {
  return { key: settingOf(settings, registration).key, mailto: settings.mailto };
}

function settingOf({ sources }: SourceSettings, { name }: SourceRegistration): SourceSetting {
  return sources[name] ?? { url: null, key: null };
}
