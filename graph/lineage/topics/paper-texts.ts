/**
 * What each paper says of itself, as a row of terms in reading order: title, keywords, abstract. There are no postings. One pass over
 * the rows finds words and phrases alike, and a change of the graph only copies rows.
 */

import { acronymsIn } from '../../model/acronyms.ts';
import { singular, stem, topicWords } from '../../model/words.ts';
import type { CompressedRows } from '../arrays/compressed-rows.ts';
import { growingUint32 } from '../arrays/growing-arrays.ts';
import { NameCollector, type NameIndex } from '../facts/name-index.ts';
import { termOf } from './terms.ts';

export interface PaperTexts {
  /** A 0 separates the title, each keyword and the abstract, so that no phrase spans two of them. */
  readonly terms: CompressedRows;
  /** How many entries at the start of each row are from the title and the keywords. */
  readonly headLengths: Uint8Array;
  /** The acronyms that each paper defines: see `definitionNames`. */
  readonly acronyms: NameIndex;
}

const maxHeadLength = 255;
/** Some sources put the whole paper where the abstract belongs. */
const maxAbstractLetters = 4000;

/** Takes papers in any order, each once. */
export class PaperTextsCollector {
  readonly #terms = growingUint32();
  readonly #acronyms = new NameCollector();
  readonly #starts: Uint32Array;
  readonly #lengths: Uint16Array;
  readonly #headLengths: Uint8Array;
  readonly #termOf = new Map<string, number>();

  constructor(paperCount: number) {
    this.#starts = new Uint32Array(paperCount);
    this.#lengths = new Uint16Array(paperCount);
    this.#headLengths = new Uint8Array(paperCount);
  }

  /** @param heads the title and the keywords */
  add(paper: number, heads: readonly string[], abstract = ''): void {
    const start = this.#terms.length;
    for (const head of heads) this.#push(head, start, maxHeadLength);
    this.#headLengths[paper] = this.#terms.length - start;
    this.#push(abstract.slice(0, maxAbstractLetters), start, 0xffff);
    this.#acronyms.add(paper, definitionNames([...heads, abstract.slice(0, maxAbstractLetters)]));
    this.#starts[paper] = start;
    this.#lengths[paper] = this.#terms.length - start;
  }

  #push(text: string, start: number, maxLength: number): void {
    const words = topicWords(text);
    const room = () => this.#terms.length - start < maxLength;
    if (words.length > 0 && this.#terms.length > start && room()) this.#terms.push(0);
    for (let at = 0; at < words.length && room(); at++) {
      let term = this.#termOf.get(words[at]!);
      if (term === undefined) this.#termOf.set(words[at]!, (term = termOf(words[at]!)));
      this.#terms.push(term);
    }
  }

  finish(): PaperTexts {
    const collected = this.#terms.toArray();
    const offsets = new Uint32Array(this.#starts.length + 1);
    const targets = new Uint32Array(collected.length);
    let size = 0;
    for (let paper = 0; paper < this.#starts.length; paper++) {
      const start = this.#starts[paper]!;
      for (let at = 0; at < this.#lengths[paper]!; at++) targets[size++] = collected[start + at]!;
      offsets[paper + 1] = size;
    }
    return {
      terms: { offsets, targets },
      headLengths: this.#headLengths,
      acronyms: this.#acronyms.finish(this.#starts.length),
    };
  }
}

/** Names each definition once to look up the acronym, and once to look up the long form. */
function definitionNames(texts: readonly string[]): string[] {
  const names = texts.flatMap(acronymsIn).flatMap(({ short, long }) => {
    const words = topicWords(long);
    return [`${singular(short)} for ${words.join(' ')}`, `${longFormKey(words)} as ${singular(short)}`];
  });
  return [...new Set(names)];
}

/** The same for "post-traumatic stress disorders" and "posttraumatic stress disorder". Only some stems lose a final "e". */
export function longFormKey(words: readonly string[]): string {
  return words.map(stem).join('').replaceAll('e', '');
}
