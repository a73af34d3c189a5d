/** Chooses, among the sentences in which a paper cites another, the one that best says why. */

const minWords = 7;
const maxWords = 55;
const maxWorksCited = 2;

/** Characters between the citation and the words that state the relation. */
const maxDistance = 90;

const ownWork = /\b(?:we|our|ours|(?:this|the (?:present|current)) (?:paper|work|study|article))\b/i;
const descent =
  /\b(?:based (?:up)?on|buil(?:ds?|t|ding) (?:up)?on|exten(?:d\w*|sion)|inspir\w+|adapt(?:s|ed)?|adopt\w*|borrow\w*|derive[sd]? from|generali[sz]\w+|improve[sd]? (?:up)?on|modif(?:y|ie[sd])|(?:variant|version) of|(?<!the |as )follow(?:s|ed|ing)?(?![ -]up| by))\b/gi;
const otherRelation =
  /\b(?:unlike|(?<!would )like|in contrast|contrasts|differs?|different from|similar(?:ly)? to|resembles?|as in|us(?:es?(?! of)|ing)|(?<=\bwe (?:\w+ )?)used|employ\w*|appl(?:y|ie[sd])|rel(?:y|ie[sd]) on|leverag\w+|implement(?:s|ed)?|compare[sd]?|outperforms?|(?:consistent|agrees?|in line|in agreement) with|(?<=\b(?:we|results?|findings?|data|study) (?:\w+ )?)confirm\w*|(?<=\bwe )replicated?)\b/gi;
/** Captions, formulas, and two sentences that ran together. */
const debris =
  /^(?:Fig(?:ure|\.)|Table) \d+[:.]|: (?:Definition|Theorem|Lemma) \d|[=≤≥∈^]|(?:\p{Ll}{4}|[)\]])\. \S|\] (?:The|We|In)\b/u;

interface CitingSentence {
  readonly text: string;
  /** Where in the text the cited work is named, if that is known. */
  readonly citedAt?: number;
}

/**
 * Takes a whole sentence of 7 to 55 words that speaks of the citing paper's own work, states a relation ("based on",
 * "unlike", "uses") near the citation, and cites at most two works in any bracket. Descent beats other relations, then fewer cited works,
 * then the earlier sentence.
 * @param ownNames what the citing paper calls its work, such as "Raft"; they count like "we"
 * @returns undefined when no sentence is good enough to quote
 */
export function chooseQuote<T extends CitingSentence>(
  sentences: readonly T[],
  ownNames: readonly string[] = [],
): T | undefined {
  const scored = sentences.map((sentence) => ({ sentence, score: scoreOf(sentence, ownNames) }));
  return scored.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score)[0]?.sentence;
}

function scoreOf({ text, citedAt }: CitingSentence, ownNames: readonly string[]): number {
  if (!isWholeSentence(text.trim()) || debris.test(text)) return 0;
  const clause = citedAt === undefined ? text : clauseAt(text, citedAt);
  if (!ownWork.test(clause) && !ownNames.some((name) => name !== '' && clause.includes(name))) return 0;
  const brackets = [...text.matchAll(/[[(]([^[\]()]*)[\])]/g)].map(([, inside]) => worksCited(inside!));
  if (brackets.some((count) => count > maxWorksCited)) return 0;
  const states = (words: RegExp) =>
    [...text.matchAll(words)].some(({ index }) => isNear(text, index, citedAt ?? index));
  const relation = states(descent) ? 2 : Number(states(otherRelation));
  const cited = brackets.reduce((sum, count) => sum + count, 0);
  return relation === 0 ? 0 : relation + 1 / Math.max(2, cited + 1);
}

function clauseAt(text: string, position: number): string {
  const ends = [...text.matchAll(/(?<!\d);|, so\b/g)].map(({ index }) => index);
  return text.slice(
    ends.findLast((end) => end < position) ?? 0,
    ends.find((end) => end >= position),
  );
}

/** In the same clause. */
function isNear(text: string, one: number, other: number): boolean {
  const between = text.slice(Math.min(one, other), Math.max(one, other));
  return between.length <= maxDistance && !/(?<!\d);|, (?:but|so|although|while)\b/.test(between);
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
