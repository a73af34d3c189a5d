/**
 * The one grammar for a citation, wherever it stands: a line of a list, a printed reference, a note. People stand before or
 * behind the title, or there is no title at all; each form that fits gives a reading, the likeliest first.
 */

import type { Identifiers } from '../../../graph/model/identifiers.ts';
import type { CitationReading } from '../entry/read-item.ts';
import { withByline } from './byline.ts';
import { chineseStandard } from './chinese-standard.ts';
import { cleanCitation } from './clean-text.ts';
import { groupBeforeTitle, isOrganization, withGroup } from './group-author.ts';
import { isOnePiece, surelyVenue } from './journal-name.ts';
import { type NameList, readNames } from './names.ts';
import { isVenue, printIn, yearIn, yearPattern } from './publication.ts';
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

const yearBehindNames = new RegExp(
  `^[\\s,.]*(?:\\(\\s*(${yearPattern})[a-z]?(?:[,/\\d][^()]{0,20}| ?\\[\\d{4}\\])?\\)(?: ?\\[\\d{4}\\])?|(${yearPattern})[a-z]?(?:,\\s+(?:Jan|Feb|Ma[ry]|Apr|Ju[nl]|Aug|Sep|Oct|Nov|Dec)\\p{Ll}{0,6}(?=[.:,]))?(?=[.:,]|\\s[-–—]\\s|\\s\\p{Lu})|\\[?n\\.\\s?d\\.\\]?)[\\s.:,–—-]*`,
  'u',
);
const quoted =
  /“([^“”]{0,300}“[^“”]{2,100}”[^“”]{0,300})”|[“"„«]\s*([^“”"„«»]{4,400}?)\s*[”"»]|„([^“„]{4,400})“|(?<=[\s,])[»”]\s*([^“”«»]{4,400})[«”]|[「『]([^」』]{2,300})[」』]|``\s*(.{4,400}?)\s*''|(?<=\d[).,:]{1,2} )['―](.{8,400}?)['‖](?=[,.])|(?<=^|[\s,.:])[‘](.{8,400}?)[,.]?[’](?=[\s,.]|$)/u;
const bookTitle = /《([^》]{2,300})》/u;
/** Places behind which authors, venue or year may follow a title. */
const titleEnds = /[,.?!;]\s+|\s[-–—]\s|\s(?=[(（])|\s(?=by\s\p{Lu})/gu;
const trailingPreprint = /[ ,]{0,2}\[?arXiv:\S+(?: \[[\w.-]+\]+)?\.?$/;
const fewestTitleLetters = 3;
const mostEnds = 60;

/** Characters; behind these stands no citation any more, and patterns take longer than in proportion. */
const longestCitation = 5000;

/** @param options.firstOnly skips the other readings where the first is certain, which halves the time */
export function readCitation(raw: string, { firstOnly = false } = {}): ReadCitation {
  const { text, identifiers, urls } = cleanCitation(raw.slice(0, longestCitation));
  const readings = text === '' ? [nothing] : readingsOf(text, firstOnly);
  return { readings: distinct(readings), identifiers, urls, text };
}

const nothing: CitationReading = { title: '', authors: [], year: null, venue: null, certainty: 'guess' };

function readingsOf(text: string, firstOnly: boolean): CitationReading[] {
  const standard = chineseStandard(text);
  if (standard !== null) return [standard];
  const names = withByline(text, readNames(text));
  const marked = markedTitle(text, names);
  if (marked !== null) return [marked];
  const known = names !== null && names.evidence > 0 && isFollowedByTitle(text, names) ? names : null;
  const people = known === null ? null : withGroup(text, withoutJournal(text, known));
  if (firstOnly && people !== null && people.evidence >= 2)
    return [withoutTitle(text, people) ?? withNamesFirst(text, people)];
  const behind = namesBehindTitle(text);
  const first =
    people === null ? [] : [withoutTitle(text, people), withNamesFirst(text, people)].filter((each) => each !== null);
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

/** "Wang, S.-C. J. Am. Chem. Soc.": the last J. begins the journal. */
function withoutJournal(text: string, people: NameList): NameList {
  const journal = /\sJ\.\s*$/.exec(text.slice(0, people.end));
  if (journal === null || !/^\s*\p{Lu}\p{Ll}{1,9}\.\s/u.test(text.slice(people.end))) return people;
  const last = people.names.at(-1)!.replace(/\sJ\.(?=\s)/, '');
  return { ...people, names: [...people.names.slice(0, -1), last], end: journal.index };
}

export function withNamesFirst(text: string, people: NameList): CitationReading {
  const { start, year } = afterNames(text, people);
  return { ...publishedTitle(text, start, year), ...authorsOf(people), certainty: 'likely' };
}

function afterNames(text: string, { end }: NameList): { readonly start: number; readonly year: number | null } {
  const dated = yearBehindNames.exec(text.slice(end));
  if (dated !== null) return { start: end + dated[0].length, year: toYear(dated[1] ?? dated[2]) };
  return { start: end + /^[\s.,:;–—-]*/.exec(text.slice(end))![0].length, year: null };
}

function publishedTitle(text: string, start: number, year: number | null): CitationReading {
  const { title, venue, end } = titleAndVenue(text.slice(start));
  const rest = text.slice(start + end);
  return { title, authors: [], year: year ?? yearIn(rest, text), venue, ...printOf(rest) };
}

/**
 * Authors, journal, volume, page, year: chemistry and physics print no titles. Then one piece of text stands before the
 * numbers, and it is a venue.
 */
function withoutTitle(text: string, people: NameList): CitationReading | null {
  const { start, year } = afterNames(text, people);
  const rest = text.slice(start).replace(trailingPreprint, '');
  if (rest === '' && start < text.length)
    return { title: '', ...authorsOf(people), year, venue: null, certainty: 'likely' };
  // Each character fits one alternative only: otherwise a line of "vol. 1(vol. 1(" would take for ever.
  const numbers = /(?:[\s,;:.()–—-]|\b(?:vol|no|pp?|pages?|art)\b|\b[A-Z]?\d+[A-Za-z]?\b)+$/i.exec(rest);
  const print = numbers === null ? undefined : printIn(rest);
  if (numbers === null) return null;
  const venue = rest
    .slice(0, numbers.index + (rest[numbers.index] === '.' ? 1 : 0))
    .replace(/^in:?\s+/i, '')
    .trim();
  // No title stands directly before a volume and a page; before pages alone one may.
  const isPlaced = print?.volume !== undefined && print.pages !== undefined;
  const isNamed = print?.pages === undefined ? surelyVenue.test(venue) : isVenue(venue);
  if (!isOnePiece(venue) || !(isPlaced || isNamed)) return null;
  const found = { venue, ...(print === undefined ? {} : { print }), certainty: 'likely' } as const;
  return { title: '', ...authorsOf(people), year: year ?? yearIn(rest, text), ...found };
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

/** A lone full name may be the title ("Amazon Web Services. http://…"): then nothing that reads like a title follows. */
export function isFollowedByTitle(text: string, { end, evidence, hasMore, isSurnames }: NameList): boolean {
  const rest = text.slice(end);
  // "Anna Berg (Harbor Institute, UK)" is a person with an affiliation.
  if (/^\s?\([^()]*\)?\W*$/.test(rest)) return false;
  // "Guardians and Actions: Linguistic Support for …" is all title.
  if (isSurnames && !hasMore && /^\s?:/.test(rest)) return false;
  // Behind the full stop of an initial, a title may begin with anything: "1H NMR …", "‘Immunising’ physicians …".
  if (evidence >= 3 && text[end - 1] === '.' && /^\s+(?:[^\p{Ll}\s]|[α-ω]|\p{Ll}+[-:\d\p{Lu}]).*\p{L}{3}/u.test(rest))
    return true;
  // A system's name may begin with a small letter: "bLSM: …", "f4: …".
  if (!/^\s*(?:[.,:;(–—-]|\d{4})|^\s+(?:\p{Lu}|\p{Ll}{1,3}[\p{Lu}\d][\p{L}\d]*[:\s])/u.test(rest)) return false;
  const words = rest.replace(/\b(?:19|20)\d\d\b/g, '').match(/\p{L}&?\p{L}+/gu) ?? [];
  return words.length >= (evidence < 1 && !hasMore ? 2 : 1);
}

export function authorsOf(
  people: Pick<NameList, 'names' | 'hasMore'> | Tail | null,
): Pick<CitationReading, 'authors' | 'hasMoreAuthors'> {
  if (people === null) return { authors: [] };
  const [authors, hasMore] =
    'names' in people ? [people.names, people.hasMore] : [people.authors, people.hasMoreAuthors];
  return hasMore ? { authors, hasMoreAuthors: true } : { authors };
}

function printOf(rest: string): Pick<CitationReading, 'print'> {
  const print = printIn(rest);
  return print === undefined ? {} : { print };
}

function toYear(digits: string | undefined): number | null {
  return digits === undefined ? null : Number(digits);
}

function letters(text: string): number {
  return text.match(/\p{L}/gu)?.length ?? 0;
}

/** Readings that differ in title or authors. */
function distinct(readings: readonly CitationReading[]): CitationReading[] {
  const byText = new Map<string, CitationReading>();
  for (const reading of readings) {
    const key = `${reading.title}|${reading.authors.join()}`;
    if (!byText.has(key)) byText.set(key, reading);
  }
  return [...byText.values()];
}
