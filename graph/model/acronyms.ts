/**
 * Finds the acronyms that a text defines: "posttraumatic stress disorder (PTSD)", also the other way round.
 *
 * Source: Schwartz and Hearst, "A Simple Algorithm for Identifying Abbreviation Definitions in Biomedical Text", 2003.
 */
import { searchWords } from './folding.ts';

export interface Acronym {
  /** Folded, without a plural ending. */
  readonly short: string;
  /** Folded words. */
  readonly long: string;
}

const acronym = '([A-Za-z]{0,2}[A-Z][a-z\\d]{0,2}[A-Z][A-Za-z\\d]{0,6}?)s?';
const inParentheses = new RegExp(`\\(${acronym}[),;]|\\b${acronym} \\(([^(),;]{6,90})\\)`, 'g');
const maxLongLength = 100;

export function acronymsIn(text: string): Acronym[] {
  if (!text.includes('(')) return [];
  return [...text.matchAll(inParentheses)].flatMap(({ 1: after, 2: before, 3: inside, index }) => {
    const short = (after ?? before!).toLowerCase();
    const phrase =
      inside ??
      text
        .slice(Math.max(0, index - maxLongLength), index)
        .split(/[.,;:()]/)
        .at(-1)!;
    const long = longForm(
      short,
      searchWords(phrase)
        .slice(-short.length - 3)
        .join(' '),
    );
    return long?.includes(' ') && !long.split(' ').includes(short) ? { short, long } : [];
  });
}

/** The shortest end of a phrase that has the letters in order, the first of them at the start of a word. */
function longForm(short: string, phrase: string): string | undefined {
  let at = phrase.length;
  for (const letter of [...short.slice(1)].reverse()) {
    at = phrase.lastIndexOf(letter, at - 1);
    if (at < 1) return undefined;
  }
  const start = ` ${phrase}`.lastIndexOf(` ${short[0]}`, at - 1);
  return start < 0 ? undefined : phrase.slice(start);
}
