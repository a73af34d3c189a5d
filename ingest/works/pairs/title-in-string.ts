/**
 * Titles of known works inside reference strings in which no title was made out. A title counts if it is long and an author
 * and the year stand in the string too.
 */
import type { Comparable } from '../compare/compare.ts';
import { edgeLetters } from './shared-keys.ts';

/**
 * @param string normalized as a title is
 * @returns whether the string names the work; shorter titles stand in too many strings by chance
 */
export function isNamedIn({ compact, year, authors }: Comparable, string: string): boolean {
  if (compact.length < edgeLetters || !string.replaceAll(' ', '').includes(compact)) return false;
  const words = string.split(' ');
  if (!authors.surnames.some((surname) => words.includes(surname))) return false;
  const years = words.filter((word) => /^(?:19|20)\d\d$/.test(word)).map(Number);
  return year === null || years.length === 0 || years.some((printed) => Math.abs(printed - year) <= 2);
}
