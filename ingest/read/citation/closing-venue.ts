/** "Title, Theoretical Computer Science 2000": a venue in full between the last comma of a title and the year that ends the text. */
import type { CitationReading } from '../entry/read-item.ts';
import { namesOnly } from './names.ts';
import { isAbbreviation, yearPattern } from './publication.ts';
import { bareTitle } from './title-end.ts';

const closingYear = new RegExp(`[^\\s,;:(–-]\\s+(${yearPattern})[.,;]?$`, 'u');
/** What begins a venue whose name has commas itself: "IEEE Transactions on Systems, Man, and Cybernetics". */
const venueStart =
  /^(?:in:?\s+)?(?:the\s+)?(?:proc\b|proceedings\b|conf(?:erence)?\b|int(?:ernational|l|'l)?\b|symposium\b|workshop\b|journal\b|j\.|trans(?:actions)?\b|annual\b|ieee\b|acm\b|usenix\b|siam\b|ph\.?\s?d|master|tech(?:nical)?\b|\d+(?:st|nd|rd|th)\b|(?:19|20)\d\d\s\p{L})/iu;
const longestVenue = 20;

/** Null when the text does not end in this form. The venue may be any words: ask only where a title with its venue is expected. */
export function titleBeforeVenue(text: string): CitationReading | null {
  const year = closingYear.exec(text)?.[1];
  if (year === undefined) return null;
  const parts = partsOf(text.slice(0, text.lastIndexOf(year)).trim());
  const from = venueFrom(parts);
  const venue = parts
    .slice(from)
    .join(' ')
    .replace(/^in:?\s+/i, '');
  if (from < 1 || venue.split(' ').length > longestVenue || !/^\p{Ll}{0,3}[\p{Lu}\d]|^\S+$/u.test(venue)) return null;
  // "Nat. Commun." has the form of a name; people are not cut short so.
  if (!/\p{L}{2}\.(?:\s|$)/u.test(venue) && namesOnly(venue) !== null) return null;
  const title = bareTitle(parts.slice(0, from).join(' '));
  return /\p{L}{2}/u.test(title) ? { title, authors: [], year: Number(year), venue, certainty: 'likely' } : null;
}

/** Parted at commas and ends of sentences, not behind the abbreviations of "Appl. Phys. Lett.". */
function partsOf(text: string): string[] {
  const parts: string[] = [];
  for (const piece of text.split(/(?<=[,.?!])\s+/)) {
    const before = /([\p{L}\d]+)\.$/u.exec(parts.at(-1) ?? '')?.[1];
    if (before !== undefined && isAbbreviation(before)) parts.push(`${parts.pop()} ${piece}`);
    else parts.push(piece);
  }
  return parts;
}

/** The part with which the venue begins: the last, unless an earlier one begins it or the last one ends a series. */
function venueFrom(parts: readonly string[]): number {
  const started = parts.findIndex((part, at) => at > 0 && venueStart.test(part));
  if (started > 0) return started;
  const last = parts.length - 1;
  // "Electronic Publishing—Origination, Dissemination, and Design", "Gender, work & organization"
  if (/^(?:and|&)\s/i.test(parts[last]!)) return last - 2;
  return /^\p{Ll}+\s/u.test(parts[last]!) ? last - 1 : last;
}
