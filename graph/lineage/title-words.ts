/**
 * The words of titles as arrays, so that papers can be compared by what they are called and found by words. A word is folded
 * and without the commonest endings ("clocks" and "clock" are one); words that say nothing of a subject are left out.
 */
import { searchWords } from '../model/folding.ts';
import { stopWords } from './cluster-stop-words.ts';
import { type CompressedRows, transpose } from './compressed-rows.ts';
import { type GrowingArray, growingUint32 } from './growing-arrays.ts';

export interface TitleWords {
  readonly paperCount: number;
  /** The distinct words of each paper, in the order of its title. */
  readonly ofPaper: CompressedRows;
  readonly numberOf: ReadonlyMap<string, number>;
  /** BM25's weight of each word: the fewer papers have it, the more it says. Always above 0. */
  readonly rarities: Float64Array;
  /** Papers that have words at all. */
  readonly titled: number;
}

/** Finds papers by their words. */
export interface WordIndex extends TitleWords {
  /** The papers of each word, ascending. */
  readonly papersOf: CompressedRows;
}

/** @param titles by paper number; names under which a paper is known may follow its title. Null: unknown */
export function titleWords(titles: readonly (string | null)[]): TitleWords {
  const numberOf = new Map<string, number>();
  return collected(titles.length, numberOf, (paper, words) => {
    const title = titles[paper];
    if (title) for (const word of distinctWords(title)) words.push(numberIn(numberOf, word));
  });
}

/**
 * The words of papers that stand in one index or the other, as if all had been read at once.
 * @param placeOf the index of each paper, and its number there
 */
export function joinedTitleWords(
  indexes: readonly [TitleWords, TitleWords],
  paperCount: number,
  placeOf: (paper: number) => readonly [index: 0 | 1, paper: number],
): TitleWords {
  const numberOf = new Map<string, number>();
  const texts = indexes.map((index) => [...index.numberOf.keys()]);
  /** One more than the new number, by index and number there. */
  const numbers = texts.map(({ length }) => new Uint32Array(length));
  return collected(paperCount, numberOf, (paper, words) => {
    const [index, place] = placeOf(paper);
    const { offsets, targets } = indexes[index].ofPaper;
    for (let e = offsets[place]!; e < offsets[place + 1]!; e++) {
      const word = targets[e]!;
      words.push((numbers[index]![word] ||= numberIn(numberOf, texts[index]![word]!) + 1) - 1);
    }
  });
}

/** Finds papers by the words of their titles, and of further texts by paper number. The words of titles keep their numbers. */
export function wordIndex(titles: TitleWords, texts: ReadonlyMap<number, string> = new Map()): WordIndex {
  const words = texts.size === 0 ? titles : withMoreWords(titles, texts);
  return { ...words, papersOf: transpose(words.ofPaper, words.numberOf.size) };
}

function withMoreWords(titles: TitleWords, texts: ReadonlyMap<number, string>): TitleWords {
  const numberOf = new Map(titles.numberOf);
  const { offsets, targets } = titles.ofPaper;
  return collected(titles.paperCount, numberOf, (paper, words) => {
    for (let e = offsets[paper]!; e < offsets[paper + 1]!; e++) words.push(targets[e]!);
    const text = texts.get(paper);
    if (text === undefined) return;
    const own = targets.subarray(offsets[paper]!, offsets[paper + 1]!);
    for (const word of distinctWords(text)) {
      const number = numberIn(numberOf, word);
      if (!own.includes(number)) words.push(number);
    }
  });
}

function numberIn(numberOf: Map<string, number>, word: string): number {
  let number = numberOf.get(word);
  if (number === undefined) numberOf.set(word, (number = numberOf.size));
  return number;
}

/** @param addWords adds the words of a paper; called once for each, in order, and may add to `numberOf` */
function collected(
  paperCount: number,
  numberOf: ReadonlyMap<string, number>,
  addWords: (paper: number, words: GrowingArray<Uint32Array>) => void,
): TitleWords {
  const targets = growingUint32();
  const offsets = new Uint32Array(paperCount + 1);
  let titled = 0;
  for (let paper = 0; paper < paperCount; paper++) {
    addWords(paper, targets);
    offsets[paper + 1] = targets.length;
    if (offsets[paper + 1]! > offsets[paper]!) titled++;
  }
  const ofPaper = { offsets, targets: targets.toArray() };
  const having = new Uint32Array(numberOf.size);
  for (let e = 0; e < ofPaper.targets.length; e++) having[ofPaper.targets[e]!]!++;
  const rarities = Float64Array.from(having, (count) => Math.log(1 + (titled - count + 0.5) / (count + 0.5)));
  return { paperCount, ofPaper, numberOf, rarities, titled };
}

/** The numbers of the words of a text that some title has, each once. */
export function knownWords({ numberOf }: TitleWords, text: string): number[] {
  return distinctWords(text).flatMap((word) => numberOf.get(word) ?? []);
}

/** Whether the title of a paper has all words of a text. */
export function hasWords({ ofPaper, numberOf }: TitleWords, paper: number, text: string): boolean {
  const own = ofPaper.targets.subarray(ofPaper.offsets[paper]!, ofPaper.offsets[paper + 1]!);
  return distinctWords(text).every((word) => own.includes(numberOf.get(word) ?? -1));
}

/**
 * The papers whose titles have all words of a text, ascending; none for a text without words.
 * @param index of these titles, with or without further texts
 */
export function papersWithWords({ ofPaper, numberOf }: TitleWords, { papersOf }: WordIndex, text: string): Uint32Array {
  const words = distinctWords(text).map((word) => numberOf.get(word));
  const papersWith = (word: number) => papersOf.targets.subarray(papersOf.offsets[word]!, papersOf.offsets[word + 1]!);
  const known = words.filter((word) => word !== undefined);
  const [rarest] = [...known].sort((a, b) => papersWith(a).length - papersWith(b).length);
  if (rarest === undefined || known.length < words.length) return new Uint32Array();
  return papersWith(rarest).filter((paper) => {
    const own = ofPaper.targets.subarray(ofPaper.offsets[paper]!, ofPaper.offsets[paper + 1]!);
    return known.every((word) => own.includes(word));
  });
}

export function distinctWords(text: string): string[] {
  const words = searchWords(text).filter((word) => !stopWords.has(word));
  return [...new Set(words.map(stem))];
}

/** Takes the endings of plurals and of the commonest forms of verbs away. */
export function stem(word: string): string {
  if (word.length < 4 || /\d/.test(word)) return word;
  if (word.endsWith('ies')) return `${word.slice(0, -3)}y`;
  if (/(?:ss|x|ch|sh|z)es$/.test(word)) return word.slice(0, -2);
  if (/[^su]s$/.test(word)) return word.slice(0, -1);
  return word;
}
