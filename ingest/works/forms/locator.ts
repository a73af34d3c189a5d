/** Finds a work without its title, as citation indexes do: by first author, year, source, volume and first page. */

import { fold } from '../../../graph/model/folding.ts';
import { surname as familyOf } from '../../../graph/model/name-parts.ts';
import type { SourceReference } from '../../evidence.ts';
import type { Comparable } from '../compare/compare.ts';

export interface Locator {
  /** Equal for all mentions of one work; null when too little is known. */
  readonly key: string | null;
  /** The same from the start of a long surname, which old references cut: "LINDQVIS.KA". */
  readonly cutKey?: string | undefined;
  /** Surname and first initial, where volume and page are telling enough to do without the source. */
  readonly author?: string | undefined;
  /** The letters of the source, which may be abbreviated. */
  readonly source: string;
  readonly print: NonNullable<SourceReference['print']>;
}

/** Of a surname only the end is reliable: "van Eck" is also "VANECK". */
const surnameLetters = 3;
const cutLetters = 8;
/** Abbreviations may add to the end of a name: "P NATL ACAD SCI USA". */
const sourceLetters = 8;

const lettersOf = (text: string) => fold(text).replaceAll(' ', '');

export function toLocator(
  { authors, venue, print }: Pick<SourceReference, 'authors' | 'venue' | 'print'>,
  { authors: { surnames }, year, normalized }: Comparable,
): Locator | undefined {
  if (print === undefined) return undefined;
  const source = lettersOf(venue ?? '');
  const [surname] = surnames;
  if (surname === undefined || year === null || source === '') return { key: null, source, print };
  const [volume = '', page] = [print.volume, print.pages].map((text) => /[1-9]\d*/.exec(text ?? '')?.[0]);
  const { name } = authors[0]!;
  // Only a form without title keeps the particle: "VANMAANE.J" is Van Maanen.
  const start = (normalized === '' ? lettersOf(familyOf(name)) : surname).slice(0, cutLetters);
  // A book has its abbreviated title as its source.
  if (page === undefined && (volume !== '' || normalized !== '')) return { key: null, source, print };
  const [who, where] =
    page === undefined ? [`${name[0]} ${surname}`, source] : [surname.slice(-surnameLetters), `${volume} ${page}`];
  return {
    key: `at:${who} ${year} ${where}`,
    cutKey: start.length === cutLetters ? `cut:${start} ${year} ${where}` : undefined,
    author: volume !== '' && Number(page) > 1 ? `${fold(name)[0]} ${surname}` : undefined,
    source,
    print,
  };
}

/** Databases may name other sources: one the series and the other the book, or a journal by another abbreviation. */
export function isSameLocation(a: Locator | undefined, b: Locator | undefined): boolean {
  if (!a?.key || !b?.key || (a.key !== b.key && (a.cutKey === undefined || a.cutKey !== b.cutKey))) return false;
  return (
    (a.author !== undefined && a.author === b.author) ||
    abbreviates(a.source, b.source) ||
    abbreviates(b.source, a.source)
  );
}

export function abbreviates(short: string, long: string): boolean {
  let from = 0;
  return [...short.slice(0, sourceLetters)].every((letter) => (from = long.indexOf(letter, from) + 1) > 0);
}
