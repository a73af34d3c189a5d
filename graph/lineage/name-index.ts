/**
 * Names of papers, such as their topics, as arrays: the names of each paper, and the papers of each name. A million papers of
 * OpenAlex carry millions of names, so there is no object for any of them. Names are numbered in the order of their folded form.
 */
import { fold } from '../model/folding.ts';
import { type CompressedRows, joinedRows, transpose } from './compressed-rows.ts';
import { growingUint32 } from './growing-arrays.ts';

export interface NameIndex {
  /** UTF-8, one line for each name: its folded form, a tab, the name as written. */
  readonly text: Uint8Array;
  /** Where each line begins; one more than there are names. */
  readonly starts: Uint32Array;
  /** See `shapeOf`. */
  readonly shapes: Uint32Array;
  /** In the order in which they were given. */
  readonly ofPaper: CompressedRows;
  /** Ascending. */
  readonly papersOf: CompressedRows;
}

/** Takes the names of papers in any order, each paper once. */
export class NameCollector {
  readonly #numberOf = new Map<string, number>();
  readonly #papers = growingUint32();
  readonly #names = growingUint32();

  add(paper: number, names: readonly string[]): void {
    for (const name of names) {
      let number = this.#numberOf.get(name);
      if (number === undefined) this.#numberOf.set(name, (number = this.#numberOf.size));
      this.#papers.push(paper);
      this.#names.push(number);
    }
  }

  finish(paperCount: number): NameIndex {
    const names = this.#names.toArray();
    const pairs = { offsets: new Uint32Array(names.length + 1).map((_, at) => at), targets: this.#papers.toArray() };
    const { offsets, targets } = transpose(pairs, paperCount);
    const lines = [...this.#numberOf.keys()].map((name) => `${fold(name)}\t${name.replace(/[\t\n]/g, ' ')}`);
    return indexOf(lines, { offsets, targets: targets.map((pair) => names[pair]!) });
  }
}

/**
 * Joins two indexes, with the same result as collecting all names at once.
 * @param formerOf the number of each paper in `known`; -1: its names are in `fresh`, under its own number
 */
export function joinedNames(known: NameIndex, fresh: NameIndex, formerOf: Int32Array): NameIndex {
  const lines = [known, fresh].flatMap(({ text }) => decoder.decode(text).split('\n').slice(0, -1));
  const shifted = { ...fresh.ofPaper, targets: fresh.ofPaper.targets.map((name) => name + known.shapes.length) };
  return indexOf(lines, joinedRows(known.ofPaper, shifted, formerOf));
}

/** Sorts the lines, drops unused and repeated ones, and renumbers `ofPaper` in place. */
function indexOf(lines: readonly string[], ofPaper: CompressedRows): NameIndex {
  const { targets } = ofPaper;
  const isUsed = new Uint8Array(lines.length);
  for (let e = 0; e < targets.length; e++) isUsed[targets[e]!] = 1;
  const order = [...lines.keys()].filter((at) => isUsed[at] === 1).sort((a, b) => (lines[a]! < lines[b]! ? -1 : 1));
  const sorted: string[] = [];
  const numberOf = new Uint32Array(lines.length);
  for (const at of order) {
    if (sorted.at(-1) !== lines[at]) sorted.push(lines[at]!);
    numberOf[at] = sorted.length - 1;
  }
  for (let e = 0; e < targets.length; e++) targets[e] = numberOf[targets[e]!]!;
  const text = new TextEncoder().encode([...sorted, ''].join('\n'));
  const starts = new Uint32Array(sorted.length + 1);
  for (let name = 0; name < sorted.length; name++) starts[name + 1] = text.indexOf(newline, starts[name]) + 1;
  const shapes = new Uint32Array(sorted.length).map((_, name) => shapeOf(sorted[name]!));
  return { text, starts, shapes, ofPaper, papersOf: transpose(ofPaper, sorted.length) };
}

const decoder = new TextDecoder();
const newline = 10;

function lineOf({ text, starts }: NameIndex, name: number): [folded: string, written: string] {
  return decoder.decode(text.subarray(starts[name]!, starts[name + 1]! - 1)).split('\t') as [string, string];
}

export function writtenName(index: NameIndex, name: number): string {
  return lineOf(index, name)[1];
}

/** As written. */
export function namesOfPaper(index: NameIndex, paper: number): string[] {
  const { offsets, targets } = index.ofPaper;
  return Array.from(targets.subarray(offsets[paper]!, offsets[paper + 1]!), (name) => writtenName(index, name));
}

export function papersOfName({ papersOf: { offsets, targets } }: NameIndex, name: number): Uint32Array {
  return targets.subarray(offsets[name]!, offsets[name + 1]!);
}

/** @param paper one that has the name */
export function isFirstName({ ofPaper }: NameIndex, paper: number, name: number): boolean {
  return ofPaper.targets[ofPaper.offsets[paper]!] === name;
}

/** The same for "Vector clocks" and "vector clock"; "GFS" has no singular. */
export function nameKey(name: string): string {
  return fold(name).replace(/(?<=\w{3}[^s])s$/, '');
}

/** The numbers of all spellings of a name, in singular and plural. */
export function findName(index: NameIndex, text: string): number[] {
  const key = nameKey(text);
  if (key === '') return [];
  return [key, `${key}s`]
    .filter((form) => nameKey(form) === key)
    .flatMap((form) => namesFrom(index, form, (folded) => folded === form));
}

/** The numbers of the names that join the text with something else: "gossip and membership" for "gossip". */
export function findFirstHalf(index: NameIndex, text: string): number[] {
  const beginning = `${fold(text)} and `;
  return namesFrom(index, beginning, (folded) => folded.startsWith(beginning));
}

/** The names from `folded` on in their order, as long as they fit. */
function namesFrom(index: NameIndex, folded: string, fits: (folded: string) => boolean): number[] {
  const count = index.shapes.length;
  let [low, high] = [0, count];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (lineOf(index, middle)[0] < folded) low = middle + 1;
    else high = middle;
  }
  const names: number[] = [];
  for (; low < count && fits(lineOf(index, low)[0]); low++) names.push(low);
  return names;
}

/**
 * Candidates for a misspelt name, folded. They include all names of as many words whose first word is at most `errors` typing
 * errors away: an error adds at most one letter and removes at most one.
 */
export function namesNear(index: NameIndex, folded: string, errors: number): string[] {
  const { shapes } = index;
  const typed = shapeOf(folded);
  const near: string[] = [];
  for (let name = 0; name < shapes.length; name++) {
    const shape = shapes[name]!;
    if (shape >>> letters !== typed >>> letters) continue;
    if (hasAtMost(shape & ~typed, errors) && hasAtMost(typed & ~shape, errors)) near.push(lineOf(index, name)[0]);
  }
  return near;
}

const letters = 26;

/** A bit for each letter of the first word, and above them the number of further words. Reads up to a tab. */
function shapeOf(line: string): number {
  let [bits, spaces] = [0, 0];
  for (let at = 0; at < line.length && line[at] !== '\t'; at++) {
    if (line[at] === ' ') spaces++;
    else if (spaces === 0) bits |= 1 << (line.charCodeAt(at) % letters);
  }
  return bits | (Math.min(spaces, 15) << letters);
}

function hasAtMost(bits: number, count: number): boolean {
  let left = bits;
  for (let taken = 0; taken < count; taken++) left &= left - 1;
  return left === 0;
}
