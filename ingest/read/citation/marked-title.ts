/** Titles that a link, bold print or their place marks, and lines that are citations without any mark. */
import type { CitationReading } from '../entry/read-item.ts';
import { namesOnly, readNames } from './names.ts';
import { authorsOf, isFollowedByTitle, openingOf } from './opening.ts';
import { isVenue, yearPattern } from './publication.ts';
import { namesBehindTitle, readCitation, venueBehindTitle, withNamesFirst } from './read-citation.ts';
import { type Lead, readLead, readTail } from './tail.ts';
import { bareTitle } from './title-end.ts';

const longestTitle = 1000;

/** The reading of a line that shows authors, or venue and year, as citations do; null for everything else. */
export function citationIn(text: string): CitationReading | null {
  if (text.length > longestTitle || namesOnly(text) !== null) return null;
  const { readings, text: citation } = readCitation(text.replace(/^see(?: also)?:?\s+/i, ''), { kind: 'list' });
  const [first, ...alternatives] = readings;
  const lead = first?.authors.length === 0 ? leadIn(text) : null;
  if (lead !== null) return { ...lead.lead, title: unquoted(lead.title), certainty: 'likely' };
  if (first === undefined || !isCitation(first)) return null;
  return { ...first, ...{ text: citation, ...(alternatives.length === 0 ? {} : { alternatives }) } };
}

/** "[SOSP'07] Title", "Adya 1999: Title". */
function leadIn(text: string): { readonly lead: Lead; readonly title: string } | null {
  const found =
    /^(\[[^\]]{2,30}\])\s+(?=\S)/.exec(text) ??
    new RegExp(`^(.{2,80}?[,\\s]+\\(?${yearPattern}\\)?)\\s*:\\s+(?=\\S)`).exec(text);
  const lead = found === null ? null : readLead(found[1]!);
  return lead === null ? null : { lead, title: text.slice(found![0].length) };
}

function isCitation({ title, authors, year, venue, print, certainty }: CitationReading): boolean {
  if (certainty === 'guess' || /^\p{Ll}+\s/u.test(title)) return false;
  // "Examples of this are works by Turing and Shannon."
  if (year === null && certainty !== 'stated' && /\b(?:is|are|was|were)\b/.test(title)) return false;
  if (authors.length > 0) return title !== '' || print !== undefined;
  return year !== null && title.includes(' ') && (print !== undefined || (venue !== null && isVenue(venue)));
}

/** A title that a link, bold print or the place marks as one, with what may stand around it: "Distributed Algorithms, Nancy Lynch". */
export function readMarkedTitle(written: string): CitationReading {
  const text = unlabeled(written);
  if (text.length > longestTitle) return { title: text, authors: [], year: null, venue: null };
  const plain: CitationReading = { title: unquoted(text), authors: [], year: null, venue: null, certainty: 'stated' };
  const lead = leadIn(text);
  if (lead !== null) return { ...readMarkedTitle(lead.title), ...lead.lead };
  // "[Howard, Malkhi, and Spiegelman](…)" names its paper by the authors.
  const only = namesOnly(text);
  if (only !== null && (only.names.length > 1 || only.hasMore)) return { ...plain, title: '', ...authorsOf(only) };
  const people = readNames(text);
  if (people !== null && people.evidence >= 2 && isFollowedByTitle(text, people))
    return withNamesFirst(text, openingOf(text, people));
  const behind = namesBehindTitle(text);
  if (behind !== null && behind.evidence >= 2) return { ...behind.reading, title: unquoted(behind.reading.title) };
  const published = venueBehindTitle(text);
  if (published !== null && isVenue(published.venue!)) return published;
  const bracketed = /\s*[([][^()[\]]{1,90}[)\]]\s*\.?$/.exec(text);
  const tail = bracketed === null || bracketed.index === 0 ? null : readTail(bracketed[0]);
  if (tail === null || (tail.year === null && tail.authors.length === 0)) return plain;
  const { year, venue } = tail;
  return {
    ...readMarkedTitle(text.slice(0, bracketed!.index)),
    ...(tail.authors.length === 0 ? {} : authorsOf(tail)),
    year,
    venue,
  };
}

/** "Title (pdf)" without its label. */
function unlabeled(text: string): string {
  return text.trim().replace(/\s*[[(（]\s*(?:paper|pdf|html|free)\s*[)）\]]\s*$/i, '');
}

/** Without quotes, brackets of book titles, and punctuation that closes a sentence. */
export function unquoted(text: string): string {
  let bare = text.trim();
  for (let before = ''; before !== bare; ) {
    before = bare;
    bare = bare
      .replace(/^[\s《〈「『“”"<]+([^《〈「『“”"<>》〉」』]*)[\s》〉」』“”">]+$/s, '$1')
      .replace(/^["“'‘*_\s]+(?=\p{L}[^"”'’]*$)/u, '');
    bare = bareTitle(bare.replace(/\s[-–]\s[A-Z]{2,6}$/, ''));
  }
  return bare;
}
