/**
 * The one grammar for a citation, wherever it stands: a line of a list, a printed reference, a note. People stand before or
 * behind the title, or there is no title at all; each form that fits gives a reading, the likeliest first.
 */

import { firstOfEach } from '../../../graph/model/arrays.ts';
import type { Identifiers } from '../../../graph/model/identifiers.ts';
import type { CitationReading } from '../entry/read-item.ts';
import { chineseStandard } from './chinese-standard.ts';
import { cleanCitation } from './clean-text.ts';
import { groupBeforeTitle, isOrganization } from './group-author.ts';
import type { NameList } from './names.ts';
import { authorsOf, leadingNames, type Opening, readOpening, yearBehindNames } from './opening.ts';
import { printIn, yearIn, yearPattern } from './publication.ts';
import { taggedReading } from './tagger/tagged-reading.ts';
import { readTail, type Tail } from './tail.ts';
import { bareTitle, titleAndVenue, venueIn } from './title-end.ts';

export interface ReadCitation {
  /** At least one; the likeliest first. */
  readonly readings: readonly CitationReading[];
  readonly identifiers: Identifiers;
  readonly urls: readonly string[];
  /** The citation without identifiers and addresses. */
  readonly text: string;
}

const quoted =
  /“([^“”]{0,300}“[^“”]{2,100}”[^“”]{0,300})”|[“"„«]\s*([^“”"„«»]{4,400}?)\s*[”"»]|„([^“„]{4,400})“|(?<=[\s,])[»”]\s*([^“”«»]{4,400})[«”]|[「『]([^」』]{2,300})[」』]|``\s*(.{4,400}?)\s*''|(?<=\d[).,:]{1,2} )['―](.{8,400}?)['‖](?=[,.])|(?<=^|[\s,.:])[‘](.{8,400}?)[,.]?[’](?=[\s,.]|$)/u;
const bookTitle = /《([^》]{2,300})》/u;
/** Places behind which authors, venue or year may follow a title. */
const titleEnds = /[,.?!;]\s+|\s[-–—]\s|\s(?=[(（])|\s(?=by\s\p{Lu})/gu;
const fewestTitleLetters = 3;
const mostEnds = 60;

/** Characters; behind these stands no citation any more, and patterns take longer than in proportion. */
const longestCitation = 5000;

export interface CitationOptions {
  /**
   * `reference`: a printed reference, which the tagger reads first. `list`: a line of a list, which the grammar reads
   * unless it opens with authors.
   * `unknown`: either, or a title.
   */
  readonly kind?: 'reference' | 'list' | 'unknown';
  /** Skips the other readings where the first is certain, which halves the time. */
  readonly firstOnly?: boolean;
}

export function readCitation(raw: string, options: CitationOptions = {}): ReadCitation {
  const { text, identifiers, urls } = cleanCitation(raw.slice(0, longestCitation));
  const readings = text === '' ? [nothing] : readingsOf(text, options);
  return { readings: distinct(readings), identifiers, urls, text };
}

const nothing: CitationReading = { title: '', authors: [], year: null, venue: null, certainty: 'guess' };

function readingsOf(text: string, { kind = 'reference', firstOnly = false }: CitationOptions): CitationReading[] {
  const standard = chineseStandard(text);
  if (standard !== null) return [standard];
  const names = leadingNames(text);
  const opening = readOpening(text, names);
  const marked = markedTitle(text, names);
  const isSure = opening !== null && opening.people.evidence >= 2;
  const isListLine = (kind === 'list' && !isSure) || (kind !== 'reference' && !/\d\d/.test(text));
  // The training data has no Chinese references.
  const tagged = isListLine || /\p{Script=Han}/u.test(text) ? null : taggedReading(text, opening, kind !== 'reference');
  if (marked !== null) {
    if (tagged === null || !tagged.title.includes(marked.title.replace(/\W+$/, ''))) return [marked];
    // Quotes may be part of the title: '"Touch me!" On touch screens'.
    const isLonger = letters(tagged.title) > letters(marked.title) + 8 && opening?.year != null;
    return isLonger ? [tagged, marked] : [{ ...marked, venue: tagged.venue }];
  }
  if (tagged !== null && isSure && firstOnly) return [tagged];
  const ruled = ruledReadings(text, opening);
  if (tagged === null) return ruled;
  return isSure || !prefersGrammar(text, ruled[0]!, tagged, kind) ? [tagged, ...ruled] : ruled;
}

/** The tagger has seen few web pages and no lines of lists, and expects authors before every title. */
function prefersGrammar(
  text: string,
  ruled: CitationReading,
  tagged: CitationReading,
  kind: CitationOptions['kind'],
): boolean {
  const [start, taggedStart] = [text.indexOf(ruled.title), text.indexOf(tagged.title)];
  if (ruled.year === null) return true;
  // "Harbor Systems, Inc. Title"
  if (start > 1)
    return (
      ruled.authors.length > 0 &&
      tagged.title !== '' &&
      taggedStart < start &&
      (tagged.authors.length === 0 || isOrganization(ruled.authors[0]!))
    );
  if (tagged.authors.length === 0) return kind !== 'reference' || ruled.authors.length > 0;
  // "Title. Authors. Venue Year"
  const before = text.slice(0, taggedStart);
  return kind !== 'reference' && !/\d{4}/.test(before) && (tagged.print === undefined || /\S$/.test(before));
}

/** The grammar's readings of a citation without quotes. */
function ruledReadings(text: string, opening: Opening | null): CitationReading[] {
  const people = opening?.people ?? null;
  const behind = namesBehindTitle(text);
  const first = opening === null ? [] : [withNamesFirst(text, opening)];
  const last = behind === null ? [] : [behind.reading];
  const grouped = titleFirst(text);
  const [group] = grouped.authors;
  const isGroupSure = group !== undefined && (isOrganization(group) || yearBehindNames.test(text.slice(group.length)));
  if (
    isGroupSure &&
    (behind?.evidence ?? 0) < 2 &&
    (people === null || (people.end < group.length && people.evidence < 2))
  )
    return [grouped, ...first, ...last];
  const plain = venueBehindTitle(text) ?? grouped;
  const isBehind =
    behind !== null &&
    (people === null || (people.evidence < 0.9 && people.names.length < 2 && behind.evidence > people.evidence));
  return isBehind ? [...last, ...first, plain] : [...first, ...last, plain];
}

/** A title in quotes, or in the marks of Chinese book titles. */
function markedTitle(text: string, names: NameList | null): CitationReading | null {
  const found = bookTitle.exec(text) ?? quoted.exec(text);
  if (found === null) return null;
  const before = text.slice(0, found.index);
  const followsNames = names !== null && /^(?:,|[.,]? ?\(?\d{4}[a-z]?\)?[.,:]?) $/.test(before.slice(names.end));
  if (!followsNames && !/\s|\p{Script=Han}/u.test(found[0].trim())) return null;
  const people = names !== null && names.evidence > 0 && names.end <= found.index ? names : null;
  const between = before.slice(people?.end ?? 0);
  const rest = text.slice(found.index + found[0].length);
  const isClosed = /[,.?!]\s*[”"»]$/u.test(found[0]) || /^[,.]/.test(rest);
  if (people !== null && /\p{Ll}{3} \p{Ll}{3,}:? $/u.test(between)) return null;
  // Behind the year the title has begun: 'Sport as "play"', '"Ask me anything": A study of forums'.
  if (
    people !== null &&
    /\d{4}/.test(between) &&
    (/\d{4}\S* .*\p{L}{4}/u.test(between) || /^: \p{L}+ \p{L}/u.test(rest))
  )
    return null;
  // Quotes inside a title stand behind other words of it, or go on in small letters: 'How the "Rules" Have Changed'.
  if (letters(between) > (isClosed ? (people === null && !before.endsWith(', ') ? 25 : 60) : people === null ? 0 : 12))
    return null;
  if (!isClosed && /^\s\p{Ll}/u.test(rest) && !/^\s(?:in|by)\s/i.test(rest)) return null;
  const tail = people === null ? readTail(rest) : null;
  const dated = new RegExp(`\\b${yearPattern}(?=[a-z]?\\b)`).exec(between);
  return {
    title: bareTitle(found.slice(1).find((each) => each !== undefined)!),
    ...authorsOf(people ?? tail),
    year: dated === null ? yearIn(rest, text) : Number(dated[0]),
    venue: tail?.venue ?? (tail !== null && tail.authors.length > 0 ? null : venueIn(rest)),
    ...printOf(rest),
    certainty: 'stated',
  };
}

export function withNamesFirst(text: string, { people, end: start, year }: Opening): CitationReading {
  return { ...publishedTitle(text, start, year), ...authorsOf(people), certainty: 'likely' };
}

function publishedTitle(text: string, start: number, year: number | null): CitationReading {
  const { title, venue, end } = titleAndVenue(text.slice(start));
  const rest = text.slice(start + end);
  return { title, authors: [], year: year ?? yearIn(rest, text), venue, ...printOf(rest) };
}

/** "Title. Leslie Lamport. TOCS, 1998", "Title (2015), G. Hinton et al.", "Title by Jim Gray": all of the rest must fit. */
export function namesBehindTitle(
  text: string,
): { readonly reading: CitationReading; readonly evidence: number } | null {
  let ends = 0;
  for (const { 0: mark, index } of text.matchAll(titleEnds)) {
    if (++ends > mostEnds) break;
    const title = text.slice(0, /^[?!]/.test(mark) ? index + 1 : index);
    if (letters(title) < fewestTitleLetters || /\b(?:vs|v|al|\p{Lu})$/u.test(title)) continue;
    const from = title.length;
    const tail = tailBehind(title, text);
    if (tail === null || !isWhole(text.slice(from + tail.length))) continue;
    if (tail.authors.length === 0 || (tail.evidence <= 0.6 && tail.year === null)) continue;
    const rest = text.slice(from);
    const { year, venue, evidence } = tail;
    const reading = {
      title: bareTitle(title),
      ...authorsOf(tail),
      year,
      venue,
      ...printOf(rest),
      certainty: 'likely',
    } as const;
    return { reading, evidence: Math.max(evidence, 0.5) };
  }
  return null;
}

/** A question mark ends the title as a full stop does: "Who's uncited now? David P. Hamilton. Science, 1991". */
function tailBehind(title: string, text: string): Tail | null {
  const from = /[?!]$/.test(title) ? title.length - 1 : title.length;
  const tail = readTail(text.slice(from).replace(/^[?!]/, '.'));
  return tail === null ? null : { ...tail, length: tail.length - (title.length - from) };
}

/** Nothing is left that says anything. */
function isWhole(rest: string): boolean {
  return !/\p{L}{3}/u.test(rest.replace(/\b(?:pages?|vol|volume|pdf|paper|link)\b/gi, ''));
}

/** "Title, OSDI 2006", "Title. Journal of Informetrics, 2016": nothing but a venue and a year behind the title. */
export function venueBehindTitle(text: string): CitationReading | null {
  for (const { 0: mark, index } of text.matchAll(/[,.?!]\s+/g)) {
    const title = text.slice(0, /^[?!]/.test(mark) ? index + 1 : index);
    const tail = letters(title) < 6 || !title.includes(' ') ? null : tailBehind(title, text);
    if (tail === null || tail.authors.length > 0 || tail.year === null || tail.venue === null) continue;
    if (!isWhole(text.slice(title.length + tail.length))) continue;
    return { title: bareTitle(title), authors: [], year: tail.year, venue: tail.venue, certainty: 'likely' };
  }
  return null;
}

function titleFirst(text: string): CitationReading {
  const body = groupBeforeTitle(text);
  const reading = publishedTitle(text, body?.end ?? 0, body?.year ?? null);
  const isPrinted = reading.venue !== null || reading.print !== undefined;
  return {
    ...reading,
    authors: body?.authors ?? [],
    certainty: isPrinted && reading.year !== null ? 'likely' : 'guess',
  };
}

function printOf(rest: string): Pick<CitationReading, 'print'> {
  const print = printIn(rest);
  return print === undefined ? {} : { print };
}

function letters(text: string): number {
  return text.match(/\p{L}/gu)?.length ?? 0;
}

/** Readings that differ in title or authors. */
function distinct(readings: readonly CitationReading[]): CitationReading[] {
  return firstOfEach(readings, ({ title, authors }) => `${title}|${authors.join()}`);
}
