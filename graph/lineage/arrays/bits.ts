/** Arithmetic on the bits of 32-bit numbers, for inner loops. */

/** Returns the larger of two numbers below 2^31, without a branch. */
export function larger(a: number, b: number): number {
  const lead = (a - b) | 0;
  return (a - (lead & (lead >> 31))) | 0;
}

/** The smallest of up to 32 numbers that are given as bits. */
export function lowestBit(bits: number): number {
  return 31 - Math.clz32(bits & -bits);
}

/** Counts the bits that are set. */
export function bitCount(bits: number): number {
  const pairs = bits - ((bits >>> 1) & 0x55555555);
  const nibbles = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((nibbles + (nibbles >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}

/** Marks the papers from `start` to `end` - 1. Takes four at a time, because V8 does not unroll loops. */
export function markAll(bits: Int32Array, papers: Uint32Array, start: number, end: number): void {
  let e = start | 0;
  for (; e + 3 < end; e += 4) {
    mark(bits, papers[e]!);
    mark(bits, papers[e + 1]!);
    mark(bits, papers[e + 2]!);
    mark(bits, papers[e + 3]!);
  }
  for (; e < end; e++) mark(bits, papers[e]!);
}

/** Sets the bit of a paper. */
export function mark(bits: Int32Array, paper: number): void {
  bits[paper >>> 5]! |= 1 << paper;
}
