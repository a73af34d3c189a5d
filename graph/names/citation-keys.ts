/** How a citation key `surnameYEARword` is made: `lamport1998part`. The library assigns each key once and stores it. */
import { createRequire } from 'node:module';
import { fold, isAscii } from '../model/folding.ts';
import { type CslName, toCslNames } from '../model/name-parts.ts';
import type { StoredPaper } from '../model/paper.ts';

const stopWords = new Set('a an the on of in for to and at by from with is are or as'.split(' '));
/** Scripts without spaces would otherwise put a whole title into the key. */
const maxTransliterated = 16;

/** The key that a paper gets if no other paper has it. Other scripts than Latin are transliterated. */
export function baseKey({ authors, year, title }: Pick<StoredPaper, 'authors' | 'year' | 'title'>): string {
  const [first] = toCslNames(authors.slice(0, 1));
  if (isAscii(authors[0]?.name ?? '')) return keyFromParts(first, year, transliterated(title));
  const parts = Object.entries(first ?? {}).map(([part, text]) => [part, transliterated(text)]);
  return keyFromParts(Object.fromEntries(parts), year, transliterated(title));
}

/** Uses Latin letters and digits only. A surname includes its particle; an organization gives its first significant word. */
export function keyFromParts(author: CslName | undefined, year: number | null, title: string): string {
  const { literal, family = '', 'non-dropping-particle': particle = '' } = author ?? {};
  const name = literal === undefined ? latinWords(particle + family).join('') : significantWord(literal);
  return `${name || 'anon'}${year ?? 'nd'}${significantWord(title)}`;
}

/** The keys to try for a base, by number: the base itself, then with `a` to `z`, `aa`, `ab` and so on. */
export function numberedKey(base: string, number: number): string {
  if (number === 0) return base;
  return numberedKey(base, Math.floor((number - 1) / 26)) + String.fromCharCode(97 + ((number - 1) % 26));
}

/** Keys in use. BibTeX ignores case in keys. */
export class TakenKeys {
  readonly #taken = new Set<string>();
  readonly #next = new Map<string, number>();

  /** @returns false if the key was taken already */
  take(key: string): boolean {
    return this.#taken.size < this.#taken.add(key.toLowerCase()).size;
  }

  /** Takes the first free `numberedKey`. */
  takeNext(base: string): string {
    let number = this.#next.get(base) ?? 0;
    while (!this.take(numberedKey(base, number))) number++;
    this.#next.set(base, number + 1);
    return numberedKey(base, number);
  }
}

/** Whether LaTeX can cite the key, and both BibTeX and biber read it. */
export function isUsableKey(key: string): boolean {
  return /^[^\s\p{C},{}()"#%\\~=]{1,200}$/u.test(key);
}

function significantWord(text: string): string {
  const words = latinWords(text);
  return words.find((word) => !stopWords.has(word)) ?? words[0] ?? '';
}

function latinWords(text: string): string[] {
  return (
    fold(text)
      .replace(/[^a-z0-9 ]/g, '')
      .match(/\S+/g) ?? []
  );
}

let anyAscii: ((text: string) => string) | undefined;

/** Loads its tables, 500 kB, on first use. */
export function toAscii(text: string): string {
  anyAscii ??= (createRequire(import.meta.url)('any-ascii') as typeof import('any-ascii')).default;
  return anyAscii(text);
}

function transliterated(text: string): string {
  if (isAscii(text)) return text;
  return text.replace(/(?:[^\P{L}\p{Script=Latin}]\p{M}*)+/gu, (word) => toAscii(word).slice(0, maxTransliterated));
}
