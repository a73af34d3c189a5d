/**
 * How much the title of one paper is like those of its references: cosines in which a word counts by its rarity in the field and
 * among the references, squared.
 */
import type { TitleWords } from './title-words.ts';

/** By word: twice the references that have it, plus one if the paper itself has it. All zero between calls. */
let counts = new Uint32Array();
/** Caches `Math.log(n)` at index n. */
const logarithms: number[] = [];

export class ReferenceTitles {
  readonly #titles: TitleWords;
  readonly #references: Uint32Array;
  readonly #own: Uint32Array;
  /** By place in `references`; made when two titles share a word, which most do not. */
  #likenesses: readonly number[] | undefined;

  constructor(titles: TitleWords, paper: number, references: Uint32Array) {
    const { offsets, targets } = titles.ofPaper;
    this.#titles = titles;
    this.#references = references;
    this.#own = targets.subarray(offsets[paper]!, offsets[paper + 1]!);
  }

  /** @param place in `references` */
  likenessTo(place: number): number {
    if (this.#likenesses !== undefined) return this.#likenesses[place]!;
    const { offsets, targets } = this.#titles.ofPaper;
    const older = this.#references[place]!;
    let isAlike = false;
    for (let e = offsets[older]!; e < offsets[older + 1]! && !isAlike; e++) isAlike = has(this.#own, targets[e]!);
    if (!isAlike) return 0;
    this.#likenesses = this.#compare();
    return this.#likenesses[place]!;
  }

  #compare(): number[] {
    const {
      rarities,
      ofPaper: { offsets, targets },
    } = this.#titles;
    const references = this.#references;
    if (counts.length < rarities.length) counts = new Uint32Array(rarities.length);
    while (logarithms.length < references.length + 3) logarithms.push(Math.log(logarithms.length));
    this.#count(1);
    const weightOf = (word: number): number => {
      const weight = rarities[word]! * (logarithms[references.length + 2]! - logarithms[(counts[word]! >>> 1) + 1]!);
      return weight * weight;
    };
    const own = this.#own.reduce((sum, word) => sum + weightOf(word), 0);
    const likenesses: number[] = [];
    for (let place = 0; place < references.length; place++) {
      const start = offsets[references[place]!]!;
      const end = offsets[references[place]! + 1]!;
      let shared = 0;
      for (let e = start; e < end; e++) if (counts[targets[e]!]! & 1) shared += weightOf(targets[e]!);
      let all = 0;
      for (let e = start; e < end && shared > 0; e++) all += weightOf(targets[e]!);
      likenesses.push(shared === 0 ? 0 : shared / Math.sqrt(own * all));
    }
    this.#count(-1);
    return likenesses;
  }

  /** Adds the words of all titles to `counts`, or takes them out again. */
  #count(sign: 1 | -1): void {
    const { offsets, targets } = this.#titles.ofPaper;
    const references = this.#references;
    const table = counts;
    for (let i = 0; i < this.#own.length; i++) table[this.#own[i]!]! += sign;
    for (let place = 0; place < references.length; place++) {
      const end = offsets[references[place]! + 1]!;
      for (let e = offsets[references[place]!]!; e < end; e++) table[targets[e]!]! += 2 * sign;
    }
  }
}

/** A loop: titles are short, and `includes` of typed arrays is not. */
function has(words: Uint32Array, wanted: number): boolean {
  for (let i = 0; i < words.length; i++) if (words[i] === wanted) return true;
  return false;
}
