/** Chooses, among the sentences in which a paper cites another, the one that best says why. */

const minWords = 7;
const maxWords = 55;
const maxWorksCited = 2;

const ownWork = /\b(?:we|our|ours|this (?:paper|work|study|article))\b/i;
const descent =
  /\b(?:based (?:up)?on|buil(?:ds?|t|ding) (?:up)?on|exten(?:d\w*|sion)|inspired|adapt(?:s|ed)?|adopt\w*|borrow\w*|derive[sd]?|generali[sz]\w+|improve[sd]? (?:up)?on|modif(?:y|ie[sd])|variant of|follow(?:s|ed|ing)?)\b/i;
const otherRelation =
  /\b(?:unlike|like|in contrast|differs?|similar(?:ly)? to|us(?:e[sd]?|ing)|employ\w*|appl(?:y|ie[sd])|rel(?:y|ie[sd]) on|leverag\w+|implement\w*|compare[sd]?|consistent with|confirm\w*|replicate[sd]?)\b/i;

/**
 * Takes a whole sentence of 7 to 55 words that speaks of the citing paper's own work, states a relation ("based on",
 * "unlike", "uses") and cites at most two works in any bracket. Descent beats other relations, then fewer cited works,
 * then the earlier sentence.
 * @param ownNames what the citing paper calls its work, such as "Raft"; they count like "we"
 * @returns undefined when no sentence is good enough to quote
 */
export function chooseQuote<T extends { readonly text: string }>(
  sentences: readonly T[],
  ownNames: readonly string[] = [],
): T | undefined {
  const scored = sentences.map((sentence) => ({ sentence, score: scoreOf(sentence.text.trim(), ownNames) }));
  return scored.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score)[0]?.sentence;
}

function scoreOf(text: string, ownNames: readonly string[]): number {
  if (!isWholeSentence(text)) return 0;
  if (!ownWork.test(text) && !ownNames.some((name) => name !== '' && text.includes(name))) return 0;
  const brackets = [...text.matchAll(/[[(]([^[\]()]*)[\])]/g)].map(([, inside]) => worksCited(inside!));
  if (brackets.some((count) => count > maxWorksCited)) return 0;
  const relation = descent.test(text) ? 2 : Number(otherRelation.test(text));
  const cited = brackets.reduce((sum, count) => sum + count, 0);
  return relation === 0 ? 0 : relation + 1 / Math.max(2, cited + 1);
}

function isWholeSentence(text: string): boolean {
  const words = text.split(/\s+/).length;
  if (words < minWords || words > maxWords || text.length > 12 * maxWords) return false;
  return (
    /^["“]?\p{Ll}{0,2}\p{Lu}/u.test(text) &&
    /[.!?]["”)]?$/.test(text) &&
    !/…|\.\.\.|\b(?:al|e\.g|i\.e|Fig)\.$/.test(text)
  );
}

/** "3, 7–9" cites four works, "Lamport, 1998; Oki, 1988" two. */
function worksCited(bracket: string): number {
  if (!/^[\d\s,;–-]+$/.test(bracket)) return bracket.match(/\b(?:19|20)\d\d[a-z]?\b/g)?.length ?? 0;
  const ranges = [...bracket.matchAll(/(\d+)(?:\s*[–-]\s*(\d+))?/g)];
  return ranges.reduce((sum, [, from, to = from]) => sum + Math.abs(Number(to) - Number(from)) + 1, 0);
}
