/**
 * Stores many short strings, such as ids and words, in typed arrays. They open from a snapshot without being parsed, and the
 * garbage collector has nothing to visit.
 */
import { continueOffsets } from './compressed-rows.ts';

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** Strings by number. */
export class StringList {
  /** All strings in UTF-8. */
  readonly text: Uint8Array;
  /** Where each string starts in `text`, and where the last one ends. */
  readonly starts: Uint32Array;

  constructor({ text, starts }: Pick<StringList, 'text' | 'starts'>) {
    this.text = text;
    this.starts = starts;
  }

  get length(): number {
    return this.starts.length - 1;
  }

  /** @throws RangeError for a number that has no string */
  at(number: number): string {
    if (!(number >= 0 && number < this.length)) throw new RangeError(`There is no string ${number} of ${this.length}.`);
    return decoder.decode(this.text.subarray(this.starts[number]!, this.starts[number + 1]!));
  }

  /** Compares string `a` with string `b` of `other` by code points. */
  compare(a: number, b: number): number {
    const { text } = this;
    const endOfA = this.starts[a + 1]!;
    const endOfB = this.starts[b + 1]!;
    let i = this.starts[a]!;
    let j = this.starts[b]!;
    for (; i < endOfA && j < endOfB; i++, j++) if (text[i] !== text[j]) return text[i]! - text[j]!;
    return endOfA - i - (endOfB - j);
  }

  /** Copies the strings with these distinct numbers into a new list. The strings of `more` are numbered from `length` on. */
  pick(numbers: Uint32Array, more: StringList = stringList([])): StringList {
    const text = new Uint8Array(this.text.length + more.text.length);
    const starts = new Uint32Array(numbers.length + 1);
    for (let at = 0; at < numbers.length; ) {
      const [list, base] = numbers[at]! < this.length ? [this, 0] : [more, this.length];
      const first = numbers[at]! - base;
      // Copy consecutive strings in one piece: after a change, nearly all are.
      const count = runLength(numbers, at, base + list.length);
      text.set(list.text.subarray(list.starts[first]!, list.starts[first + count]!), starts[at]);
      continueOffsets(starts, at, list.starts, first, count);
      at += count;
    }
    return new StringList({ text: text.subarray(0, starts[numbers.length]!), starts });
  }

  *[Symbol.iterator](): Iterator<string> {
    for (let number = 0; number < this.length; number++) yield this.at(number);
  }
}

/** Counts how many numbers from `start` on are consecutive and below `limit`. */
function runLength(numbers: Uint32Array, start: number, limit: number): number {
  const shift = numbers[start]! - start;
  const end = Math.min(numbers.length, limit - shift);
  let at = start;
  while (at < end && numbers[at] === at + shift) at++;
  return at - start;
}

export function stringList(strings: readonly string[]): StringList {
  const starts = new Uint32Array(strings.length + 1);
  strings.forEach((string, number) => {
    starts[number + 1] = starts[number]! + (/[^ -~]/.test(string) ? encoder.encode(string) : string).length;
  });
  // Replace half pairs first: two of them could form one character across the border of two strings.
  const joined = strings.map((string) => string.replace(/\p{Surrogate}/gu, '\ufffd')).join('');
  return new StringList({ text: encoder.encode(joined), starts });
}

/** Distinct strings by number, and the number of each string. */
export class StringTable extends StringList {
  /** A hash table with linear probing. Each slot holds a number plus one, or 0 if it is free. */
  readonly slots: Uint32Array;

  constructor(list: Pick<StringList, 'text' | 'starts'>, slots = slotsFor(list)) {
    super(list);
    this.slots = slots;
  }

  numberOf(string: string): number | undefined {
    const { text, starts, slots } = this;
    const bytes = encoder.encode(string);
    for (
      let slot = hashOf(bytes, 0, bytes.length) % slots.length;
      slots[slot] !== 0;
      slot = (slot + 1) % slots.length
    ) {
      const number = slots[slot]! - 1;
      const start = starts[number]!;
      if (starts[number + 1]! - start !== bytes.length) continue;
      let same = 0;
      while (same < bytes.length && text[start + same] === bytes[same]) same++;
      if (same === bytes.length) return number;
    }
    return undefined;
  }

  /** Like `pick`, but keeps the hash table: only new strings are hashed, and those that follow a freed slot. */
  pickTable(numbers: Uint32Array, more: StringList): StringTable {
    const list = this.pick(numbers, more);
    const { slots: former, length } = this;
    if (numbers.length > 0.75 * former.length) return new StringTable(list);
    const entryOf = new Uint32Array(length + 1);
    const loose: number[] = [];
    for (let at = 0; at < numbers.length; at++) {
      if (numbers[at]! < length) entryOf[numbers[at]! + 1] = at + 1;
      else loose.push(at);
    }
    const slots = new Uint32Array(former.length);
    const firstFree = former.indexOf(0);
    let isBehindFreed = false;
    for (let step = 0; step < former.length; step++) {
      const slot = firstFree + step - (firstFree + step < former.length ? 0 : former.length);
      const entry = entryOf[former[slot]!]!;
      if (entry === 0) isBehindFreed = former[slot] !== 0;
      else if (isBehindFreed) loose.push(entry - 1);
      else slots[slot] = entry;
    }
    for (const number of loose) insert(slots, list, number);
    return new StringTable(list, slots);
  }
}

function slotsFor(list: Pick<StringList, 'text' | 'starts'>): Uint32Array {
  const slots = new Uint32Array(Math.ceil(1.5 * list.starts.length));
  for (let number = 0; number < list.starts.length - 1; number++) insert(slots, list, number);
  return slots;
}

function insert(slots: Uint32Array, { text, starts }: Pick<StringList, 'text' | 'starts'>, number: number): void {
  let slot = hashOf(text, starts[number]!, starts[number + 1]!) % slots.length;
  while (slots[slot] !== 0) slot = slot + 1 === slots.length ? 0 : slot + 1;
  slots[slot] = number + 1;
}

/** FNV-1a, folded to 30 bits so that it stays a small integer. */
function hashOf(bytes: Uint8Array, start: number, end: number): number {
  let hash = 0x811c9dc5 | 0;
  for (let at = start; at < end; at++) hash = Math.imul(hash ^ bytes[at]!, 0x01000193);
  return (hash ^ (hash >>> 15)) & 0x3fffffff;
}
