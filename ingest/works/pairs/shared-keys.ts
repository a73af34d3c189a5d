/**
 * Which forms are worth comparing: those that share a key. A form's keys follow from it alone, never from what else is
 * known, so that merging piece by piece compares the same pairs as merging everything at once.
 */

import { type TitleNumeral, titleNumerals } from '../compare/numerals.ts';
import type { Form } from '../forms/forms.ts';
import { placeKeys } from './place-rule.ts';
import { rarestWords } from './word-table.ts';

/** Two forms share a key when one `asks` for a key that the other `has`. This is the same in both directions. */
export interface SharedKeys {
  readonly has: readonly string[];
  readonly asks: readonly string[];
}

/** How many of a title's rarest words are paired; measured with `npm run bench:matching`. */
const pairedWords = 4;
/** Letters at the beginning and end of a title; they find titles with words run together or a damaged beginning. */
export const edgeLetters = 18;
/** Words of a string at which a title may begin; longer strings are no references. */
const longestString = 100;

/** Forms that share one of these are one work unless something speaks against it. */
export function identityKeys(form: Form): string[] {
  const keys = ownKeys(form);
  for (const alias of form.record?.aliases ?? []) keys.push(alias);
  if (form.locator?.key) keys.push(form.locator.key);
  if (form.locator?.cutKey) keys.push(form.locator.cutKey);
  return keys;
}

/** The keys by which a decision names a form. */
export function ownKeys({ record, idKeys, titleId, wordsKey }: Form): string[] {
  const keys = [...idKeys, titleId];
  if (record !== undefined) keys.push(record.key);
  if (wordsKey !== null) keys.push(wordsKey);
  return keys;
}

/** Forms that share one of these are compared. */
export function pairKeys(form: Form): SharedKeys {
  const [title, place] = [titleKeys(form), placeKeys(form)];
  if (title.asks.length === 0) return place;
  return { has: title.has.concat(place.has), asks: title.asks.concat(place.asks) };
}

/**
 * Forms that share one of these may be one work by title. Titles with different numbers are two works, so the numbers stand
 * in the keys: "Study Number 12" is never compared with thousands of its kind. Only a title without subtitle is compared with
 * one whose subtitle has numbers of its own.
 */
export function titleKeys({ comparable, wholeString, locator }: Form): SharedKeys {
  // A reference that came in parts hides no title.
  if (wholeString !== null && locator === undefined) return keysOfString(wholeString);
  const { compact, main, skeleton, normalized } = comparable;
  if (compact === '') return { has: [], asks: [] };
  const beginning = compact.slice(0, edgeLetters);
  const numbers = numbersIn(comparable.numerals);
  const has = [`^${beginning}${numbers}`, `${compact.slice(-edgeLetters)}$${numbers}`];
  const words = rarestWords(skeleton || normalized, pairedWords).sort();
  words.forEach((word, at) => {
    for (const other of words.slice(at + 1)) has.push(`${word} ${other}${numbers}`);
  });
  const withoutSubtitle = main === normalized ? `${beginning}${numbers}` : mainKey(main);
  const [own, other] = main === normalized ? ['whole', 'main'] : ['main', 'whole'];
  return {
    has: [...has, `${own}:${withoutSubtitle}`, `known:${beginning}`],
    asks: [...has, `${other}:${withoutSubtitle}`, `in:${beginning}`],
  };
}

function mainKey(main: string): string {
  return `${main.replaceAll(' ', '').slice(0, edgeLetters)}${numbersIn(titleNumerals(main))}`;
}

/** Without years, which say when and not which. */
function numbersIn(numerals: readonly TitleNumeral[]): string {
  const numbers = numerals.filter(({ value }) => !/^(?:(?:19|20)\d\d|9\d)$/.test(value));
  return numbers
    .map(({ value }) => `#${value}`)
    .sort()
    .join('');
}

/** A string in which no title was made out may hold any title that begins at one of its words. */
function keysOfString(normalized: string): SharedKeys {
  const words = normalized.split(' ').slice(0, longestString);
  const beginnings = words.map((_, at) =>
    words
      .slice(at, at + edgeLetters)
      .join('')
      .slice(0, edgeLetters),
  );
  const whole = [...new Set(beginnings)].filter(({ length }) => length === edgeLetters);
  return { has: whole.map((text) => `in:${text}`), asks: whole.map((text) => `known:${text}`) };
}
