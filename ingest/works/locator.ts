/** Finds a work without its title, as citation indexes do: by first author, year, source, volume and first page. */

import { fold } from '../../graph/model/folding.ts';
import { memoize } from '../../graph/model/memoize.ts';
import type { SourceReference } from '../evidence.ts';
import type { Comparable } from './compare.ts';

export interface Locator {
  /** Equal for all mentions of one work; null when too little is known. */
  readonly key: string | null;
  /** The letters of the source, which may be abbreviated. */
  readonly source: string;
  readonly print: NonNullable<SourceReference['print']>;
}

/** Of a surname only the end is reliable: "van Eck" is also "VANECK". */
const surnameLetters = 3;
/** Abbreviations may add to the end of a name: "P NATL ACAD SCI USA". */
const sourceLetters = 8;

const lettersOf = memoize((venue) => fold(venue).replaceAll(' ', ''));

export function toLocator(
  { authors, venue, print }: Pick<SourceReference, 'authors' | 'venue' | 'print'>,
  { authors: { surnames }, year, normalized }: Comparable,
): Locator | undefined {
  if (print === undefined) return undefined;
  const source = lettersOf(venue ?? '');
  const [surname] = surnames;
  if (surname === undefined || year === null || source === '') return { key: null, source, print };
  const [volume = '', page] = [print.volume, print.pages].map((text) => /[1-9]\d*/.exec(text ?? '')?.[0]);
  if (page !== undefined)
    return { key: `at:${surname.slice(-surnameLetters)} ${year} ${volume} ${page}`, source, print };
  // A book has its abbreviated title as its source.
  const isBook = volume === '' && normalized === '';
  return { key: isBook ? `at:${authors[0]!.name[0]} ${surname} ${year} ${source}` : null, source, print };
}

export function isSameLocation(a: Locator | undefined, b: Locator | undefined): boolean {
  if (!a?.key || a.key !== b?.key) return false;
  return abbreviates(a.source, b.source) || abbreviates(b.source, a.source);
}

export function abbreviates(short: string, long: string): boolean {
  let from = 0;
  return [...short.slice(0, sourceLetters)].every((letter) => (from = long.indexOf(letter, from) + 1) > 0);
}
