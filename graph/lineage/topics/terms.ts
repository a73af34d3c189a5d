/** The terms by which topics are matched: words without their endings, as hashes. */

import { fnv1a } from '../../model/hash.ts';
import { stem } from '../../model/words.ts';

/** Returns the same number, never 0, for the forms of a folded word: "camera traps" and "camera trapping" match. */
export function termOf(word: string): number {
  const hash = fnv1a(stem(word));
  // 30 bits stay a small integer in V8.
  return (hash ^ (hash >>> 15)) & 0x3fffffff || 1;
}
