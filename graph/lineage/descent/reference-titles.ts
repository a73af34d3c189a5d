/**
 * How much the title of one paper is like those of its references: cosines in which a word counts by its rarity in the field and
 * among the references, squared.
 */
import { larger } from '../arrays/bits.ts';
import { type TitleWords, titleHas } from '../facts/title-words.ts';

/** Working memory, filled for one paper at a time. By word: `base` plus the references that have it; less than `base` means none. */
const shared = { counts: new Int32Array(), base: 0, top: 0 };
/** Caches `Math.log(n)` at index n. */
const logarithms: number[] = [];
let fillings = 0;

export class ReferenceTitles {
  readonly #titles: TitleWords;
  readonly #paper: number;
  readonly #references: Uint32Array;
  /** Equals `fillings` while the working memory holds the counts for this paper. */
  #filling = -1;
  #ownWeight = 0;

  constructor(titles: TitleWords, paper: number, references: Uint32Array) {
    this.#titles = titles;
    this.#paper = paper;
    this.#references = references;
  }

  /** @param older one of the references */
  likenessTo(older: number): number {
    const { ofPaper } = this.#titles;
    let common = 0;
    for (let e = ofPaper.offsets[older]!; e < ofPaper.offsets[older + 1]!; e++) {
      if (!titleHas(ofPaper, this.#paper, ofPaper.targets[e]!)) continue;
      // Count the words only when two titles share one, which most do not.
      if (this.#filling !== fillings) this.#count();
      common += this.#weightOf(ofPaper.targets[e]!);
    }
    return common === 0 ? 0 : common / Math.sqrt(this.#ownWeight * this.#weightOfTitle(older));
  }

  #weightOf(word: number): number {
    const having = Math.max(0, shared.counts[word]! - shared.base);
    const weight = this.#titles.rarities[word]! * (logarithms[this.#references.length + 2]! - logarithms[having + 1]!);
    return weight * weight;
  }

  #weightOfTitle(paper: number): number {
    const { offsets, targets } = this.#titles.ofPaper;
    let sum = 0;
    for (let e = offsets[paper]!; e < offsets[paper + 1]!; e++) sum += this.#weightOf(targets[e]!);
    return sum;
  }

  #count(): void {
    const { length } = this.#references;
    const words = this.#titles.rarities.length;
    if (shared.counts.length < words || shared.top > 2 ** 29)
      Object.assign(shared, { counts: new Int32Array(words), top: 0 });
    while (logarithms.length < length + 3) logarithms.push(Math.log(logarithms.length));
    // Start above all former counts, instead of clearing them.
    shared.base = shared.top;
    shared.top += length;
    countWords(this.#titles.ofPaper, this.#references, shared.counts, shared.base);
    this.#filling = ++fillings;
    this.#ownWeight = this.#weightOfTitle(this.#paper);
  }
}

function countWords(
  { offsets, targets }: TitleWords['ofPaper'],
  papers: Uint32Array,
  counts: Int32Array,
  base: number,
): void {
  // Count the first words in a loop of their own. Its reads do not wait for each other, so all titles reach the cache together.
  for (let i = 0; i < papers.length; i++) {
    const e = offsets[papers[i]!]!;
    if (e < offsets[papers[i]! + 1]!) counts[targets[e]!] = larger(base, counts[targets[e]!]!) + 1;
  }
  for (let i = 0; i < papers.length; i++) {
    const end = offsets[papers[i]! + 1]!;
    for (let e = offsets[papers[i]!]! + 1; e < end; e++) counts[targets[e]!] = larger(base, counts[targets[e]!]!) + 1;
  }
}
