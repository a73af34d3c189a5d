/**
 * Searches and intersects ascending arrays of distinct numbers below 2^31. The loops compute with sign bits instead of branching,
 * because the processor cannot predict these comparisons.
 */

/** Finds the first place from `start` to `end` that holds at least `bound`; `end` if none does. */
export function lowerBound(values: Uint32Array, start: number, end: number, bound: number): number {
  if (start >= end) return end;
  let low = start;
  for (let left = end - start; left > 1; left -= left >> 1) {
    low += (left >> 1) & ((values[low + (left >> 1)]! - bound) >> 31);
  }
  return low + ((values[low]! - bound) >>> 31);
}

/** Search an array that is this many times longer than the other, instead of reading all of it. */
const muchLonger = 8;

/** Counts the numbers that both have. */
export function commonCount(a: Uint32Array, b: Uint32Array): number {
  if (a.length > muchLonger * b.length) return countFound(b, a);
  if (b.length > muchLonger * a.length) return countFound(a, b);
  let i = 0;
  let j = 0;
  let steps = 0;
  for (; i < a.length && j < b.length; steps++) {
    const difference = (a[i]! - b[j]!) | 0;
    i += (difference - 1) >>> 31;
    j += ~difference >>> 31;
  }
  // A step moves on in both arrays exactly when the numbers are equal.
  return i + j - steps;
}

function countFound(few: Uint32Array, many: Uint32Array): number {
  const last = many.length - 1;
  let found = 0;
  for (let i = lowerBound(few, 0, few.length, many[0]!); i < few.length && few[i]! <= many[last]!; i++) {
    found += ((many[lowerBound(many, 0, last, few[i]!)]! ^ few[i]!) - 1) >>> 31;
  }
  return found;
}

/** Finds the smallest number that both have. */
export function firstCommon(a: Uint32Array, b: Uint32Array): number | undefined {
  if (a.length > b.length) return firstCommon(b, a);
  return a.find((number) => b[lowerBound(b, 0, b.length - 1, number)] === number);
}
