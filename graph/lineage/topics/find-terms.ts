/** Finds the words of a topic in all papers' texts, and counts where they appear next to each other. */
import { growingUint32 } from '../arrays/growing-arrays.ts';
import type { PaperTexts } from './paper-texts.ts';
import { termOf } from './terms.ts';

/** The papers that have a word or a phrase. */
export interface Postings {
  /** Ascending. */
  readonly papers: number[];
  /** How often each has it in its title and keywords, and in its abstract. The title counts once. */
  readonly inHead: number[];
  readonly inAbstract: number[];
  /** Those that have it in their title, ascending. */
  readonly titled: number[];
}

/** An acronym that stands for the words `first` to `last`. */
export interface Abbreviation {
  readonly short: string;
  readonly first: number;
  readonly last: number;
}

type Place = 'title' | 'keyword' | 'abstract';

export interface FoundTerms {
  /** One for each word. */
  readonly words: readonly Postings[];
  /** One for each word and the word after it. */
  readonly pairs: readonly Postings[];
  /** All words in their order. */
  readonly phrase: Postings;
  /** Those of all spellings. */
  readonly terms: ReadonlySet<number>;
}

/** A spelling of the words `first` to `last`: one term, or two if `second` is not 0. */
interface Spelling {
  readonly first: number;
  readonly last: number;
  readonly second: number;
}

const minPartLength = 3;
const maxCompoundLength = 30;
const filterSize = 1 << 14;

/** @param words from `topicWords` */
export function findTerms(
  { terms, headLengths }: PaperTexts,
  words: readonly string[],
  acronyms: readonly Abbreviation[] = [],
): FoundTerms {
  const { offsets, targets } = terms;
  const spellings = spellingsOf(words, acronyms);
  const found = { words: words.map(noPostings), pairs: words.slice(1).map(noPostings), phrase: noPostings() };
  // For each word: the position after its last occurrence, and whether all words before it led up to that occurrence.
  const ends = new Int32Array(words.length).fill(-1);
  const isFromStart = new Uint8Array(words.length);
  let paper = 0;
  for (const at of positionsOf(targets, spellings.keys())) {
    if (offsets[paper + 1]! <= at) ends.fill(-1);
    while (offsets[paper + 1]! <= at) paper++;
    const isHead = at - offsets[paper]! < headLengths[paper]!;
    const place = !isHead ? 'abstract' : targets.subarray(offsets[paper], at).includes(0) ? 'keyword' : 'title';
    for (const { first, last, second } of spellings.get(targets[at]!) ?? []) {
      if (second !== 0 && (targets[at + 1] !== second || at + 1 === offsets[paper + 1])) continue;
      // An acronym directly after its long form is no second mention.
      if (last > first && ends[last] === at) {
        ends[last] = at + 1;
        continue;
      }
      const follows = first > 0 && ends[first - 1] === at;
      for (let word = first; word <= last; word++) count(found.words[word]!, paper, place);
      for (let pair = follows ? first - 1 : first; pair < last; pair++) count(found.pairs[pair]!, paper, place);
      ends[last] = at + (second === 0 ? 1 : 2);
      isFromStart[last] = first === 0 || (follows && isFromStart[first - 1] === 1) ? 1 : 0;
      if (last === words.length - 1 && isFromStart[last] === 1) count(found.phrase, paper, place);
    }
  }
  return {
    ...found,
    terms: new Set([...spellings].flatMap(([term, all]) => [term, ...all.map(({ second }) => second)])),
  };
}

/** By first term: each word as typed, joined with the next ("multi state") and split in two ("sensemaking"), and acronyms. Later words come first. */
function spellingsOf(words: readonly string[], acronyms: readonly Abbreviation[]): Map<number, Spelling[]> {
  const spellings = new Map<number, Spelling[]>();
  const add = (word: string, spelling: Spelling): void => {
    spellings.set(termOf(word), [spelling, ...(spellings.get(termOf(word)) ?? [])]);
  };
  words.forEach((word, at) => {
    add(word, { first: at, last: at, second: 0 });
    if (at > 0) add(words[at - 1] + word, { first: at - 1, last: at, second: 0 });
    for (const { short, first, last } of acronyms) if (last === at) add(short, { first, last, second: 0 });
    if (word.length > maxCompoundLength) return;
    for (let cut = minPartLength; cut <= word.length - minPartLength; cut++) {
      const first = word.slice(0, cut);
      if (termOf(first) !== termOf(word)) add(first, { first: at, last: at, second: termOf(word.slice(cut)) });
    }
  });
  return spellings;
}

/** Returns the positions of the wanted terms, ascending, and those of a few others. */
export function positionsOf(terms: Uint32Array, wanted: Iterable<number>): Uint32Array {
  const filter = new Uint8Array(filterSize);
  for (const term of wanted) filter[term & (filterSize - 1)] = 1;
  const positions = growingUint32();
  for (let at = 0; at < terms.length; at++) if (filter[terms[at]! & (filterSize - 1)] === 1) positions.push(at);
  return positions.toArray();
}

function noPostings(): Postings {
  return { papers: [], inHead: [], inAbstract: [], titled: [] };
}

function count({ papers, inHead, inAbstract, titled }: Postings, paper: number, place: Place): void {
  if (place === 'title' && titled.at(-1) === paper) return;
  if (place === 'title') titled.push(paper);
  if (papers[papers.length - 1] !== paper) {
    papers.push(paper);
    inHead.push(0);
    inAbstract.push(0);
  }
  (place === 'abstract' ? inAbstract : inHead)[papers.length - 1]!++;
}
