/** Reads where a work appeared from the words that follow its title in a reference, or from a loosely written venue. */

import type { PaperType } from '../../model/paper.ts';
import { printedDates, printedRemark, readNumbers } from '../../names/printed-numbers.ts';
import { typeOfPrintedVenue } from '../../names/printed-venue.ts';

export interface Imprint {
  readonly type: PaperType;
  /** The journal, proceedings, school or institution, without year and numbers; empty if none is named. */
  readonly venue: string;
  readonly volume?: string | undefined;
  readonly issue?: string | undefined;
  readonly pages?: string | undefined;
  readonly genre?: string | undefined;
  /** Of a conference: "21st". */
  readonly ordinal?: string | undefined;
  readonly url?: string | undefined;
}

const year = String.raw`(?:19|20)\d\d`;
const venueEnd =
  /[()[;]| (?:[Vv]ol|[Vv]olume|pages?|pp?|[Nn]o|ser)\b| (?:[A-Z]+-)?\d+(?!\w)|\. (?=\D)(?<!\. \p{L}+..)(?<=(?:\p{L}{9}|\p{Lu}{3}|\p{Ll}{4}s)..)| ,/u;
const ordinals =
  'first second third fourth fifth sixth seventh eighth ninth tenth eleventh twelfth thirteenth fourteenth fifteenth sixteenth seventeenth eighteenth nineteenth twentieth'.split(
    ' ',
  );
const ordinalWord = new RegExp(
  String.raw`(?<=^|the |proc\. |of )(?:(twenty|thirty)[- ]?)?(${ordinals.join('|')})(?= .*\b(?:symp|conf|workshop))`,
  'i',
);
const thesis = /\b(?:(m\w*\.?(?: ?\w{1,3}\.)?|master['’]s)|ph\.? ?d\.?|doctoral) (?:thesis|dissertation)/i;
const report = /\b(?:(?:tech(?:nical|\.)?|research|res\.) ?)rep(?:ort)?\b\.?|\breport\b|\bwhite ?paper\b/i;
const reportNumber = /(?:\bno\.? ?)?\b((?:TR |[A-Z][\w/]*[-/])*[A-Z]*\d[\w./-]*\w|\d)\b/;

export function readImprint(printed: string): Imprint {
  const text = printed
    .slice(0, 400)
    .split(printedRemark, 1)[0]!
    .replace(printedDates, '')
    .replace(/^[^\p{L}\d]*(?:in:? )?(?:.{5,90}?[, (](?:editors?|eds?\.)\)?[,:]? (?=\p{L}{3}.{15}))?/iu, withoutEditors);
  const url = /\bhttps?:\/\/(?!(?:dx\.)?doi\.)[\w.-]+\.[a-z]{2,}(?:\/[^\s,]*?)?(?=[.,]? ?$|, |\.? [A-Z([])/.exec(
    printed,
  )?.[0];
  const rfc = /\b(?:RFC|Request for Comments)[ :#-]{0,2}(\d{1,4})\b/.exec(text)?.[1];
  if (rfc !== undefined) return { type: 'report', venue: 'RFC Editor', issue: rfc, genre: 'RFC', url };
  if (thesis.test(text)) return { ...readInstitution(text, 'thesis'), url };
  const name = withoutYear(text.replace(ordinalWord, inDigits)).split(venueEnd, 1)[0]!;
  const venue = trimmed(name.replace(/^\w+ ?[:,] (?=Proc|\d)/, '').replace(/, (?![^,]*(?:, [^,]*)?\band\b).*/, ''));
  const told = typeOfPrintedVenue(venue);
  if (told === 'report' || (told === 'document' && report.test(text)))
    return { ...readInstitution(text, 'report'), url };
  const { volume, issue, pages } = readNumbers(printed);
  const isMeeting = /\b(?:conf|symp|workshop|meeting)/i.test(venue);
  const isJournal = !isMeeting && volume !== undefined && (issue !== undefined || told === 'document') && venue !== '';
  const isIn = told === 'document' && /^\W*[Ii]n:? [^a-z,.][^,.]{2}/.test(printed) && venue !== '';
  const type = isJournal ? 'article-journal' : isIn ? 'paper-conference' : told;
  const ordinal = /\b\d\d?(?:st|nd|rd|th)\b/.exec(venue)?.[0];
  return { type, venue, volume, issue, pages: fullRange(pages), ordinal, url };
}

/** Editors stand before the title of a book, but behind that of proceedings. */
function withoutEditors(lead: string): string {
  return /\d|\b(?:proc|conf|symp|of)/i.test(lead) ? lead.replace(/^[^\p{L}\d]*(?:in:? )?/iu, '') : '';
}

/** "Cornell University Technical Report TR 82-483", "PhD thesis, MIT". */
export function readInstitution(printed: string, type: 'thesis' | 'report'): Imprint {
  const kind = (type === 'thesis' ? thesis : report).exec(printed);
  const text = withoutYear(
    printed
      .replace(kind?.[0] ?? /$/, ',')
      .replace(printedDates, '')
      .replace(/\([^)]*\)?/g, ''),
  );
  const number = type === 'report' ? reportNumber.exec(text) : null;
  const parts = text
    .replace(number?.[0] ?? /$/, ',')
    .split(',')
    .map(trimmed);
  const named = parts.filter((part) => /^\p{Lu}\D+$/u.test(part));
  const end = named.findIndex((part) => !/\b(?:dept|department|school|faculty|laboratory|division)\b/i.test(part));
  const venue = named
    .slice(0, end < 0 ? undefined : end + (/University of California$/.test(named[end]!) ? 2 : 1))
    .join(', ');
  const genre =
    kind?.[1] !== undefined ? "Master's thesis" : /^white/i.test(kind?.[0] ?? '') ? 'White paper' : undefined;
  return { type, venue, issue: number?.[1], genre };
}

const years = new RegExp(String.raw`(?:^| )${year}[a-c]?(?![\w/–-])| ?['’‘]\d\d\b`, 'g');

export function withoutYear(venue: string): string {
  return venue.replace(years, '').trim();
}

function trimmed(text: string): string {
  const bare = text.replace(/^[\s,.:;]+|[\s,:;.–-]+$/g, '');
  // The last word of "Inf. Process. Lett." is abbreviated like the others.
  return /\p{L}\. (?:.* )?\p{Lu}\p{Ll}{1,8}(?<!ing|ion|\w{4}s)$/u.test(bare) && text.includes(`${bare}.`)
    ? `${bare}.`
    : bare;
}

/** A single page is often the first of several, so only a plausible range is exported. */
function fullRange(pages = ''): string | undefined {
  const [first = '', end] = pages.split('-');
  if (end === undefined) return undefined;
  // "816-21" is 816 to 821.
  const last = first.slice(0, Math.max(0, first.length - end.length)) + end;
  const length = Number(last.replace(/^.*\D/, '')) - Number(first.replace(/^.*\D/, ''));
  // The ACM Digital Library numbers the papers of some proceedings as "pages 10-10".
  return length > 0 && length < 400 ? `${first}-${last}` : undefined;
}

function inDigits(_: string, tens: string | undefined, word: string): string {
  const number = ordinals.indexOf(word.toLowerCase()) + 1 + (tens === undefined ? 0 : /w/i.test(tens) ? 20 : 30);
  return number + word.slice(-2).toLowerCase();
}
