/** Authors, year and venue from the slots around a title, and what is left as the curator's own words. */
import { namesOnly } from '../citation/names.ts';
import { isVenue, yearIn } from '../citation/publication.ts';
import { citedIn, readTail, venueOf } from '../citation/tail.ts';
import type { CitationReading } from '../entry/read-item.ts';
import { withoutIdentifiers } from '../entry/written-identifiers.ts';
import { hasWords, tidy } from './content.ts';
import { arePeople, hasAcronym, isPublication, peopleIn, undated, wordsOf, yearOf } from './phrases.ts';
import { otherField } from './slot-title.ts';

export type Fields = Pick<CitationReading, 'authors' | 'hasMoreAuthors' | 'year' | 'venue'>;

export const noFields: Fields = { authors: [], year: null, venue: null };

/** Fills in what is not known yet. */
export function withFields<T extends Fields>(known: T, { authors, hasMoreAuthors, year, venue }: Fields): T {
  const people = known.authors.length > 0 ? {} : { authors, ...(hasMoreAuthors === true ? { hasMoreAuthors } : {}) };
  return { ...known, ...people, year: known.year ?? year, venue: known.venue ?? venue };
}

/** Reads the fields that a slot begins with; `rest` is the text after them. */
export function readFields(written: string): { readonly fields: Fields; readonly rest: string } {
  const [key = '', name = ''] = /^([^:：]{2,20})[:：]/.exec(written) ?? [];
  const text = tidy(withoutIdentifiers(written.slice(otherField.test(name) ? key.length : 0)));
  if (!hasWords(text)) return { fields: noFields, rest: hasWords(written) ? '' : written };
  const bare = text.replace(/^[\s,.;:|–—-]+/, '').replace(/(?<![\s,;:|[(“"–—-])[\s,;:|[(“"–—-]+$/, '');
  const cited = citedIn(bare.replace(/^see(?: also)? /i, ''));
  if (cited !== null && !isVenueName(undated(bare))) return { fields: { ...cited, venue: null }, rest: '' };
  const tail = tailIn(text) ?? beforeEtAl(text);
  const rest = tail === null ? written : `${text.slice(tail.length)} `;
  const whole = hasWords(rest) ? wholeField(bare) : null;
  if (whole !== null || tail === null) return { fields: whole ?? noFields, rest: whole === null ? rest : '' };
  return isPublication(rest) ? { fields: withFields(tail, publication(rest)), rest: '' } : { fields: tail, rest };
}

function tailIn(text: string): (Fields & { readonly length: number }) | null {
  const tail = readTail(
    `,${text.replace(/^[\s,]*edited(?= by)|^[\s\])|”"]+/, (signs) => ' '.repeat(signs.length)).replace(/(?<![\s[(|])[\s[(|]+$/, '')}`,
  );
  if (tail === null) return null;
  const { authors, year, venue, hasMoreAuthors } = tail;
  const length = tail.length - 1;
  if (hasMoreAuthors) return { authors, hasMoreAuthors, year, venue, length };
  if (year === null && authors.length === 0 && yearOf(text.slice(0, length)) !== null) return null;
  // Without a date, words that merely have the form of names or of a venue are the curator's.
  if (year === null)
    return arePeople(authors, text) || (authors.length === 0 && wordsOf(text.slice(0, length)).length < 3)
      ? { authors, year, venue, length }
      : null;
  const isOneWord = authors.length === 1 && !authors[0]!.includes(' ');
  if (isOneWord && /^\s\p{Ll}/u.test(text.slice(length))) return null;
  // "NeurIPS 2021" has the form of a surname with a year.
  const isVenueOnly = authors.length === 1 && (isVenueName(authors[0]!) || hasAcronym(authors, text));
  return isVenueOnly ? { ...publication(text.slice(0, length)), year, length } : { authors, year, venue, length };
}

/** Whatever precedes "et al." are names, also those that are common words: "Alethea Power et al." */
function beforeEtAl(text: string): ReturnType<typeof tailIn> {
  const found = /^\P{L}*(?:by )?((?:\p{Lu}[\p{L}.'’-]*,? ){1,12})et\.? al\b\.?(?!['’]| \p{Ll}+ )/u.exec(text);
  if (found === null) return null;
  const authors =
    peopleIn(found[0])?.names ??
    found[1]!
      .replace(/,? $/, '')
      .split(', ')
      .map((name) => namesOnly(`${name}.`)?.names[0] ?? name);
  return { ...noFields, authors, hasMoreAuthors: true, length: found[0].length };
}

function isVenueName(name: string): boolean {
  return (
    !/[.,]|\bet al|\band\b|\b(?:Ma?c|De|Le|La|Di|Van|O['’])\p{Lu}\p{Ll}|\p{Ll}-\p{Lu}\p{Ll}/u.test(name) &&
    (isVenue(name) || isPublication(name))
  );
}

function wholeField(text: string): Fields | null {
  // Any words before a volume and a year are a journal.
  if (
    isPublication(text) ||
    /^\p{L}[\p{L}\s.&:,-]{2,80}\d[\d\s.,:()–-]{0,30}\((?:19|20)\d\d\)[\w\s.,:–-]{0,20}$/u.test(text)
  )
    return publication(text);
  const people = peopleIn(text);
  const isNamed =
    people !== null && (people.isSure || /\band\b|&/.test(text) || people.names.every((name) => name.includes(' ')));
  return isNamed ? { ...noFields, authors: people.names, ...(people.hasMore ? { hasMoreAuthors: true } : {}) } : null;
}

function publication(text: string): Fields {
  return {
    authors: [],
    year: yearIn(text) ?? yearOf(text),
    venue: venueOf(undated(text.replace(/\b(?:vol(?:ume)?|pp|pages)\b.*/i, ''))),
  };
}
