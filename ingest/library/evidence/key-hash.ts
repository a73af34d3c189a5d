/** A number for a key, so that an index of millions of keys stays small. Two keys with one number are compared in vain. */

/**
 * 53 bits: as much as a number holds exactly. cyrb53 by bryc (public domain), without its seed.
 * @param prefix counts as the beginning of the text
 */
export function hashKey(text: string, prefix = ''): number {
  let a = 0xdeadbeef | 0;
  let b = 0x41c6ce57;
  const key = prefix + text;
  for (let at = 0; at < key.length; at++) {
    const code = key.charCodeAt(at);
    a = Math.imul(a ^ code, 2654435761);
    b = Math.imul(b ^ code, 1597334677);
  }
  a = Math.imul(a ^ (a >>> 16), 2246822507) ^ Math.imul(b ^ (b >>> 13), 3266489909);
  b = Math.imul(b ^ (b >>> 16), 2246822507) ^ Math.imul(a ^ (a >>> 13), 3266489909);
  return 4294967296 * (2097151 & b) + (a >>> 0);
}
