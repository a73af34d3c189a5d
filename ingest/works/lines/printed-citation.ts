/** A citation as printed, made ready to look for known titles, names and numbers in it. */
import { foldLetters } from '../../../graph/model/folding.ts';
import { withoutMarkup } from '../../titles.ts';
import { surnamesAgree } from '../compare/surnames.ts';

export interface PrintedCitation {
  readonly text: string;
  /** Its letters and digits in a row, folded: words that a line end has broken are whole. */
  readonly letters: string;
  /** Where in `text` each of `letters` stands. */
  readonly places: readonly number[];
  /** Folded, in their order. */
  readonly words: readonly string[];
  /** Every number that may be a year. */
  readonly years: readonly number[];
}

/** A part of `text`; `end` is behind its last letter. */
export interface Stretch {
  readonly start: number;
  readonly end: number;
  /** Letters that are wrong, missing or too many. */
  readonly errors: number;
}

/** What is longer is no citation. */
const longestCitation = 2000;
/** Misread letters in a title: "rn" for "m" counts as two. */
const errorShare = 0.1;
const shortestMisread = 12;

export function toPrintedCitation(written: string): PrintedCitation {
  const text = withoutMarkup(written.slice(0, longestCitation)).replace(/\s+/g, ' ').trim();
  const places: number[] = [];
  let letters = '';
  for (let at = 0; at < text.length; at++) {
    const folded = text[at] === '&' ? 'and' : foldLetters(text[at]!).replace(/[^\p{L}\p{N}]/gu, '');
    letters += folded;
    for (let count = 0; count < folded.length; count++) places.push(at);
  }
  return {
    text,
    letters,
    places,
    words: foldLetters(text.replace(/(?<=\p{Ll})- (?=\p{Ll}{2})/gu, ''))
      .split(/[^\p{L}\p{N}]+/u)
      .filter((word) => word !== ''),
    years: (text.match(/(?<!\d)(?:1[89]|20)\d\d(?!\d)/g) ?? []).map(Number),
  };
}

/** Where a title, given as its letters in a row, stands as words of its own; misread letters are allowed. */
export function findTitle(citation: PrintedCitation, compact: string): Stretch | null {
  for (let at = citation.letters.indexOf(compact); at >= 0; at = citation.letters.indexOf(compact, at + 1)) {
    const stretch = toStretch(citation, at, at + compact.length, 0);
    if (isOfWholeWords(citation.text, stretch)) return stretch;
  }
  if (compact.length < shortestMisread) return null;
  const near = nearestStretch(citation.letters, compact, Math.max(1, Math.floor(compact.length * errorShare)));
  return near === null ? null : toStretch(citation, near.start, near.end, near.errors);
}

function toStretch({ places }: PrintedCitation, start: number, end: number, errors: number): Stretch {
  return { start: places[start]!, end: places[end - 1]! + 1, errors };
}

function isOfWholeWords(text: string, { start, end }: Stretch): boolean {
  const isLetter = (at: number) => /[\p{L}\p{N}]/u.test(text[at] ?? ' ');
  return !isLetter(start - 1) && !isLetter(end);
}

/**
 * The part of `text` with the fewest errors against `wanted`; the first of equals.
 *
 * Source: Sellers (1980), "The theory and computation of evolutionary distances". Cost: length of text × length of wanted.
 */
function nearestStretch(text: string, wanted: string, mostErrors: number) {
  let errors = Uint16Array.from({ length: wanted.length + 1 }, (_, at) => at);
  let starts = new Uint16Array(wanted.length + 1);
  let nextErrors = new Uint16Array(wanted.length + 1);
  let nextStarts = new Uint16Array(wanted.length + 1);
  let best: { start: number; end: number; errors: number } | null = null;
  for (let end = 1; end <= text.length; end++) {
    nextErrors[0] = 0;
    nextStarts[0] = end;
    for (let at = 1; at <= wanted.length; at++) {
      const replaced = errors[at - 1]! + (text.charCodeAt(end - 1) === wanted.charCodeAt(at - 1) ? 0 : 1);
      const added = errors[at]! + 1;
      const left = nextErrors[at - 1]! + 1;
      const fewest = Math.min(replaced, added, left);
      nextErrors[at] = fewest;
      nextStarts[at] = fewest === replaced ? starts[at - 1]! : fewest === added ? starts[at]! : nextStarts[at - 1]!;
    }
    [errors, nextErrors] = [nextErrors, errors];
    [starts, nextStarts] = [nextStarts, starts];
    const found = errors[wanted.length]!;
    if (found <= mostErrors && found < (best?.errors ?? Number.POSITIVE_INFINITY)) {
      best = { start: starts[wanted.length]!, end, errors: found };
    }
  }
  return best;
}

/** Whether a folded surname stands in the citation, perhaps misread, or cut by the page reader ("L AMPORT"). */
export function isNamed({ words, letters }: PrintedCitation, surname: string): boolean {
  if (words.includes(surname)) return true;
  if (surname.length >= 6 && letters.includes(surname)) return true;
  return surname.length >= 5 && words.some((word) => word.length >= 4 && surnamesAgree(word, surname));
}

/** "et al.", or names left out in the middle. */
export function namesOthers({ text }: PrintedCitation): boolean {
  return /\bet\.? al\b|\band others\b|\. \. \.|…/i.test(text);
}

/** Whether a word as printed is one of these surnames, or ends in one ("VanRenesse"). */
export function isSurname(word: string, surnames: readonly string[]): boolean {
  const folded = foldLetters(word).replace(/[^\p{L}]/gu, '');
  return folded.length >= 2 && surnames.some((surname) => folded.endsWith(surname));
}
