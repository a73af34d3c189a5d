/**
 * A CSL item, from whichever reader, as the entry of a bibliography. Tolerates what real files hold: dates of one null, years
 * as text, titles as lists, names in one piece.
 */

import { type Identifiers, identifiersOfDoi, parseArxivId, parseDoi } from '../../../graph/model/identifiers.ts';
import { checkLength } from '../../../graph/model/input-limits.ts';
import { editorName } from '../../../graph/model/name-parts.ts';
import { asArray, asObject, isObject, withoutEmpty } from '../../../graph/model/objects.ts';
import { type PrintDetails, paperTypes } from '../../../graph/model/paper.ts';
import type { EntryKind } from '../../../graph/model/reading-list.ts';
import type { BibliographicDetails, BibliographicEntry } from '../entry/bibliographic-item.ts';
import { entryKind } from '../entry/entry-kind.ts';
import { linkIdentifiers } from '../links/link-identifiers.ts';
import { linkRole } from '../links/link-role.ts';
import { plainText } from './bibtex-latex.ts';
import type { CslLike } from './citation-js.ts';
import { peopleOf } from './csl-names.ts';
import { kindsOfTypes, typesOfKinds, typesOfTypes } from './csl-types.ts';
import { type FurtherFields, furtherCsl } from './further-fields.ts';
import { ownKey, pinnedKey } from './own-key.ts';

/** What a reader knows beside the CSL item. */
export interface CslContext {
  readonly line: number;
  readonly raw: string;
  /** "@misc lamport98": what the file calls it. */
  readonly label: string;
  readonly citationKey?: string | undefined;
  /** Decided by the file's own type where CSL has none that fits. */
  readonly kind?: EntryKind | undefined;
  /** Found by the reader in fields that CSL does not have. */
  readonly identifiers?: Identifiers;
  readonly urls?: readonly string[];
  /** How often its database has seen it cited, as written. */
  readonly citedBy?: string | undefined;
  readonly prose?: string | null;
  readonly properNames?: readonly string[];
  /** Kept beside what CSL has. */
  readonly further?: FurtherFields;
  /** Collections that it is in, each with those around it. */
  readonly collections?: readonly (readonly string[])[];
}

export function cslEntry(item: CslLike, context: CslContext): BibliographicEntry {
  for (const field of ['title', 'abstract', 'container-title'])
    checkLength('field', text(item[field]), `Line ${context.line}`);
  const urls = [...new Set([...texts(item.URL), ...(context.urls ?? [])])].filter((url) => url.includes('.'));
  const identifiers = { ...cslIdentifiers(item), ...context.identifiers };
  const written = peopleOf(item.author);
  const people =
    written.length > 0 ? written : peopleOf(item.editor).map((one) => ({ ...one, isEditor: true as const }));
  const authors = people.map(({ name }) => name);
  const own = ownKey(item, context.citationKey, authors[0]);
  // Zotero's ids are URLs.
  const citationKey = own ?? (context.citationKey?.includes('://') ? undefined : context.citationKey);
  // Scopus appends the title in its original language.
  const title = plainText(text(item.title) ?? '').replace(/(?<=\S); \[.+\]$/, '');
  const venue = venueOf(item);
  const entry = {
    line: context.line,
    raw: context.raw,
    title,
    authors,
    ...(people.at(-1)?.andOthers ? { hasMoreAuthors: true as const } : {}),
    year: yearOf(item),
    // A collection that names itself as the collection.
    venue: venue === title ? null : venue,
    identifiers,
    urls,
    prose: context.prose ?? null,
    ...(citationKey ? { citationKey } : {}),
  };
  const { kind, kindReason } = kindOf(item, entry, context);
  const details = { ...detailsOf(item, kind, context), authors: people, ...withoutEmpty({ citationKey: own }) };
  return { ...entry, kind, kindReason, details, ...withoutEmpty({ collections: context.collections }) };
}

function detailsOf(
  item: CslLike,
  kind: EntryKind,
  { further, properNames, citedBy = '' }: CslContext,
): BibliographicDetails {
  const type = text(item.type) ?? '';
  const note = texts(item.note).map((each) => each.replace(pinnedKey, ''));
  return {
    type: paperTypes.find((each) => each === type) ?? typesOfTypes[type] ?? typesOfKinds[kind] ?? 'document',
    publishedOn: dateOf(item),
    abstract: plainText(text(item.abstract) ?? '') || null,
    ...(/^\d{1,7}(?:\.0)?$/.test(citedBy) && { reportedCitationCount: Number(citedBy) }),
    print: {
      ...printDetails(item, { ...furtherCsl({ ...item, note }), ...further }),
      ...withoutEmpty({ properNames }),
    },
  };
}

function printDetails(item: CslLike, further: FurtherFields): PrintDetails {
  const volume = text(item.volume);
  const number = text(item.number);
  const issue =
    text(item.issue) ??
    ((item.type === 'article-journal' || item.type === 'report') && firstArxivId([number]) === null ? number : null);
  // The number of an article takes the place of its pages, as styles print it.
  const eid = text(item['article-number']);
  const pages = text(item.page)?.replace(/\s*[-–—]+\s*/g, '-') ?? eid;
  const more = eid === null || eid === pages ? further : { ...further, eid };
  const brought = plainText(text(item.publisher) ?? '');
  // The school of a thesis is its venue.
  const publisher = text(item['container-title']) === null && brought === venueOf(item) ? '' : brought;
  const editors = peopleOf(item.editor).flatMap((one) => [editorName(one), ...(one.andOthers ? ['others'] : [])]);
  const plain = (field: string) => plainText(text(item[field]) ?? '');
  return withoutEmpty({
    volume,
    issue,
    pages,
    publisher,
    editors,
    place: plain('publisher-place'),
    series: plain('collection-title'),
    edition: plain('edition'),
    isbn: plain('ISBN'),
    genre: plain('genre'),
    more: Object.keys(more).length === 0 ? null : more,
  });
}

/** "1998-05" or "1998-05-01"; null when only the year is known. */
function dateOf(item: CslLike): string | null {
  const { issued } = item;
  if (typeof issued === 'string') return /^\d{4}-\d\d(?:-\d\d)?(?!\d)/.exec(issued)?.[0] ?? null;
  const [first] = asArray(asObject(issued)['date-parts']);
  if (!Array.isArray(first) || first.length < 2) return null;
  const numbers = first.map(Number);
  const isDate = numbers.every((part, at) => part >= 1 && part <= [2100, 12, 31][at]!);
  return isDate ? numbers.map((part) => String(part).padStart(2, '0')).join('-') : null;
}

function kindOf(
  item: CslLike,
  entry: Omit<BibliographicEntry, 'kind' | 'kindReason'>,
  { kind, label }: CslContext,
): Pick<BibliographicEntry, 'kind' | 'kindReason'> {
  const type = text(item.type) ?? '';
  const known = kind ?? kindsOfTypes[type];
  if (known !== undefined) return { kind: known, kindReason: label };
  const { title, authors, year, venue, identifiers, urls } = entry;
  if (urls.length === 0) return { kind: 'paper', kindReason: label };
  const links = urls.map((url) => ({ url, role: linkRole(url, ''), text: '' }));
  const all = { ...Object.assign({}, ...urls.map((url) => linkIdentifiers(url).identifiers)), ...identifiers };
  const mention = { title, authors, year, venue, links, identifiers: all };
  const bibliographic = type !== 'webpage' && authors.length > 0 && year !== null;
  const judged = entryKind({ headings: [], text: title, prose: null, mention, links, bibliographic });
  return { kind: judged.kind, kindReason: `${label}: ${judged.reason}` };
}

function cslIdentifiers(item: CslLike): Identifiers {
  const { doi, arxiv } = identifiersOfDoi(parseDoi(text(item.DOI) ?? ''));
  const pmcid = /^(?:PMC)?(\d+)$/i.exec(text(item.PMCID) ?? '')?.[1];
  // A bare number is an arXiv id only in an item that arXiv published.
  const isOfArxiv = /arxiv/i.test(`${text(item.publisher)} ${text(item['container-title'])}`);
  const number = text(item.number) ?? '';
  const numbered = (isOfArxiv ? parseArxivId(number) : null) ?? firstArxivId([number]);
  return withoutEmpty({
    doi,
    arxiv: arxiv ?? firstArxivId([text(item.note), venueOf(item)]) ?? numbered,
    pmid: /^\d+$/.exec(text(item.PMID) ?? '')?.[0],
    pmcid: pmcid && `PMC${pmcid}`,
  });
}

/** Finds the first arXiv id that is written as "arXiv:1706.03762" or as a URL in one of the texts. */
export function firstArxivId(written: readonly (string | null)[]): string | null {
  for (const one of written) {
    const found = /\barxiv(?:\.org\/(?:abs|pdf)\/|\s*:\s*)([\w.-]+(?:\/\d{7})?)/i.exec(one ?? '')?.[1];
    const id = found && parseArxivId(found.replace(/\.$/, ''));
    if (id) return id;
  }
  return null;
}

/** Schools and institutes are where a thesis or report appeared; a paper appeared in what its publisher brought out. */
const broughtOutByVenue = /^(?:thesis|dissertation|report|dataset|software)/;

function venueOf(item: CslLike): string | null {
  const venue =
    text(item['container-title']) ??
    text(item['event-title']) ??
    text(item.event) ??
    (broughtOutByVenue.test(text(item.type) ?? '') ? text(item.publisher) : null);
  return plainText(venue ?? '') || null;
}

function yearOf(item: CslLike): number | null {
  for (const field of ['issued', 'published', 'published-print', 'published-online', 'original-date']) {
    const year = yearIn(item[field]);
    if (year !== null) return year;
  }
  return null;
}

/** The first year of a CSL date, of a date in words, or of a number. */
export function yearIn(date: unknown): number | null {
  if (typeof date === 'number' || typeof date === 'string') {
    const digits = /(?<!\d)(1[4-9]\d\d|20\d\d)(?!\d)/.exec(String(date))?.[1];
    return digits === undefined ? null : Number(digits);
  }
  if (!isObject(date)) return null;
  const [first] = asArray(date['date-parts']);
  return yearIn(Array.isArray(first) ? first[0] : first) ?? yearIn(date.raw) ?? yearIn(date.literal);
}

/** The first text of a value that may be a list; null when there is none. */
function text(value: unknown): string | null {
  return texts(value)[0] ?? null;
}

function texts(value: unknown): string[] {
  const values: readonly unknown[] = Array.isArray(value) ? value : [value];
  return values.flatMap((each) => {
    const written = typeof each === 'number' ? String(each) : typeof each === 'string' ? each.trim() : '';
    return written === '' ? [] : [written];
  });
}
