/** Joins printed lines into running text: decides on hyphens at line ends, and repairs URLs and DOIs that a line end has split. */
import type { Line } from './lines.ts';

export class LineJoiner {
  /** The paper's words and hyphenated compounds in lower case. */
  readonly #words = new Set<string>();

  constructor(lines: readonly Line[]) {
    let isBroken = false;
    for (const { text } of lines) {
      const words = text.toLowerCase().match(/[a-zà-ž-]{3,}/g) ?? [];
      for (let at = isBroken ? 1 : 0; at < words.length; at++) this.#words.add(words[at]!);
      isBroken = text.endsWith('-');
    }
  }

  join(texts: readonly string[]): string {
    return texts.reduce((joined, text) => (joined === '' ? text : this.before(joined, text) + text), '');
  }

  /** `text` with the ending that it needs before `next`: a space, its hyphen, or neither. */
  before(text: string, next: string): string {
    const word = text.slice(text.lastIndexOf(' ') + 1).slice(-200);
    if (/https?:|www\.|\b10\.(?:\d{4}|$)|doi\./.test(word)) return continuesUrl(word, next) ? text : `${text} `;
    if (!/\S[-–—]$/.test(word)) return /[\u3040-\u9fff]$/.test(word) ? text : `${text} `;
    const left = /[A-Za-zÀ-žΑ-я-]+(?=-$)/.exec(word)?.[0];
    const right = /^[A-Za-zÀ-žΑ-я]+/.exec(next)?.[0];
    return left === undefined || right === undefined || this.#isCompound(left, right) ? text : text.slice(0, -1);
  }

  #isCompound(left: string, right: string): boolean {
    const has = (word: string) => this.#words.has(word.toLowerCase());
    if (has(left + right)) return false;
    if (has(`${left}-${right}`) || /^[A-Z][a-z]/.test(right)) return true;
    return left.length > 3 && right.length > 4 && has(left) && has(right);
  }
}

function continuesUrl(start: string, next: string): boolean {
  const word = next.split(/\s/, 1)[0]!;
  if (/^(?:https?:|doi:|[([]|\p{Lu}\p{L}+[:,]?$|(?:19|20)\d\d\.?$)/u.test(word) || /[,;]$/.test(start)) return false;
  if (word.startsWith('www.')) return start.endsWith('//');
  if (/^\(?10\.$/.test(start)) return /^\d{4,9}\//.test(word);
  return /[/:_=~-]$/.test(start) || /[\d/_]|\.\w|^(?:html?|pdf|org|com)\b/.test(word);
}
