/** Entries of bibliographies as items of a list: one entry, one item, one paper that it names. */
import type { Identifiers } from '../../../graph/model/identifiers.ts';
import type { PaperRecord } from '../../../graph/model/paper.ts';
import type { EntryKind, EntryLink } from '../../../graph/model/reading-list.ts';
import { withBareDoi } from '../cited/bare-doi.ts';
import { linkRole } from '../links/link-role.ts';
import { itemKey, KeyRegister } from './item-key.ts';
import { toMention } from './mention-links.ts';
import type { CitedReference, PaperMention, ReadItem, ReadListResult, SkippedItem } from './read-item.ts';

/** What a bibliography says of one of its entries. */
export interface BibliographicEntry {
  /** From 1. */
  readonly line: number;
  readonly kind: EntryKind;
  /** "@article lamport98", "TY JOUR". */
  readonly kindReason: string;
  /** By which documents cite it. */
  readonly citationKey?: string;
  readonly title: string;
  /** Given name first. */
  readonly authors: readonly string[];
  /** The list of authors ends in "and others". */
  readonly hasMoreAuthors?: true;
  readonly year: number | null;
  readonly venue: string | null;
  /** Of the entry's own fields; what links add comes after them. */
  readonly identifiers: Identifiers;
  readonly urls: readonly string[];
  /** Collections that it is in, each with those around it, outermost first. */
  readonly collections?: readonly (readonly string[])[];
  /** What the list's owner wrote about it. */
  readonly prose: string | null;
  /** As written; stands in for the text of an entry without title. */
  readonly raw: string;
  /** The entry's text where it is one line for people; made of its fields when absent. */
  readonly text?: string;
  /** What only a bibliography's own fields say; with it the entry is a record. */
  readonly details?: BibliographicDetails;
  /** What the paper cites, where the file says so. */
  readonly references?: Iterable<CitedReference>;
  /** What a line of text says beyond these fields. */
  readonly reading?: Omit<PaperMention, 'title' | 'authors' | 'year' | 'venue' | 'links' | 'identifiers' | 'record'>;
}

/** `authors`: the entry's authors with the parts of their names, where the file states them. */
export type BibliographicDetails = Pick<
  PaperRecord,
  'type' | 'publishedOn' | 'abstract' | 'print' | 'citationKey' | 'reportedCitationCount' | 'retracted' | 'notes'
> &
  Partial<Pick<PaperRecord, 'authors'>>;

const longestRaw = 2000;
const mostNamesShown = 6;
const mostWarnings = 50;

/**
 * Items in the order given, one for each collection that an entry is in; these share one mention.
 * An entry without title, identifiers and address has
 * no mention; without title it keeps its raw text.
 */
export function bibliographicItems(entries: readonly BibliographicEntry[]): ReadItem[] {
  const keys = new KeyRegister();
  const placed = entries.map(withBareDoi).flatMap((entry) => {
    const urls = entry.urls.length > 0 ? entry.urls : identifierUrls(entry.identifiers);
    const links = urls.map((url): EntryLink => ({ url, role: linkRole(url, ''), text: '' }));
    const mention = mentionOf(entry, links);
    return (entry.collections ?? [[]]).map((section) => ({ entry, section, urls, links, mention }));
  });
  return placed.map(({ entry, section, urls, links, mention }, index) => {
    const made = mention === null || mention.title === '' ? rawText(entry.raw) : printed(entry);
    const text = entry.text ?? made;
    return {
      key: keys.unique(itemKey(text, urls[0] ?? null)),
      line: entry.line,
      order: index + 1,
      section,
      text,
      prose: entry.prose,
      kind: entry.kind,
      kindReason: entry.kindReason,
      links,
      mentions: mention === null ? [] : [mention],
    };
  });
}

function mentionOf(entry: BibliographicEntry, links: readonly EntryLink[]): PaperMention | null {
  const { title, authors, year, venue, hasMoreAuthors } = entry;
  const mention = toMention({ title, authors, year, venue, links, text: '' });
  const identifiers = { ...mention.identifiers, ...entry.identifiers };
  // Authors, journal and page name a paper too.
  const isPrinted = authors.length > 0 && venue !== null && year !== null;
  const isNamed = title !== '' || isPrinted || links.length > 0 || Object.keys(identifiers).length > 0;
  if (!isNamed) return null;
  const more = hasMoreAuthors === true ? { hasMoreAuthors } : {};
  return { ...mention, identifiers, ...more, ...entry.reading, ...recordOf(entry, identifiers) };
}

/** Only an entry with a title is enough for a record. */
function recordOf(
  { title, authors, raw, hasMoreAuthors, year, venue, urls, details, citationKey, references = [] }: BibliographicEntry,
  identifiers: Identifiers,
): Pick<PaperMention, 'certainty' | 'print' | 'record' | 'raw' | 'citationKey' | 'references'> {
  if (details === undefined || title === '') return citationKey === undefined ? {} : { citationKey };
  const [firstCited] = references;
  const names = authors.map((name, at) => ({
    name,
    ...(hasMoreAuthors === true && at === authors.length - 1 ? { andOthers: true as const } : {}),
  }));
  return {
    certainty: 'stated',
    raw,
    ...(citationKey === undefined ? {} : { citationKey }),
    ...(details.print === undefined ? {} : { print: details.print }),
    ...(firstCited === undefined ? {} : { references }),
    record: { title, authors: names, year, venue, identifiers, url: urls[0] ?? null, ...details },
  };
}

/** An entry without an address gets its identifier's, so that the person can open it. */
function identifierUrls({ doi, arxiv }: Identifiers): string[] {
  if (doi !== undefined) return [`https://doi.org/${encodeURI(doi)}`];
  return arxiv === undefined ? [] : [`https://arxiv.org/abs/${arxiv}`];
}

/** "A. Author, B. Author. Title. Venue, 1998." */
function printed({ authors, title, venue, year }: BibliographicEntry): string {
  const shown = authors.slice(0, mostNamesShown).join(', ');
  const names = authors.length > mostNamesShown ? `${shown} et al` : shown;
  const where = [venue, year].filter((part) => part !== null).join(', ');
  return [names, title, where]
    .filter((part) => part !== '')
    .map((part) => (/[.?!]$/.test(part) ? part : `${part}.`))
    .join(' ');
}

function rawText(raw: string): string {
  const text = raw.replace(/\s+/g, ' ').trim();
  return text.length > longestRaw ? `${text.slice(0, longestRaw)}…` : text;
}

/** The result of reading a bibliography, which has no title of its own. */
export function bibliographyList(
  name: string,
  entries: readonly BibliographicEntry[],
  warnings: readonly string[],
  skipped: readonly SkippedItem[] = [],
): ReadListResult {
  const items = bibliographicItems(entries);
  return { title: titleOfName(name), items, skipped, warnings: shortened(warnings) };
}

/** Returns the first warnings, followed by the number of the others. */
export function shortened(warnings: readonly string[]): string[] {
  if (warnings.length <= mostWarnings) return [...warnings];
  return [...warnings.slice(0, mostWarnings), `… and ${warnings.length - mostWarnings} more of this kind.`];
}

/** The name of a list without a title of its own: the file's, without its ending. */
export function titleOfName(name: string): string {
  const base = name.replace(/^([a-z]+:\/\/[^?#]*).*$/i, '$1').replace(/^.*[\\/]/, '');
  return base.replace(/\.[a-z]{1,8}$/i, '') || name;
}
