/** Checks a reading list: what is wrong with its entries, and what it lacks. */

import type { CheckSummary, Finding, FindingKind } from '../../../graph/model/finding.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { ReadingList } from '../../../graph/model/reading-list.ts';
import type { Stores } from '../../library/stores.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { type IngestOptions, type IngestRequest, mergeFound, readAndLookUp } from '../ingest.ts';
import { namedParts, type PartsMissing } from '../online/parts-missing.ts';
import { askLinks, type LinkOptions } from './ask-links.ts';
import { CheckedList } from './checked-list.ts';
import { addressesOf, links } from './links.ts';
import { missing } from './missing.ts';
import { published } from './published.ts';
import { repeated } from './repeated.ts';
import { retracted } from './retracted.ts';
import { isOpen, lookedUp } from './unresolved.ts';
import { type Verifying, verifyEntries } from './verify.ts';

export interface CheckRequest {
  /** The id of the list in the library. */
  readonly list: string;
  /** All unless given. */
  readonly kinds?: readonly FindingKind[];
  /** Networked ones, which were asked for the list; none when there is no network. */
  readonly sources: readonly MetadataSource[];
  /** Collections at hand, in which open lines are looked up once more. */
  readonly atHand?: readonly MetadataSource[];
  /** How links are asked for; null: not at all. */
  readonly links: LinkOptions | null;
}

export interface CheckReport {
  readonly list: { readonly id: string; readonly title: string };
  /** By line; what is missing comes last. */
  readonly findings: readonly Finding[];
  readonly summary: CheckSummary;
  /** The entries that the summary counts as not checked. */
  readonly uncheckedEntries: readonly { readonly line: number; readonly why: string }[];
  /** What networked sources could not say. */
  readonly online: PartsMissing;
  /** Lines that may name papers, and for which not every source answered. */
  readonly notLookedUp: number;
  /** Addresses whose host did not say whether they are there, and why. */
  readonly unchecked: readonly { readonly url: string; readonly why: string; readonly didAnswer: boolean }[];
}

/** Nobody wrote the titles, years and links of a folder of PDFs, so nobody can correct them. */
const folderKinds: readonly FindingKind[] = ['retracted', 'published', 'missing'];

/** Checks a list of the library. */
export async function checkList(stores: Stores, request: CheckRequest): Promise<CheckReport> {
  return askHosts(await examineList(stores, request), request);
}

/**
 * Checks lists without storing anything: they are merged as an ingest would merge them, in a transaction that is rolled back.
 * Links are requested for the first list only.
 */
export async function checkGiven(
  { library, graph }: Stores,
  given: IngestRequest,
  how: Omit<CheckRequest, 'list'>,
  options: IngestOptions = {},
): Promise<{ readonly list: ReadingList; readonly report: CheckReport }[]> {
  const { request, found } = await readAndLookUp(library, given, options);
  const online = namedParts(given.sources);
  const asked = online.noNetwork ? { ...how, sources: [], links: null } : how;
  const examined: Examined[] = [];
  const rollBack = new Error('The check stores nothing.');
  const examine = async (trial: Stores['library']) => {
    const { lists } = await mergeFound(trial, request, found, options);
    options.signal?.throwIfAborted();
    for (const { id } of lists)
      examined.push(await examineList({ library: trial, graph }, { ...asked, list: id }, found.online.searched));
    throw rollBack;
  };
  await library.transaction(examine).catch((error: unknown) => error === rollBack || Promise.reject(error));
  const checked = examined.map(async (one, at) => {
    const report = await askHosts(one, at === 0 ? asked : { ...asked, links: null });
    return { list: one.list.list, report: online.noNetwork ? { ...report, online } : report };
  });
  return Promise.all(checked);
}

interface Examined extends Pick<CheckReport, 'findings' | 'summary' | 'uncheckedEntries' | 'notLookedUp'> {
  readonly list: CheckedList;
  readonly isWanted: (...kinds: readonly FindingKind[]) => boolean;
}

/** The part of a check that reads the library and requests nothing. */
async function examineList(stores: Stores, request: CheckRequest, searched?: Verifying['searched']): Promise<Examined> {
  const list = new CheckedList(stores.library, request.list);
  const isFolder = list.entries[0]?.item.mentions[0]?.pdfRecord !== undefined;
  const isWanted = (...kinds: readonly FindingKind[]) =>
    kinds.some((kind) => (request.kinds?.includes(kind) ?? true) && (!isFolder || folderKinds.includes(kind)));
  const asked = new Set(request.sources.length === 0 ? [] : lookedUp(list.entries, namedParts(request.sources)));
  const verifying = { stores, searched, atHand: request.atHand ?? [], isAsked: asked.has.bind(asked) };
  const verified = isFolder ? [] : await verifyEntries(list, verifying);
  const summary = { confirmed: 0, differing: 0, notFound: 0, notChecked: 0 };
  for (const { outcome } of verified) summary[outcome]++;
  const open = verified.filter(
    ({ checked, records }) => isOpen(checked) && records.length === 0 && !asked.has(checked),
  );
  const named = verified.flatMap(({ records }) => records);
  return {
    list,
    isWanted,
    summary,
    findings: [
      ...published(list),
      ...repeated(list),
      ...verified.flatMap(({ findings }) => findings),
      ...(isWanted('missing') ? missing(list, named) : []),
    ],
    uncheckedEntries: verified.flatMap(({ checked, why }) => (why ? { line: checked.entry.line, why } : [])),
    notLookedUp: isWanted('unresolved') ? open.length : 0,
  };
}

async function askHosts(
  { list, isWanted, findings, ...counts }: Examined,
  request: Omit<CheckRequest, 'list'>,
): Promise<CheckReport> {
  const asksLinks = request.links !== null && isWanted('dead-link', 'moved-link');
  const answers = asksLinks ? await askLinks(addressesOf(list), request.links ?? {}) : new Map();
  const withdrawn = isWanted('retracted') ? await withdrawnNow(list, request.sources) : new Map<string, string>();
  const { id, title } = list.list;
  return {
    list: { id, title },
    findings: [...retracted(list, withdrawn), ...links(list, answers), ...findings]
      .filter(({ kind }) => isWanted(kind))
      .map((finding) => (list.list.format === 'pdfs' ? { ...finding, edits: [] } : finding))
      .sort((a, b) => (a.line ?? Number.POSITIVE_INFINITY) - (b.line ?? Number.POSITIVE_INFINITY) || 0),
    ...counts,
    online: namedParts(request.sources),
    unchecked: [...answers].flatMap(([url, answer]) =>
      answer.is === 'unknown' ? [{ url, why: answer.why, didAnswer: answer.didAnswer }] : [],
    ),
  };
}

/**
 * Papers of the list that arXiv calls withdrawn: an ingest asks it only for papers that no other source knows, and others do
 * not say so.
 */
async function withdrawnNow(
  list: CheckedList,
  sources: readonly MetadataSource[],
): Promise<ReadonlyMap<string, string>> {
  const arxiv = sources.find(({ name }) => name === 'arxiv');
  const papers = list.entries
    .flatMap((entry) => entry.papers)
    .filter(({ identifiers }) => identifiers.arxiv !== undefined);
  if (arxiv === undefined || papers.length === 0) return new Map();
  const keyOf = new Map(
    papers.map(({ id, identifiers: { arxiv: number = '' } }) => [identifierKeys({ arxiv: number })[0]!, id]),
  );
  const answers = await arxiv.lookUp([...keyOf.keys()] as Parameters<MetadataSource['lookUp']>[0]);
  return new Map(
    [...answers].flatMap(([key, records]) =>
      records.some(({ retracted: isWithdrawn }) => isWithdrawn === true)
        ? [[keyOf.get(key)!, arxiv.name] as const]
        : [],
    ),
  );
}
