/** Reads the environment variables once, at the start, into one frozen value. Reports all invalid values together. */
import { existsSync, readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { isAbsolute, join, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import envPaths from 'env-paths';
import { StemmaError } from '../graph/index.ts';
import { decodeBytes } from '../ingest/read/entry/encoding.ts';
import { type SourceName, sourceNames } from '../ingest/sources/source-names.ts';
import { expandHome } from './home-path.ts';
import type { SettingName } from './settings.ts';

export interface Config {
  /** null: none was named. `inWorkspace` gives the configuration of one. */
  readonly workspace: string | null;
  /** Of the default workspace, whose folder also has the cache and the budgets that all share. */
  readonly root: Pick<Config, 'home' | 'library' | 'store' | 'neo4j'>;
  /** The folder of the workspace. */
  readonly home: string;
  /** The file `stemma.db` there, or the file that `STEMMA_STORE` names. */
  readonly library: string;
  /** The `bolt://` or `neo4j://` address of the graph; null: it lies in the library's file. */
  readonly store: string | null;
  readonly neo4j: { readonly user: string; readonly password: string | null; readonly database: string | null };
  readonly host: string;
  /** null: the default port, or the next free one. */
  readonly port: number | null;
  readonly token: string | null;
  /** Only the host's loopback reaches the port, whatever `host` says (containers). */
  readonly behindLoopback: boolean;
  /** Names under which the server may be addressed, besides loopback and IP addresses. */
  readonly hostnames: readonly string[];
  /** Who reads needs no token either, though others can reach the server. */
  readonly openReading: boolean;
  /** Path under which a proxy shows the server, such as `/stemma`; empty: the root. */
  readonly basePath: string;
  /** Addresses and networks of the proxies in front, whose word on the client's address is taken. */
  readonly trustedProxies: readonly string[];
  /** Requests a minute that one client may make. */
  readonly rateLimit: number;
  /** A graph with more citations is not held in memory; null: as many as the engine holds by default. */
  readonly maxCitations: number | null;
  readonly offline: boolean;
  /** Defaults of `--citations` and `--sources`; null and empty: Stemma's own. */
  readonly citations: number | null;
  readonly askedSources: readonly string[];
  readonly mailto: string | null;
  readonly sources: Readonly<Record<SourceName, { readonly url: string | null; readonly key: string | null }>>;
  readonly zoteroUrl: string;
  /** The server uses Zotero even if other machines can reach it. */
  readonly serveZotero: boolean;
  /** Unknown variables that start with `STEMMA_`: most likely misspelt. */
  readonly unknown: readonly string[];
}

export type Environment = Readonly<Record<string, string | undefined>>;

/** Loads `.env` of the folder, when there is one; what is set already wins. */
export function loadEnvironmentFile(folder: string): void {
  const file = join(folder, '.env');
  if (!existsSync(file)) return;
  try {
    const text = decodeBytes(readFileSync(file)).replace(/\r\n?/g, '\n');
    for (const [name, value] of Object.entries(parseEnv(text))) process.env[name] ??= value;
  } catch (cause) {
    throw new StemmaError('wrong-use', `${file} cannot be read: ${String(cause)}`, { cause });
  }
}

/**
 * The configuration that the variables `STEMMA_…` give. Empty ones count as absent.
 * @throws StemmaError `wrong-use` listing every invalid value
 */
export function readConfig(env: Environment): Config {
  const reader = new EnvironmentReader(env);
  const home = absolute(reader.text('HOME') ?? envPaths('stemma', { suffix: '' }).data);
  const host = reader.host('HOST') ?? '127.0.0.1';
  const store = reader.store('STORE');
  const isFile = store !== null && !isServerAddress(store);
  const root = {
    home,
    library: isFile ? absolute(store) : join(home, 'stemma.db'),
    store: isFile ? null : store,
    neo4j: {
      user: reader.text('NEO4J_USER') ?? 'neo4j',
      password: reader.text('NEO4J_PASSWORD'),
      database: reader.text('NEO4J_DATABASE'),
    },
  };
  const config: Config = {
    ...root,
    root,
    workspace: reader.text('WORKSPACE'),
    host,
    port: reader.wholeNumber('PORT', 0, 65_535),
    token: reader.token('TOKEN'),
    behindLoopback: reader.flag('BEHIND_LOOPBACK'),
    hostnames: reader.names('HOSTNAMES'),
    openReading: reader.flag('OPEN_READING'),
    basePath: reader.basePath('BASE_PATH'),
    trustedProxies: reader.networks('TRUSTED_PROXIES'),
    rateLimit: reader.wholeNumber('RATE_LIMIT', 1, 1_000_000) ?? (isLoopback(host) ? 6000 : 600),
    maxCitations: reader.wholeNumber('MAX_CITATIONS', 0, 999_999_999),
    citations: reader.wholeNumber('CITATIONS', 0, 1000),
    askedSources: reader.names('SOURCES'),
    offline: reader.flag('OFFLINE'),
    mailto: reader.address('MAILTO'),
    sources: Object.fromEntries(
      sourceNames.map((name) => {
        const variable = name.toUpperCase() as Uppercase<SourceName>;
        return [name, { url: reader.url(`${variable}_URL`), key: reader.text(`${variable}_KEY`) }];
      }),
    ) as Config['sources'],
    zoteroUrl: reader.url('ZOTERO_URL') ?? 'http://127.0.0.1:23119',
    serveZotero: reader.flag('SERVE_ZOTERO'),
    unknown: reader.unknown(['CORPUS']),
  };
  reader.throwProblems();
  return deepFrozen(config);
}

export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127(?:\.\d{1,3}){3}$/.test(host);
}

export function isServerAddress(store: string): boolean {
  return /^(?:neo4j|bolt)(?:\+s|\+ssc)?:\/\//i.test(store);
}

class EnvironmentReader {
  readonly #env: Environment;
  readonly #known = new Set<string>();
  readonly #problems: string[] = [];

  constructor(env: Environment) {
    this.#env = env;
  }

  text(name: SettingName): string | null {
    this.#known.add(`STEMMA_${name}`);
    const value = this.#env[`STEMMA_${name}`]?.trim();
    return value === undefined || value === '' ? null : value;
  }

  flag(name: SettingName): boolean {
    const value = this.text(name)?.toLowerCase() ?? null;
    if (value === null || ['0', 'false', 'no', 'off'].includes(value)) return false;
    if (['1', 'true', 'yes', 'on'].includes(value)) return true;
    this.#report(name, value, 'must be 1 or 0');
    return false;
  }

  wholeNumber(name: SettingName, least: number, most: number): number | null {
    const value = this.text(name);
    if (value === null) return null;
    const number = /^\d{1,9}$/.test(value) ? Number(value) : Number.NaN;
    if (number >= least && number <= most) return number;
    this.#report(name, value, `is not a whole number from ${least} to ${most}`);
    return null;
  }

  url(name: SettingName): string | null {
    const value = this.text(name);
    if (value === null) return null;
    if (URL.canParse(value) && /^https?:$/.test(new URL(value).protocol)) return value;
    this.#report(name, value, 'is not an http or https address');
    return null;
  }

  address(name: SettingName): string | null {
    const value = this.text(name);
    if (value !== null && !/^[^\s@]+@[^\s@]+$/.test(value)) this.#report(name, value, 'is not an e-mail address');
    return value;
  }

  host(name: SettingName): string | null {
    const value = this.text(name)?.replace(/^\[(.*)\]$/, '$1') ?? null;
    if (value !== null && isIP(value) === 0 && !/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/i.test(value)) {
      this.#report(name, value, 'is neither an IP address nor a host name');
    }
    return value;
  }

  store(name: SettingName): string | null {
    const value = this.text(name);
    if (value === null) return null;
    if (isServerAddress(value)) {
      // Values with passwords are never repeated in messages.
      if (!URL.canParse(value)) this.#report(name, null, 'is not an address like neo4j://localhost:7687');
      return value;
    }
    if (!/^[a-z][a-z0-9+]+:\/\//i.test(value)) return value;
    this.#report(name, null, 'is not a bolt:// or neo4j:// address, or the path of a file');
    return null;
  }

  token(name: SettingName): string | null {
    const value = this.text(name);
    if (value === null || /^[\x21-\x7e]{16,}$/.test(value)) return value;
    this.#report(name, null, 'must have at least 16 characters, without spaces or accents');
    return null;
  }

  names(name: SettingName): string[] {
    return (this.text(name) ?? '')
      .toLowerCase()
      .split(/[\s,]+/)
      .filter((part) => part !== '');
  }

  basePath(name: SettingName): string {
    const value = this.text(name)?.replace(/\/+$/, '') ?? '';
    if (value === '' || /^(?:\/[\w.~-]+)+$/.test(value)) return value;
    this.#report(name, value, 'is not a path such as /stemma');
    return '';
  }

  networks(name: SettingName): string[] {
    const networks = this.names(name);
    for (const network of networks) {
      const [address = '', bits, ...rest] = network.split('/');
      const most = isIP(address) === 6 ? 128 : 32;
      const hasBits = bits === undefined || (/^\d{1,3}$/.test(bits) && Number(bits) <= most);
      if (isIP(address) === 0 || !hasBits || rest.length > 0) {
        this.#report(name, network, 'is neither an IP address nor a network such as 10.0.0.0/8');
      }
    }
    return networks;
  }

  unknown(others: readonly string[]): string[] {
    for (const name of others) this.#known.add(`STEMMA_${name}`);
    return Object.keys(this.#env)
      .filter((name) => name.startsWith('STEMMA_') && !this.#known.has(name))
      .sort();
  }

  throwProblems(): void {
    if (this.#problems.length === 0) return;
    throw new StemmaError('wrong-use', `Invalid environment variables:\n${this.#problems.join('\n')}`, {
      hint: 'Correct or unset them; they may also be set in .env.',
    });
  }

  #report(name: SettingName, value: string | null, what: string): void {
    this.#problems.push(value === null ? `  STEMMA_${name} ${what}` : `  STEMMA_${name}="${value}" ${what}`);
  }
}

function absolute(path: string): string {
  const expanded = expandHome(path);
  return isAbsolute(expanded) ? expanded : resolve(expanded);
}

function deepFrozen<T extends object>(value: T): T {
  for (const part of Object.values(value)) if (typeof part === 'object' && part !== null) deepFrozen(part);
  return Object.freeze(value);
}
