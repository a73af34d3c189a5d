/**
 * The words of titles as arrays, so that papers can be compared by what they are called and found by words. Words are stems,
 * without stop words.
 */
import { distinctWords } from '../../model/words.ts';
import { type CompressedRows, identity, rowHolds, transpose } from '../arrays/compressed-rows.ts';
import { growingUint32 } from '../arrays/growing-arrays.ts';
import { changedRows, joinedRows, type Renumbering } from '../arrays/renumbering.ts';
import type { Steps } from '../arrays/steps.ts';
import { StringTable, stringList } from '../arrays/string-table.ts';

export interface Vocabulary {
  /** Numbered in the order in which they first occur. */
  readonly words: StringTable;
  /** BM25's weight of each word: the fewer papers have it, the more it says. Always above 0. */
  readonly rarities: Float64Array;
  /** Papers that have words at all. */
  readonly titled: number;
}

export interface TitleWords extends Vocabulary {
  /** The distinct words of each paper, in the order of its title. */
  readonly ofPaper: CompressedRows;
}

/** Finds papers by the words of their titles and of further texts. The words of titles keep their numbers. */
export interface WordIndex extends Vocabulary {
  /** The same rows as `TitleWords.ofPaper`, not a copy. */
  readonly ofTitle: CompressedRows;
  /** By paper: the words that only its further text has. */
  readonly further: ReadonlyMap<number, readonly number[]>;
  /** How many words each paper has, at most 255. */
  readonly lengths: Uint8Array;
  /** The papers of each word, ascending. */
  readonly papersOf: CompressedRows;
}

/** @param titles by paper number; names under which a paper is known may follow its title. Null: unknown */
export function titleWords(titles: readonly (string | null)[]): TitleWords {
  const numberOf = new Map<string, number>();
  const targets = growingUint32();
  const offsets = new Uint32Array(titles.length + 1);
  for (let paper = 0; paper < titles.length; paper++) {
    const title = titles[paper];
    if (title) for (const word of distinctWords(title)) targets.push(numberIn(numberOf, word));
    offsets[paper + 1] = targets.length;
  }
  return toTitleWords(new StringTable(stringList([...numberOf.keys()])), { offsets, targets: targets.toArray() });
}

function toTitleWords(words: StringTable, ofPaper: CompressedRows): TitleWords {
  const { offsets, targets } = ofPaper;
  let titled = 0;
  for (let paper = 1; paper < offsets.length; paper++) if (offsets[paper]! > offsets[paper - 1]!) titled++;
  const having = new Int32Array(words.length);
  for (let e = 0; e < targets.length; e++) having[targets[e]!]!++;
  return { ofPaper, ...vocabulary(words, titled, (word) => having[word]!) };
}

/**
 * Joins the words of a former graph with those of the fresh papers. The result is the same as reading all texts at once.
 * @param texts all further texts, by new number
 */
export function* joinedWords(
  known: { readonly titles: TitleWords; readonly contents: WordIndex },
  fresh: TitleWords,
  texts: ReadonlyMap<number, string>,
  renumbering: Renumbering,
): Steps<typeof known> {
  const { words: former, ofPaper: formerOfPaper } = known.titles;
  const numbers = Array.from(fresh.words, (word, number) => former.numberOf(word) ?? former.length + number);
  const ofFresh = { ...fresh.ofPaper, targets: fresh.ofPaper.targets.map((word) => numbers[word]!) };
  const ofPaper = joinedRows(formerOfPaper, ofFresh, renumbering);
  const order = numberByFirstUse(ofPaper.targets, former.length + fresh.words.length);
  const titles = toTitleWords(former.pickTable(order, fresh.words), ofPaper);
  yield;
  const { words, further } = withFurtherTexts(titles, texts);
  const formerRows = new Int32Array(words.length);
  for (let word = 0; word < words.length; word++) {
    const isFormer = word < order.length && order[word]! < former.length;
    formerRows[word] = isFormer ? order[word]! : (known.contents.words.numberOf(words.at(word)) ?? -1);
  }
  const entries = renumbering.fresh.flatMap((paper) =>
    wordsOfPaper({ ofTitle: ofPaper, further }, paper).map((word) => [word, paper] as const),
  );
  const papersOf = changedRows(known.contents.papersOf, formerRows, renumbering, entries);
  return { titles, contents: toWordIndex({ words, further, ofTitle: ofPaper, papersOf }) };
}

/** Numbers the words, which are below `count`, in the order in which they first occur. @returns the former number of each */
function numberByFirstUse(words: Uint32Array, count: number): Uint32Array {
  const order = new Uint32Array(count);
  const numberOf = new Int32Array(count).fill(-1);
  let size = 0;
  for (let e = 0; e < words.length; e++) {
    const word = words[e]!;
    if (numberOf[word]! < 0) order[(numberOf[word] = size++)] = word;
    words[e] = numberOf[word]!;
  }
  return order.subarray(0, size);
}

/** @param texts further texts by paper number */
export function wordIndex(titles: TitleWords, texts: ReadonlyMap<number, string> = new Map()): WordIndex {
  const { words, further } = withFurtherTexts(titles, texts);
  const rows = further.size === 0 ? titles.ofPaper : withFurtherWords(titles.ofPaper, further);
  return toWordIndex({ words, further, ofTitle: titles.ofPaper, papersOf: transpose(rows, words.length) });
}

function withFurtherTexts(
  { ofPaper, words: known }: TitleWords,
  texts: ReadonlyMap<number, string>,
): Pick<WordIndex, 'words' | 'further'> {
  const added = new Map<string, number>();
  const further = new Map<number, readonly number[]>();
  for (const [paper, text] of [...texts].sort(([a], [b]) => a - b)) {
    const all = distinctWords(text).map((word) => known.numberOf(word) ?? known.length + numberIn(added, word));
    further.set(
      paper,
      all.filter((word) => !titleHas(ofPaper, paper, word)),
    );
  }
  if (added.size === 0) return { words: known, further };
  return { words: known.pickTable(identity(known.length + added.size), stringList([...added.keys()])), further };
}

function toWordIndex(index: Pick<WordIndex, 'words' | 'further' | 'ofTitle' | 'papersOf'>): WordIndex {
  const { offsets } = index.ofTitle;
  const lengths = new Uint8Array(offsets.length - 1);
  for (let paper = 0; paper < lengths.length; paper++)
    lengths[paper] = Math.min(255, offsets[paper + 1]! - offsets[paper]!);
  for (const [paper, { length }] of index.further) lengths[paper] = Math.min(255, lengths[paper]! + length);
  let titled = 0;
  for (let paper = 0; paper < lengths.length; paper++) if (lengths[paper]! > 0) titled++;
  const starts = index.papersOf.offsets;
  return { ...index, lengths, ...vocabulary(index.words, titled, (word) => starts[word + 1]! - starts[word]!) };
}

/** @param further in the order of the papers */
function withFurtherWords(ofTitle: CompressedRows, further: WordIndex['further']): CompressedRows {
  const offsets = new Uint32Array(ofTitle.offsets.length);
  const size = [...further.values()].reduce((sum, { length }) => sum + length, ofTitle.targets.length);
  const targets = new Uint32Array(size);
  let first = 0;
  for (const [last, words] of [...further, [offsets.length - 2, []] as const]) {
    const shift = offsets[first]! - ofTitle.offsets[first]!;
    targets.set(ofTitle.targets.subarray(ofTitle.offsets[first]!, ofTitle.offsets[last + 1]!), offsets[first]);
    for (; first <= last; first++) offsets[first + 1] = ofTitle.offsets[first + 1]! + shift;
    targets.set(words, offsets[first]);
    offsets[first]! += words.length;
  }
  return { offsets, targets };
}

function numberIn(numberOf: Map<string, number>, word: string): number {
  let number = numberOf.get(word);
  if (number === undefined) numberOf.set(word, (number = numberOf.size));
  return number;
}

/** @param having how many papers have a word */
function vocabulary(words: StringTable, titled: number, having: (word: number) => number): Vocabulary {
  const rarities = new Float64Array(words.length);
  for (let word = 0; word < rarities.length; word++) {
    const count = having(word);
    rarities[word] = Math.log(1 + (titled - count + 0.5) / (count + 0.5));
  }
  return { words, titled, rarities };
}

export function hasTitle({ ofPaper: { offsets } }: TitleWords, paper: number): boolean {
  return offsets[paper + 1]! > offsets[paper]!;
}

export function titleHas({ offsets, targets }: CompressedRows, paper: number, word: number): boolean {
  for (let e = offsets[paper]!; e < offsets[paper + 1]!; e++) if (targets[e] === word) return true;
  return false;
}

/** The words of a paper's title, then those of its further text. */
export function wordsOfPaper(
  { ofTitle: { offsets, targets }, further }: Pick<WordIndex, 'ofTitle' | 'further'>,
  paper: number,
): number[] {
  return [...targets.subarray(offsets[paper]!, offsets[paper + 1]!), ...(further.get(paper) ?? [])];
}

/** The numbers of the words of a text that some paper has, each once. */
export function knownWords({ words }: Vocabulary, text: string): number[] {
  return distinctWords(text).flatMap((word) => words.numberOf(word) ?? []);
}

/** Whether the title of a paper has all words of a text. */
export function hasWords({ ofPaper, words }: TitleWords, paper: number, text: string): boolean {
  return distinctWords(text).every((word) => titleHas(ofPaper, paper, words.numberOf(word) ?? -1));
}

/** The papers whose titles have all words of a text, ascending; none for a text without words. */
export function papersWithWords(index: WordIndex, text: string): Uint32Array {
  const { offsets, targets } = index.papersOf;
  const papersWith = (word: number) => targets.subarray(offsets[word]!, offsets[word + 1]!);
  const known = knownWords(index, text).sort((a, b) => papersWith(a).length - papersWith(b).length);
  if (known.length === 0 || known.length < distinctWords(text).length) return new Uint32Array();
  const second = known[1] ?? known[0]!;
  const hasAll = (paper: number) => known.every((word) => titleHas(index.ofTitle, paper, word));
  return papersWith(known[0]!).filter((paper) => rowHolds(index.papersOf, second, paper) && hasAll(paper));
}
