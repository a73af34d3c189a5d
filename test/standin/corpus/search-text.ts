/** OpenAlex's search syntax: words, "phrases", parentheses, and AND, OR and NOT in upper case. */

import { searchWords } from '../../../graph/model/folding.ts';
import { distinctWords, stem } from '../../../graph/model/words.ts';

export const stemmed = (text: string): string => ` ${searchWords(text).map(stem).join(' ')} `;

type Test = (stemmedText: string) => boolean;

/** As in Lucene, operators have no precedence: OR makes its two neighbours optional, and any other clause is required. */
export function parseSearch(text: string): Test {
  const tokens = text.match(/"[^"]*"|[()]|[^\s()"]+/g) ?? [];
  const group = (): Test => {
    const clauses: { test: Test; occurs: 'must' | 'should' | 'not' }[] = [];
    let operator = 'AND';
    for (let token = tokens.shift(); token !== undefined && token !== ')'; token = tokens.shift()) {
      if (/^(?:AND|OR|NOT)$/.test(token)) {
        operator = token;
        continue;
      }
      const parts = token.startsWith('"') ? [stemmed(token)] : distinctWords(token).map((word) => ` ${word} `);
      if (token !== '(' && parts.length === 0) continue;
      if (operator === 'OR' && clauses.at(-1)?.occurs === 'must') clauses.at(-1)!.occurs = 'should';
      const test: Test = token === '(' ? group() : (own) => parts.every((part) => own.includes(part));
      clauses.push({ test, occurs: operator === 'OR' ? 'should' : operator === 'NOT' ? 'not' : 'must' });
      operator = 'AND';
    }
    const [must, should, not] = ['must', 'should', 'not'].map((how) => clauses.filter(({ occurs }) => occurs === how));
    return (own) =>
      !not.some(({ test }) => test(own)) &&
      (must.length > 0 ? must.every(({ test }) => test(own)) : should.some(({ test }) => test(own)));
  };
  return group();
}
