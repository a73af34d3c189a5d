/**
 * References of databases that mean one work although they print different things:
 *
 *   partial   first author, year and source agree, and one lacks the volume, the page or the end of a book's title
 *   edition   first author and title of a book agree, in different years
 */

import { fold } from '../../../graph/model/folding.ts';
import { memoize } from '../../../graph/model/memoize.ts';
import { toCslNames } from '../../../graph/model/name-parts.ts';
import { isEmptyWord } from '../../titles.ts';
import type { CitedPlace } from '../forms/cited-place.ts';
import type { Form } from '../forms/forms.ts';
import { hasIsbn, maxLength, type Place } from '../forms/source-kind.ts';
import { haveOpposedIdentifiers } from './record-rules.ts';

export type PlaceRule = 'partial' | 'edition';

/** Two forms that `placeRule` accepts share one of these. Complete references need not be compared with each other. */
export function placeKeys(form: Form): { readonly has: string[]; readonly asks: string[] } {
  const { place, comparable } = form;
  const [surname] = comparable.authors.surnames;
  const letter = place && wordsOf(place.name)[0]?.[0];
  if (!place || !letter || surname === undefined || comparable.year === null) return { has: [], asks: [] };
  const at = ` ${surname} ${comparable.year} ${letter}`;
  const [whole, part] = [`@whole${at}`, `@part${at}`];
  if (!isPartial(form)) return { has: [whole], asks: [part] };
  const book = place.kind === 'book' ? [`@book ${surname} ${letter}`] : [];
  return { has: [part, ...book], asks: [whole, part, ...book] };
}

function isPartial({ place, wholeString }: Form): boolean {
  return place!.kind === 'book' || (wholeString !== null && (place!.volume === undefined || place!.page === undefined));
}

/** The rule by which the two may be one work, or null. */
export function placeRule(a: Form, b: Form): PlaceRule | null {
  if (!a.place || !b.place || (a.record && b.record) || !(isPartial(a) || isPartial(b))) return null;
  const [one, other] = [a.place, b.place];
  if (a.comparable.authors.surnames[0] !== b.comparable.authors.surnames[0]) return null;
  const [mine, theirs] = [initialsOf(a), initialsOf(b)];
  if (!mine.startsWith(theirs) && !theirs.startsWith(mine)) return null;
  if (haveOtherIdentifiers(a, b)) return null;
  const areBooks = one.kind === 'book' && other.kind === 'book';
  if (a.comparable.year !== b.comparable.year)
    return areBooks && hasEditions(one) && hasEditions(other) && haveOneName(a, b) ? 'edition' : null;
  // A title beside the source names a part of it.
  const isChapter = ({ place, wholeString }: Form) => wholeString === null && place!.kind !== 'book';
  if (
    (isChapter(a) && other.kind === 'book' && b.wholeString === null) ||
    (isChapter(b) && one.kind === 'book' && a.wholeString === null)
  )
    return null;
  return !areElsewhere(one, other) && haveOneName(a, b) ? 'partial' : null;
}

/** Of the first author. The form of a reference with a title does not keep them. */
function initialsOf({ place, record, wholeString }: Form): string {
  return record === undefined && wholeString === null ? '' : fold(givenName(place!)).replace(/(\S)\S* ?/g, '$1');
}

/** Empty for an organization. */
function givenName({ author }: CitedPlace): string {
  return toCslNames(author === undefined ? [] : [author])[0]?.given ?? '';
}

/** Each edition of a book has a DOI of its own. */
export function haveOtherIdentifiers(a: Form, b: Form): boolean {
  const isEdition = ({ place, identifiers: { doi } }: Form) =>
    place?.kind === 'book' && doi !== undefined && hasIsbn(doi);
  return haveOpposedIdentifiers(a.identifiers, b.identifiers) && !(isEdition(a) && isEdition(b));
}

/** Both state a volume or a page, and it differs. */
export function areElsewhere(a: Place, b: Place): boolean {
  return (['volume', 'page'] as const).some(
    (part) => a[part] !== undefined && b[part] !== undefined && a[part] !== b[part],
  );
}

/** What appears year after year is another work each time, as is most of what an organization publishes. */
function hasEditions(place: CitedPlace): boolean {
  const { name } = place;
  if (!name.includes(' ') || /\b(?:rep|annual|yearbook|yb|outlook|census|(?:19|20)\d\d)\b/.test(name)) return false;
  return givenName(place) !== '' || /\b(?:lang|language|man|manual|guide?|hdb|handbook|software)\b/.test(name);
}

/** Word by word, one name abbreviates the other. The shorter may lack its end if it was cut, or its subtitle. */
export function haveOneName(a: Form, b: Form): boolean {
  const [one, other] = [toNamed(a), toNamed(b)];
  const [short, long] = one.words.length <= other.words.length ? [one, other] : [other, one];
  const agrees = (word: string, at: number) => {
    const theirs = long.words[at]!;
    return word.length <= theirs.length ? standsFor(word, theirs, short) : standsFor(theirs, word, long);
  };
  if (!short.words.every(agrees)) return false;
  const { length } = short.words;
  if (length === long.words.length || short.form.place!.isCut) return true;
  if (short.form.place!.kind !== 'book' || long.form.place!.kind !== 'book' || length < 2) return false;
  if (/\b(?:\d+|ii|iii|iv|vol|volume|part)\b/.test(long.words.slice(length).join(' '))) return false;
  if (long.form.wholeString === null) return wordsOf(long.form.comparable.main).length === length;
  return length > 2 || a.comparable.year === b.comparable.year;
}

interface Named {
  readonly form: Form;
  readonly words: readonly string[];
  readonly isAbbreviated: boolean;
}

function toNamed(form: Form): Named {
  const { name, kind } = form.place!;
  const isAbbreviated = kind !== 'book' || (form.wholeString !== null && name.length <= maxLength);
  return { form, words: wordsOf(name), isAbbreviated };
}

const edition = / (?:\d+(?:st|nd|rd|th)?|first|second|third|fourth|fifth|sixth|revised|rev) (?:ed|edn|edition)\b.*/;
/** Web of Science tells journals of one name apart by a place: "SCI REP-UK", "SENSORS-BASEL". */
const seat = / (?:uk|us|basel|london|switz|lausanne|ger|oxford|neth|amster|amsterdam|berlin|tokyo|blackwell)$/;

const wordsOf = memoize((name): readonly string[] =>
  name
    .replace(edition, '')
    .replace(seat, '')
    .split(' ')
    .filter((word) => !isEmptyWord(word)),
);

/** "ec" is "economic", "hdb" is "handbook", and "estimating" is a misprint of "estimation". */
function standsFor(short: string, long: string, { isAbbreviated }: Named): boolean {
  if (short === long || `${short}s` === long) return true;
  if (/^(?:\d+|[ivx]{2,})$/.test(long)) return false;
  if (short.length > 8 && long.startsWith(short.slice(0, -3))) return true;
  if (!isAbbreviated) return false;
  return (
    long.startsWith(short) ||
    (/^(?:hdb|fdn|natl|hlth|mgmt)$/.test(short) && new RegExp(`^${[...short].join('.*')}`).test(long))
  );
}
