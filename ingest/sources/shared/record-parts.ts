/** Parts of a record that several APIs give in the same few spellings: identifiers, dates, names. Pure. */
import { type Identifiers, identifiersOfDoi, parseArxivId, parseDoi } from '../../../graph/model/identifiers.ts';
import { type CslName, toAuthor as fromParts } from '../../../graph/model/name-parts.ts';
import { withoutEmpty } from '../../../graph/model/objects.ts';
import type { Author, PrintDetails } from '../../../graph/model/paper.ts';
import { plainText } from './plain-text.ts';

/** What a mapping is told about its surroundings. */
export interface MappingContext {
  /** Years after the next are misprints. */
  readonly thisYear: number;
}

/** Something that came and could not be used. */
export interface Drop {
  /** Its identifier or place, as far as known. */
  readonly what: string;
  readonly reason: DropReason;
}

/** Notes that a part of an answer was left out, and returns null in its place. */
export function dropped(drops: Drop[], what: string, reason: Drop['reason']): null {
  drops.push({ what, reason });
  return null;
}

export type DropReason =
  | 'no-id'
  | 'no-title'
  | 'not-an-object'
  | 'sink' // OpenAlex's record of deleted works
  | 'deleted' // an id of the source's own that it no longer knows
  | 'passed-over' // a batch missed it, and too few papers cite it for a request of its own
  | 'empty-reference' // neither title, author, string nor identifier
  | 'placeholder' // null for an id that the source does not know
  | 'question-refused' // 400, 410, 422 …: the host takes the identifier or title for malformed
  | 'not-a-work'; // a journal, a set of proceedings, a component

export interface Mapped<T> {
  readonly items: readonly T[];
  readonly drops: readonly Drop[];
}

/**
 * Identifiers from a DOI field and an arXiv field. DOIs of arXiv and pseudo-DOIs are told apart: `10.48550/arXiv.X` is an
 * arXiv id, `10.5555/X` a number of ACM's library, `10.1.1.X` nothing.
 */
export function identifiersOf(parts: {
  readonly doi?: string | null | undefined;
  readonly arxiv?: string | null | undefined;
}): Identifiers {
  const acm = /^(?:https?:\/\/(?:dx\.)?doi\.org\/)?10\.5555\/([\w.]+)$/i.exec(parts.doi?.trim() ?? '')?.[1];
  const arxiv = parseArxivId(parts.arxiv ?? '');
  return { ...identifiersOfDoi(parseDoi(parts.doi ?? '')), ...withoutEmpty({ arxiv, acm }) };
}

/** The DOI under which DataCite has an arXiv paper. */
export function doiOfArxivId(id: string): string {
  return `10.48550/arxiv.${id}`;
}

/** A year that can be one of a paper: not before printing, not after the next; null otherwise. */
export function plausibleYear(value: number | null | undefined, { thisYear }: MappingContext): number | null {
  return typeof value === 'number' && Number.isInteger(value) && value >= 1450 && value <= thisYear + 1 ? value : null;
}

/** The year in "2004a" or "c1998"; null when there is none. */
export function yearInText(value: string | null | undefined, context: MappingContext): number | null {
  const match = /(?<!\d)(1[4-9]\d\d|20\d\d)(?!\d)/.exec(value ?? '');
  return match === null ? null : plausibleYear(Number(match[1]), context);
}

/** `YYYY-MM` or `YYYY-MM-DD` when it is of that year; the year alone says no more than the year. */
export function preciseDate(value: string | null | undefined, year: number | null): string | null {
  const match = /^(\d{4})-(\d{2})(?:-(\d{2}))?/.exec(value ?? '');
  if (match === null || Number(match[1]) !== year) return null;
  const [, , month, day] = match;
  if (Number(month) < 1 || Number(month) > 12 || (day !== undefined && (Number(day) < 1 || Number(day) > 31)))
    return null;
  return match[0];
}

/** `0000-0002-1825-0097` in any of its link forms. */
function orcidIn(value: string | null | undefined): string | null {
  return /\d{4}-\d{4}-\d{4}-\d{3}[\dX]/i.exec(value ?? '')?.[0].toUpperCase() ?? null;
}

export function toAuthor(name: string | null | undefined, orcid?: string | null): Author[] {
  const printed = name?.replace(/\s+/g, ' ').trim() ?? '';
  if (printed === '') return [];
  const id = orcidIn(orcid);
  return [id === null ? { name: printed } : { name: printed, orcid: id }];
}

/** An author whose name the source gives in parts, or as that of an organization (`literal`). */
export function statedAuthor(
  parts: { readonly [part in keyof CslName]: string | null | undefined },
  orcid?: string | null,
): Author[] {
  const stated: CslName = Object.fromEntries(
    Object.entries(parts).map(([part, text]) => [part, plainText(text) ?? '']),
  );
  // Publishers put whole names into the field of the family name.
  if (!stated.literal && !(stated.given && stated.family)) return toAuthor(stated.family || stated.given, orcid);
  const author = fromParts(stated);
  return toAuthor(author.name, orcid).map((plain) => ({ ...plain, ...author }));
}

/** The last path segment of a link form of an id, or the id itself. */
export function lastSegment(value: string | null | undefined): string {
  return (value ?? '').trim().replace(/\/+$/, '').split('/').at(-1) ?? '';
}

/** Where a work was printed, as far as a source says; empty texts and the placeholders of some hosts count as absent. */
export function printDetails(stated: { readonly [field in keyof PrintDetails]: string | null | undefined }): {
  readonly print?: PrintDetails;
} {
  const known = Object.entries(stated).flatMap(([field, value]) => {
    const printed = value?.replace(/\s+/g, ' ').trim() ?? '';
    const text = field === 'pages' ? plainRange(printed) : printed;
    return text === '' || /^(?:n\/?a|null|-+)$/i.test(text) ? [] : [[field, text]];
  });
  return known.length === 0 ? {} : { print: Object.fromEntries(known) };
}

/** "145 – 145" as "145", "558--565" as "558-565". */
function plainRange(pages: string): string {
  return pages.replace(/\s*[-‐‑–—]+\s*/g, '-').replace(/^([^-]+)-\1$/, '$1');
}

/** "558-565", or the one page that is known. */
export function pageRange(first: string | null | undefined, last: string | null | undefined): string | null {
  const pages = [first?.trim(), last?.trim()].filter((page) => page);
  return pages.length === 0 ? null : pages.join('-');
}

/** A source's count of citing works, if it is a possible one. */
export function citationCount(count: number | null | undefined): { reportedCitationCount?: number } {
  return typeof count === 'number' && Number.isSafeInteger(count) && count >= 0 ? { reportedCitationCount: count } : {};
}
