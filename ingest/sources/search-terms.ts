/** The words of a topic as a search: "phrases", parentheses, and AND, OR and NOT in upper case, applied from left to right. */

import { StemmaError } from '../../graph/model/errors.ts';
import { searchWords } from '../../graph/model/folding.ts';
import { distinctWords, stem } from '../../graph/model/words.ts';

export type SearchTerms =
  | { readonly words: string; readonly isPhrase: boolean }
  | { readonly operator: 'AND' | 'OR' | 'NOT'; readonly left: SearchTerms; readonly right: SearchTerms };

const operators = ['AND', 'OR', 'NOT'] as const;

/** Without operators or quotes, parentheses are part of the words. */
const hasSyntax = (text: string): boolean => /["“]|\b(?:AND|OR|NOT)\b/.test(text);

/** Parses a topic into a tree of terms. @throws StemmaError `bad-input` for an open parenthesis or a missing operand */
export function parseTerms(text: string): SearchTerms {
  if (!hasSyntax(text)) return { words: text, isPhrase: false };
  const parts = text.replace(/[“”]/g, '"').split(/("[^"]*"|[()]|(?<![^\s()"])(?:AND|OR|NOT)(?![^\s()"]))/);
  const tokens = parts.map((part) => part.trim()).filter((part) => /^[()]$|[\p{L}\p{N}]/u.test(part));
  const operatorNext = () => operators.find((one) => one === tokens[0]);
  const invalid = (problem: string) =>
    new StemmaError('bad-input', `The topic ${problem}.`, {
      hint: 'Write it as in "topic: (vision OR image) transformer NOT power". In lower case, and, or and not are words.',
    });
  const operand = (): SearchTerms => {
    if (tokens.length === 0 || tokens[0] === ')' || operatorNext())
      throw invalid('lacks words beside an operator or parenthesis');
    const token = tokens.shift()!;
    if (token !== '(') return { words: token.replaceAll('"', '').trim(), isPhrase: /^".*"$/.test(token) };
    const inner = sequence();
    if (tokens.shift() !== ')') throw invalid('does not close a parenthesis');
    return inner;
  };
  const sequence = (): SearchTerms => {
    let left = operand();
    while (tokens.length > 0 && tokens[0] !== ')') {
      let operator: (typeof operators)[number] | undefined = operatorNext();
      if (operator !== undefined) tokens.shift();
      if (operator === 'AND' && tokens[0] === 'NOT') operator = tokens.shift() as 'NOT';
      left = { operator: operator ?? 'AND', left, right: operand() };
    }
    return left;
  };
  const terms = sequence();
  if (tokens.length > 0) throw invalid('closes a parenthesis that it did not open');
  return terms;
}

/** Expands the terms into at most eight plain searches: "(a OR b) c" gives "a c" and "b c". Words after NOT are left out. */
export function alternativesOf(terms: SearchTerms): string[] {
  if ('words' in terms) return [terms.words];
  const [left, right] = [alternativesOf(terms.left), alternativesOf(terms.right)];
  if (terms.operator === 'NOT') return left;
  const all = terms.operator === 'OR' ? [...left, ...right] : left.flatMap((a) => right.map((b) => `${a} ${b}`));
  return all.slice(0, 8);
}

const stems = (text: string): string => ` ${searchWords(text).map(stem).join(' ')} `;

/** Applies the terms to a text, for sources that know no operators. Of three plain words that are wanted, one may be missing. */
export function fitsTerms(terms: SearchTerms, text: string, isExcluded = false): boolean {
  if ('operator' in terms) {
    const { operator, left, right } = terms;
    const [first, second] = [
      fitsTerms(left, text, isExcluded),
      fitsTerms(right, text, isExcluded || operator === 'NOT'),
    ];
    return operator === 'OR' ? first || second : first && second === (operator === 'AND');
  }
  if (terms.isPhrase) return stems(text).includes(stems(terms.words));
  const [wanted, own] = [distinctWords(terms.words), new Set(distinctWords(text))];
  return wanted.filter((word) => !own.has(word)).length <= (isExcluded ? 0 : Math.floor(wanted.length / 3));
}
