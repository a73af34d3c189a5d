/**
 * Names of papers, such as their topics, as arrays: the names of each paper, and the papers of each name. A million papers of
 * OpenAlex carry millions of names, so there is no object for any of them. Names are numbered in the order of their folded form.
 */
import { fold } from '../../model/folding.ts';
import { type CompressedRows, identity, transpose } from '../arrays/compressed-rows.ts';
import { growingUint32 } from '../arrays/growing-arrays.ts';
import { changedRows, joinedRows, type Renumbering } from '../arrays/renumbering.ts';
import { type StringList, stringList } from '../arrays/string-table.ts';

export interface NameIndex {
  /** As written. */
  readonly names: StringList;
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
    for (const written of names) {
      const name = written.replace(/[\t\n]/g, ' ');
      let number = this.#numberOf.get(name);
      if (number === undefined) this.#numberOf.set(name, (number = this.#numberOf.size));
      this.#papers.push(paper);
      this.#names.push(number);
    }
  }

  finish(paperCount: number): NameIndex {
    const names = this.#names.toArray();
    const pairs = { offsets: identity(names.length + 1), targets: this.#papers.toArray() };
    const { offsets, targets } = transpose(pairs, paperCount);
    const written = [...this.#numberOf.keys()];
    const keys = written.map(sortKey);
    const order = new Uint32Array([...keys.keys()].sort((a, b) => (keys[a]! < keys[b]! ? -1 : 1)));
    const ofPaper = { offsets, targets: targets.map((pair) => names[pair]!) };
    numberByPlace(ofPaper.targets, order, order.length);
    return {
      names: stringList(Array.from(order, (name) => written[name]!)),
      shapes: order.map((name) => shapeOf(keys[name]!)),
      ofPaper,
      papersOf: transpose(ofPaper, order.length),
    };
  }
}

/** Joins the index of a former graph with that of the fresh papers. The result is the same as collecting all names at once. */
export function joinedNames(known: NameIndex, fresh: NameIndex, renumbering: Renumbering): NameIndex {
  const count = known.names.length;
  // Until the end, names that only `fresh` has are numbered from `count` on.
  const places = Array.from(fresh.names, (written) => placeOf(known, sortKey(written)));
  const numbers = places.map((place, name) =>
    place < count && known.names.at(place) === fresh.names.at(name) ? place : count + name,
  );
  const ofFresh = { ...fresh.ofPaper, targets: fresh.ofPaper.targets.map((name) => numbers[name]!) };
  const ofPaper = joinedRows(known.ofPaper, ofFresh, renumbering);
  const order = usedInOrder(ofPaper.targets, count, places);
  numberByPlace(ofPaper.targets, order, count + places.length);
  const shapes = new Uint32Array(order.length);
  const formerRows = new Int32Array(order.length);
  for (let place = 0; place < order.length; place++) {
    const name = order[place]!;
    shapes[place] = name < count ? known.shapes[name]! : fresh.shapes[name - count]!;
    formerRows[place] = name < count ? name : -1;
  }
  const entries = renumbering.fresh.flatMap((paper) =>
    Array.from(
      ofPaper.targets.subarray(ofPaper.offsets[paper]!, ofPaper.offsets[paper + 1]!),
      (name) => [name, paper] as const,
    ),
  );
  const papersOf = changedRows(known.papersOf, formerRows, renumbering, entries);
  return { names: known.names.pick(order, fresh.names), shapes, ofPaper, papersOf };
}

/** Merges `count` sorted names with the further ones, each at its place among them, and leaves out those that are not `used`. */
function usedInOrder(used: Uint32Array, count: number, places: readonly number[]): Uint32Array {
  const isUsed = new Uint8Array(count + places.length);
  for (let e = 0; e < used.length; e++) isUsed[used[e]!] = 1;
  const order = new Uint32Array(isUsed.length);
  let size = 0;
  for (let known = 0, further = 0; known + further < isUsed.length; ) {
    const name = further < places.length && places[further] === known ? count + further++ : known++;
    if (isUsed[name] === 1) order[size++] = name;
  }
  return order.subarray(0, size);
}

/** Replaces each name, a number below `count`, with its place in `order`. */
function numberByPlace(names: Uint32Array, order: Uint32Array, count: number): void {
  const numberOf = new Uint32Array(count);
  for (let place = 0; place < order.length; place++) numberOf[order[place]!] = place;
  for (let e = 0; e < names.length; e++) names[e] = numberOf[names[e]!]!;
}

/** Finds the first name that does not sort before `text`. */
function placeOf({ names }: NameIndex, text: string): number {
  let [low, high] = [0, names.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sortKey(names.at(middle)) < text) low = middle + 1;
    else high = middle;
  }
  return low;
}

function sortKey(name: string): string {
  return `${fold(name)}\t${name}`;
}

export function writtenName(index: NameIndex, name: number): string {
  return index.names.at(name);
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
export function findFirstHalf(index: NameIndex, text: string, joiner = 'and'): number[] {
  const beginning = `${fold(text)} ${joiner} `;
  return namesFrom(index, beginning, (folded) => folded.startsWith(beginning));
}

/** The names from `folded` on in their order, as long as they fit. */
function namesFrom(index: NameIndex, folded: string, fits: (folded: string) => boolean): number[] {
  const names: number[] = [];
  for (let at = placeOf(index, folded); at < index.names.length && fits(fold(index.names.at(at))); at++) names.push(at);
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
  // Without an error, the names begin with the first word. A tab and a space sort before "!".
  const [first = ''] = folded.split(' ');
  const [start, end] = errors === 0 ? [placeOf(index, first), placeOf(index, `${first}!`)] : [0, shapes.length];
  for (let name = start; name < end; name++) {
    const shape = shapes[name]!;
    if (shape >>> letters !== typed >>> letters) continue;
    if (hasAtMost(shape & ~typed, errors) && hasAtMost(typed & ~shape, errors)) near.push(fold(index.names.at(name)));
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
