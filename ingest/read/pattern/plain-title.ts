/**
 * Lines without link, author or year: whether they are titles. Under a heading of papers a line is one unless it is plainly
 * a remark; under any other heading its neighbours must read like titles too.
 */
import { namesOnly } from '../citation/names.ts';

const mostWords = 30;
/** Words that address the reader, or speak of the list: titles have them too, in the form of a title. */
const speech =
  /(?<![\p{L}/])(?:i|i'm|i've|we|we've|you|you're|your|my|our|let's|please|don't|doesn't|can't|won't|isn't|it's|gonna|these|thanks|see also|e\.g\.|etc)(?![\p{L}/])/iu;
/** No title speaks of these. */
const ofTheList = /\b(?:this (?:list|page|section)|pull requests?|todo)\b|^(?:note|notes|nb|tip|update|warning)\b:/i;
/** A verb in its finite form, or signs of code: notes have them, titles seldom. */
const clause =
  /\b(?:is|are|was|were|can|could|will|would|should|must|may|has|have|had|does|do|did|get|gets|need|needs|means|makes|use|want)\b|[=<>{}|→]|\.\.\.|\$/i;
const sentence = /[.!?]\s+\p{Lu}\p{Ll}+\s\p{Ll}+.*|(?<!\b(?:vs|etc|al|\p{Lu}))\.$|[:,;]$/u;

/** A line that says something about the list, or names no work: no person would look it up. */
export function isRemark(text: string): boolean {
  if (!/\p{L}{2}/u.test(text) || text.split(/\s+/).length > mostWords || ofTheList.test(text) || /[,:]$/.test(text))
    return true;
  if (namesOnly(text) !== null) return true;
  const isSentence = sentence.test(text) && clause.test(text);
  return (isSentence || speech.test(text)) && !hasTitleForm(text);
}

/** "Don't Settle for Eventual", "Raft refloated: Do we have consensus?", "Everything you always wanted to know about locks". */
function hasTitleForm(text: string): boolean {
  if (/[.,;:]$/.test(text)) return false;
  const long = text.match(/\p{L}{4,}/gu) ?? [];
  const capitals = long.filter((word) => /^\p{Lu}/u.test(word));
  return (
    (long.length > 1 && capitals.length >= long.length * 0.7) ||
    /^[^.:]{3,60}:\s\S+\s\S/.test(text) ||
    /^(?:everything|what|why|how|when|where|who)\s/i.test(text)
  );
}

/** Whether so many lines of a neutral list read like titles, and say enough to be looked up. */
export function areTitles(lines: readonly string[], share: number): boolean {
  if (lines.length < fewestTitles) return false;
  const titles = lines.filter(
    (line) => !isRemark(line) && isLong(line) && !/^\p{Ll}+\s/u.test(line) && !clause.test(line),
  );
  return titles.length >= lines.length * share;
}

/** Whether a line has the form of a title by itself, whatever stands beside it: "Viewstamped Replication Revisited". */
export function isTitleAlone(line: string): boolean {
  if (isRemark(line) || !isLong(line) || clause.test(line) || /^\p{Ll}|[.,;:]$|\.\s/u.test(line)) return false;
  const long = (line.match(/(?<![\p{L}'’])\p{L}{4,}/gu) ?? []).filter((word) => !preposition.test(word));
  return long.length >= 3 && long.every((word) => /^\p{Lu}/u.test(word));
}

const preposition = /^(?:with|from|into|over|under|between|using|through)$/i;
const fewestTitles = 3;
function isLong(line: string): boolean {
  return line.split(/\s+/).length >= 3 || line.length > 18 || /\p{Script=Han}{5,}/u.test(line);
}
