/** Opens the networked sources that environment and options choose, and reports what they could not answer. */
import { StemmaError } from '../graph/index.ts';
import { counted } from '../graph/model/phrasing.ts';
import { type OpenSources, openSources, type PartsMissing, type Zotero, ZoteroApi } from '../ingest/index.ts';
import type { Config } from './config.ts';
import { packageVersion } from './package-version.ts';
import { warn } from './session.ts';

export interface OnlineOptions {
  readonly offline?: boolean;
  readonly refresh?: boolean;
  /** Names with commas or spaces between, several times. */
  readonly sources?: readonly string[] | undefined;
  readonly depth?: string | number | undefined;
  readonly citations?: string | number | undefined;
  readonly limit?: string;
  readonly limitPerPaper?: string;
}

/** Sources with how far they are followed. */
export interface Online {
  readonly open: OpenSources;
  readonly depth: number;
  readonly citations: number | 'auto';
  readonly limits: { readonly inAll: number; readonly perPaper: number };
  /** Nothing is asked over the network. */
  readonly offline: boolean;
  /** Zotero runs on this machine, so it is asked offline too. */
  readonly zotero: Zotero;
  /** For the journal: everything else that the result depends on. */
  readonly inputs: readonly string[];
}

const deepest = 3;
const mostCitations = 1000;
const mostWorks = 1_000_000;
/** Some 20 new works a paper of a list of a thousand. */
const usualWorks = 20_000;

/** @throws StemmaError `wrong-use` */
export function openOnline(config: Config, options: OnlineOptions): Online {
  const depth = wholeNumber('--depth', options.depth ?? '1', deepest);
  const citations =
    options.citations === undefined
      ? (config.citations ?? 'auto')
      : wholeNumber('--citations', options.citations, mostCitations);
  const limits = {
    inAll: wholeNumber('--limit', options.limit ?? usualWorks, mostWorks),
    perPaper: wholeNumber('--limit-per-paper', options.limitPerPaper ?? mostWorks, mostWorks),
  };
  const chosen = options.sources ?? (config.askedSources.length > 0 ? config.askedSources : undefined);
  const names = chosen?.flatMap((text) => text.toLowerCase().split(/[\s,]+/)).filter((name) => name !== '');
  const offline = options.offline === true || config.offline;
  const open = openSources(
    { home: config.root.home, mailto: config.mailto, sources: config.sources, version: packageVersion() },
    { offline, refresh: options.refresh === true, onWarning: warn, ...(names === undefined ? {} : { names }) },
  );
  const inputs = [
    offline ? 'offline' : 'online',
    open.sources.map(({ name }) => name).join(),
    `${depth}`,
    `${citations}`,
    `${limits.inAll} ${limits.perPaper}`,
  ];
  return { open, depth, citations, limits, offline, inputs, zotero: zoteroOf(config, options.refresh) };
}

/** Opens the sources for the duration of `use`. */
export async function withOnline<T>(
  config: Config,
  options: OnlineOptions,
  use: (online: Online) => Promise<T>,
): Promise<T> {
  const online = openOnline(config, options);
  try {
    return await use(online);
  } finally {
    await online.open.close();
  }
}

export function zoteroOf({ zoteroUrl, root }: Config, refresh = false): Zotero {
  return { api: new ZoteroApi(zoteroUrl), home: root.home, refresh };
}

/** Lines for the report: what is missing and why, whose data are shown. */
export function describeOnline(parts: PartsMissing, { open }: Online): string[] {
  const lines: string[] = [];
  if (parts.noNetwork) {
    lines.push('No source could be reached; only files and cached answers were used. Run again when you are online.');
    const [first] = open.sources.flatMap((source) => source.problems?.() ?? []);
    if (first?.detail.includes('the proxy') === true) lines.push(`  ${first.detail}`);
  }
  if (parts.notAsked > 0) lines.push(`Offline: ${counted(parts.notAsked, 'request')} not sent to any source.`);
  for (const source of new Set(parts.missing.map((problem) => problem.source))) {
    const problems = parts.missing.filter((problem) => problem.source === source);
    const subjects = problems.reduce((sum, problem) => sum + problem.subjects.length, 0);
    const reasons = [...new Set(problems.map(({ detail }) => detail.replace(`${source}: `, '')))];
    lines.push(
      `Missing from ${source}: ${counted(subjects, 'identifier or title', 'identifiers or titles')} (${reasons[0]}).`,
    );
  }
  for (const { name, title, keyHelp } of open.registrations) {
    const skipped = parts.skipped?.find(({ source }) => source === name)?.detail.replace(`${name}: `, '');
    if (skipped !== undefined)
      lines.push(
        `${title} did not send all citing sentences and summaries: ${skipped}. They are optional; the same command asks again.`,
      );
    const deleted = parts.drops[name]?.deleted ?? 0;
    if (deleted > 0)
      lines.push(`${title} no longer has ${counted(deleted, 'work')} that references or lines name by its id.`);
    const passedOver = parts.drops[name]?.['passed-over'] ?? 0;
    if (passedOver > 0)
      lines.push(`${title} did not return ${counted(passedOver, 'rarely cited work')}; most such ids were deleted.`);
    const help = keyHelp === null || !open.withoutKey.has(name) ? undefined : keylessLimit(name, parts);
    if (help !== undefined)
      lines.push(`Without a key, ${title} ${help}. With one in STEMMA_${name.toUpperCase()}_KEY: ${keyHelp}.`);
  }
  if (
    parts.missing.some(
      ({ source, operation }) => source === 's2' && (operation === 'look-up' || operation === 'references'),
    )
  ) {
    lines.push(
      'Papers whose references only Semantic Scholar has, such as recent preprints, may lack them. --pdfs reads them from the papers.',
    );
  }
  if (parts.missing.length > 0) lines.push('Run the same command later to fetch only what is missing.');
  for (const { name, attribution } of open.registrations) {
    const { answered = 0, fromCache = 0 } = parts.requests[name] ?? {};
    if (attribution !== undefined && answered + fromCache > 0) lines.push(attribution);
  }
  return lines;
}

/** The limit that the run met at this source and that a key would lift. */
function keylessLimit(name: string, { missing, skipped = [] }: PartsMissing): string | undefined {
  const own = [...missing, ...skipped].filter(({ source }) => source === name);
  if (own.some(({ reason }) => reason === 'budget')) return 'gives one daily budget to your whole network';
  if (own.some(({ reason }) => reason === 'throttled')) return 'refuses many requests';
  return own.some(({ detail }) => detail.includes('too busy for searches')) ? 'refuses searches under load' : undefined;
}

function wholeNumber(option: string, text: string | number, most: number): number {
  const value = /^\d+$/.test(String(text)) ? Number(text) : Number.NaN;
  if (value <= most) return value;
  throw new StemmaError('wrong-use', `${option} ${text}: expected a whole number from 0 to ${most}.`);
}
