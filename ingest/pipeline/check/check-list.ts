/** Checks a reading list that the library has: what is wrong with its lines, and what it lacks. */

import type { Finding, FindingKind } from '../../../graph/model/finding.ts';
import { identifierKeys } from '../../../graph/model/identifiers.ts';
import type { Stores } from '../../library/stores.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';
import { namedParts, type PartsMissing } from '../online/parts-missing.ts';
import { askLinks, type LinkOptions } from './ask-links.ts';
import { CheckedList } from './checked-list.ts';
import { addressesOf, links } from './links.ts';
import { missing } from './missing.ts';
import { misspeltTitle } from './misspelt-title.ts';
import { nearMisses } from './near-miss.ts';
import { otherPaper } from './other-paper.ts';
import { published } from './published.ts';
import { repeated } from './repeated.ts';
import { retracted } from './retracted.ts';
import { lookedUp, openEntries, unresolved } from './unresolved.ts';
import { wrongYear } from './wrong-year.ts';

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
  /** What networked sources could not say. */
  readonly online: PartsMissing;
  /** Lines that may name papers, and for which not every source answered. */
  readonly notLookedUp: number;
  /** Addresses whose host did not say whether they are there, and why. */
  readonly unchecked: readonly { readonly url: string; readonly why: string; readonly didAnswer: boolean }[];
}

/** Nobody wrote the titles, years and links of a folder of PDFs, so nobody can correct them. */
const folderKinds: readonly FindingKind[] = ['retracted', 'published', 'missing'];

/** @returns what was found, and what nobody could say */
export async function checkList({ library, graph }: Stores, request: CheckRequest): Promise<CheckReport> {
  const list = new CheckedList(library, request.list);
  const isFolder = list.entries[0]?.item.mentions[0]?.pdfRecord !== undefined;
  const isWanted = (...kinds: readonly FindingKind[]) =>
    kinds.some((kind) => (request.kinds?.includes(kind) ?? true) && (!isFolder || folderKinds.includes(kind)));
  const asksLinks = request.links !== null && isWanted('dead-link', 'moved-link');
  const answers = asksLinks ? await askLinks(addressesOf(list), request.links ?? {}) : new Map();
  const withdrawn = isWanted('retracted') ? await withdrawnNow(list, request) : new Map<string, string>();
  const online = namedParts(request.sources);
  const isAsked = isWanted('unresolved', 'misspelt-title', 'wrong-year');
  const near = await nearMisses(list, isAsked ? openEntries(list) : [], request.atHand ?? []);
  const open = isWanted('unresolved') ? openEntries(list).filter((entry) => !near.known.has(entry)) : [];
  const asked = request.sources.length === 0 ? [] : lookedUp(open, online);
  const findings = [
    ...retracted(list, withdrawn),
    ...published(list),
    ...links(list, answers),
    ...repeated(list),
    ...otherPaper(list),
    ...wrongYear(list),
    ...(isWanted('misspelt-title') ? await misspeltTitle(list, graph) : []),
    ...near.findings,
    ...unresolved(asked),
    ...(isWanted('missing') ? await missing(list, graph, [...near.known.values()]) : []),
  ];
  const { id, title } = list.list;
  return {
    list: { id, title },
    findings: findings
      .filter(({ kind }) => isWanted(kind))
      .map((finding) => (list.list.format === 'pdfs' ? { ...finding, edits: [] } : finding))
      .sort((a, b) => (a.line ?? Number.POSITIVE_INFINITY) - (b.line ?? Number.POSITIVE_INFINITY) || 0),
    online,
    notLookedUp: open.length - asked.length,
    unchecked: [...answers].flatMap(([url, answer]) =>
      answer.is === 'unknown' ? [{ url, why: answer.why, didAnswer: answer.didAnswer }] : [],
    ),
  };
}

/**
 * Papers of the list that arXiv calls withdrawn: an ingest asks it only for papers that no other source knows, and others do
 * not say so.
 */
async function withdrawnNow(list: CheckedList, { sources }: CheckRequest): Promise<ReadonlyMap<string, string>> {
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
