/** Where and when something was published, as it stands behind a title: venue, year, volume, issue, pages. */

import type { PrintDetails } from '../../../graph/model/paper.ts';
import { readNumbers } from '../../../graph/names/printed-numbers.ts';
import { titleWords, wordEnding } from './known-words.ts';

export const yearPattern = '(?:1[6-9]\\d\\d|20[0-4]\\d)';

const anyYear = new RegExp(`(?<![\\d/.:–-])${yearPattern}(?![\\d/]|[-–]\\d)`, 'g');
const bracketedYear = new RegExp(`\\(([^()]{0,60}[\\s,])?(${yearPattern})[a-z]?\\)`, 'g');

/** The year in brackets, else the last one behind the title, else the last in the whole text. */
export function yearIn(rest: string, whole = ''): number | null {
  const bracketed = [...rest.matchAll(bracketedYear)].at(-1)?.[2];
  const last = bracketed ?? [...rest.matchAll(anyYear)].at(-1)?.[0] ?? [...whole.matchAll(anyYear)].at(-1)?.[0];
  return last === undefined ? null : Number(last);
}

/** Volume, issue and pages of what stands behind a title; undefined when none is printed. */
export function printIn(rest: string): PrintDetails | undefined {
  const numbers = readNumbers(rest);
  return Object.keys(numbers).length === 0 ? undefined : numbers;
}

const venueWords =
  /\b(?:proc(?:eedings|s)?\b|conf(?:erence)?\b|symp(?:osium)?\b|workshop|journal|transactions|trans\.|letters|lett\.|review|rev\.|magazine|bulletin|bull\.|annals|ann\.|acta|archives?|arch\.|commun(?:ications|\.)|quarterly|advances|lecture notes|arxiv|corr|preprint|press|springer|elsevier|wiley|j\.|phys\.|chem\.|nature|science|zeitschrift|revue|cell|lancet|physica|usenix|ieee|acm|siam)(?![\p{L}])/iu;

/** "OSDI", "Phys. Rev. Lett.", "Journal of the ACM": what names a venue by its form or its words. */
export function isVenue(text: string): boolean {
  const words = text.trim().split(/\s+/);
  if (words.length > 25) return false;
  if (venueWords.test(text)) return true;
  // Acronyms, also "NeurIPS", "EuroSys" and "ICLR Workshop".
  const acronyms = words.filter((word) => /^[\p{Lu}\d][\p{L}\d]*\p{Lu}[\p{L}\d/&'’-]*[,.]?$/u.test(word));
  return acronyms.length * 2 >= words.length || isAbbreviated(words);
}

/** "Phys", "Instrum", "J": a word that a full stop cuts short, as far as its form tells. */
export function isAbbreviation(word: string): boolean {
  return (
    /^\p{Lu}\p{L}{0,8}$/u.test(word) && !titleWords.has(word.toLowerCase()) && !wordEnding.test(word.toLowerCase())
  );
}

/** "Appl. Phys. Lett.", "Nucl. Instrum. Methods": mostly short words with a full stop. */
function isAbbreviated(words: readonly string[]): boolean {
  const cut = words.filter((word) => /^\p{Lu}\p{L}{0,8}\.,?$/u.test(word));
  return cut.length > 0 && cut.length * 2 >= words.filter((word) => /^\p{Lu}/u.test(word)).length;
}
