/** Typing errors in a title, told by comparing it word by word with the one that a source gives. */
import { fold } from '../../../graph/model/folding.ts';
import { capitalized } from '../../../graph/model/phrasing.ts';
import { typingErrors } from '../../../graph/questions/spelling.ts';

export interface Slip {
  readonly word: string;
  readonly right: string;
}

/** Empty when the titles are the same but for signs and spelling; null when they differ by more than typing errors. */
export function titleSlips(printed: string, own: string): readonly Slip[] | null {
  const words = wordsOf(printed);
  const compared = formsOf(own)
    .map(wordsOf)
    .filter(({ length }) => length === words.length)
    .map((right) => slipsIn(words, right));
  return compared.find((slips) => slips?.length === 0) ?? compared.find((slips) => slips !== null) ?? null;
}

/** Lists leave out what stands in brackets or behind a colon. */
function formsOf(title: string): string[] {
  const plain = title.replace(/\s*\([^()]*\)\s*$/, '');
  return [title, plain, plain.replace(/:\s.*$/s, '')];
}

function slipsIn(printed: readonly string[], own: readonly string[]): Slip[] | null {
  const pairs = printed.map((word, at) => ({ word, right: own[at]! }));
  const different = pairs.filter(({ word, right }) => americanSpelling(fold(word)) !== americanSpelling(fold(right)));
  const areSlips = different.every(({ word, right }) => typingErrors(fold(word), fold(right)) !== null);
  return areSlips ? different.map((pair) => ({ ...pair, right: asWritten(pair) })) : null;
}

function wordsOf(title: string): string[] {
  return title.match(/[\p{L}\p{N}'’]+/gu) ?? [];
}

/** "Decentralised" and "behaviour" are no errors. */
export function americanSpelling(word: string): string {
  return word
    .replace(/(?<=\w{3})is(?=(?:e[drs]?|ing|ations?)$)/, 'iz')
    .replace(/(?<=\w{2})our(?=s?$|ed$|ing$|able$)/, 'or')
    .replace(/tre(?=s?$)/, 'ter')
    .replace(/ll(?=ed$|ing$|er$)/, 'l')
    .replace(/ogue(?=s?$)/, 'og');
}

/** With a capital where the line has one. */
function asWritten({ word, right }: Slip): string {
  const isCapital = /^\p{Lu}/u.test(word);
  return isCapital ? capitalized(right) : right.charAt(0).toLowerCase() + right.slice(1);
}

/** Two digits that changed places, or one that is wrong: 1987 for 1978, 2011 for 2001. A later version is seldom ten years younger. */
export function isYearSlip(printed: number, right: number): boolean {
  const sorted = (year: number) => [...String(year)].sort().join('');
  return printed !== right && (sorted(printed) === sorted(right) || (printed - right) % 10 === 0);
}
