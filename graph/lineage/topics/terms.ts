/** The terms by which topics are matched: words without their endings, as hashes. */
import { stem } from '../../model/words.ts';

/** Returns the same number, never 0, for the forms of a folded word: "camera traps" and "camera trapping" match. */
export function termOf(word: string): number {
  const root = stem(word);
  let hash = 0x811c9dc5;
  for (let at = 0; at < root.length; at++) hash = Math.imul(hash ^ root.charCodeAt(at), 0x01000193);
  // 30 bits stay a small integer in V8.
  return (hash ^ (hash >>> 15)) & 0x3fffffff || 1;
}
