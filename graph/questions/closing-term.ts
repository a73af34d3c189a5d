/** Finds a term of the field at the end of a question, although it has words that questions use too: "the history of big data". */
import { grammarWords } from '../model/words.ts';
import type { Lookups } from './lookups.ts';
import type { QuestionModel } from './model/question-model.ts';
import { nameOf, type Word } from './words.ts';

/** Words that follow a name without being part of it, however many titles have both: "cancer research". */
const besideNames = /^(?:papers?|articles?|works?|research|literature|publications|studies|methods)$/;
const preposition = /^(?:about|on|of|for|to|in|into|with)$/;
const maxWords = 5;

/**
 * Returns where the term starts, or the number of words if there is none.
 * @param odds for each word, the log odds that it is part of a name
 */
export async function closingTerm(
  words: readonly Word[],
  odds: readonly number[],
  lookups: Lookups,
  model: QuestionModel,
): Promise<number> {
  const last = words.at(-1)?.folded ?? '';
  if (grammarWords.has(last) || besideNames.test(last)) return words.length;
  for (let start = Math.max(1, words.length - maxWords); start < words.length - 1; start++) {
    if (odds.slice(start).every((each) => each > 0)) break;
    const [before, first] = [words[start - 1]!.folded, words[start]!.folded];
    // Examples have "a roadmap for learning X", although titles have "deep learning radiomics".
    const isAsking = model.isCommon(first) && model.knowsPair(before, first) && model.knowsPair(first, 'X');
    if (!preposition.test(before) || grammarWords.has(first) || isAsking) continue;
    const name = nameOf(words.slice(start));
    if ((await lookups.isInTitles(name)) && (await lookups.topic(name)).length > 0) return start;
  }
  return words.length;
}
