/** The terms by which topics are matched: words without their endings, as hashes. */
import { searchWords } from '../../model/folding.ts';
import { grammarWords } from '../facts/cluster-stop-words.ts';
import { stem as singular } from '../facts/title-words.ts';

/** Titles write "Γ-convergence" and "Gamma-convergence" about equally often. */
const greek =
  'alpha beta gamma delta epsilon zeta eta theta iota kappa lambda mu nu xi omicron pi rho sigma sigma tau upsilon phi chi psi omega';
const greekNames = greek.split(' ');
const alpha = 0x3b1;

/** Returns the folded words of a text, without those of English grammar. */
export function topicWords(text: string): string[] {
  return searchWords(text)
    .filter((word) => !grammarWords.has(word))
    .map((word) => (word.length === 1 ? (greekNames[word.charCodeAt(0) - alpha] ?? word) : word));
}

/** Applied in order. Lighter than Porter's stemmer, which takes "organization" for "organ" and "generation" for "general". */
const endings: readonly (readonly [RegExp, string])[] = [
  [/(?<=^.{3,}[iy])s(?=(?:e|ed|er|ing|ation|ational)$)/, 'z'],
  [/(?<=^.{3,})our(?=(?:al|ing|hood)?$)/, 'or'],
  [/(?<=^.{5,}(?:al|iv))(?:ism|ist|ly)$/, ''],
  [/(?<=log)(?:ical|ic|ist)$/, 'y'],
  [/(?<=^.{3,}ic)al(?:ly)?$/, ''],
  [/(?<=[aeiouy].*)(?<=.{4})(?:ing|(?<!e)ed)$|(?<=^.{4,})e$/, ''],
  [/(?<=^.{3,})([bglmnprt])\1$/, '$1'],
];

/** Returns the same number, never 0, for the forms of a folded word: "camera traps" and "camera trapping" match. */
export function termOf(word: string): number {
  let root = singular(word);
  if (root.length > 4) for (const [ending, replacement] of endings) root = root.replace(ending, replacement);
  let hash = 0x811c9dc5;
  for (let at = 0; at < root.length; at++) hash = Math.imul(hash ^ root.charCodeAt(at), 0x01000193);
  // 30 bits stay a small integer in V8.
  return (hash ^ (hash >>> 15)) & 0x3fffffff || 1;
}
