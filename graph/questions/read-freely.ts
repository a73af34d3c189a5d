/** Reads a question of one sentence that fits no pattern, because its words stand in a free order. */
import { cuedQuestions, isNeutral } from './cues.ts';
import type { Lookup } from './names.ts';
import { takeQualifiers } from './qualifiers.ts';
import { hasTime, isComplete, mostWords, personalAsk, type ReadOptions } from './read-question.ts';
import type { Qualifiers, Reading } from './reading.ts';
import { nameOf, type Word, wordsOf } from './sentence.ts';
import { type Spotted, spotNames } from './spot-names.ts';
import { withoutWrapping } from './wrapping.ts';

const longestGuessed = 14;

/** Best first. */
export async function readFreely(text: string, lookup: Lookup, { thisYear }: ReadOptions): Promise<readonly Reading[]> {
  const typed = wordsOf(text);
  if (typed.length > mostWords || /[\p{L}\d]{3}[.?!] /u.test(text)) return [];
  const { words: wrapped, qualifiers } = takeQualifiers(typed, thisYear, { by: false });
  const words = withoutWrapping(wrapped);
  const { names, runs } = await spotNames(words, lookup);
  const subjects = [...new Set(names.map((name) => name.text))];
  return [...byCues(runs, subjects, qualifiers), ...withAnyName(words, qualifiers)];
}

/** Takes each short run of words for the name: some words of a title, or a topic that no paper carries. */
function withAnyName(words: readonly Word[], qualifiers: Qualifiers): Reading[] {
  if (words.length > longestGuessed || cuedQuestions([words]).length === 0) return [];
  return [1, 2, 3].flatMap((length) =>
    words.slice(length - 1).flatMap((_, start) => {
      const runs = [words.slice(0, start), words.slice(start + length)];
      const name = words.slice(start, start + length);
      return isNeutral(name[0]!.folded) ? [] : byCues(runs, [nameOf(name)], qualifiers);
    }),
  );
}

function byCues(runs: Spotted['runs'], [of, and, third]: readonly string[], qualifiers: Qualifiers): Reading[] {
  if (of === undefined || third !== undefined) return [];
  const isPlan = hasTime(qualifiers) || qualifiers.known !== undefined;
  return cuedQuestions(runs, isPlan ? 'plan' : undefined)
    .filter(({ ask, isWhole }) => isWhole && (ask === 'path' || ask === 'compare') === (and !== undefined))
    .map(({ ask }) => ({ ask: personalAsk(ask, qualifiers), of, ...(and === undefined ? {} : { and }), qualifiers }))
    .filter(isComplete);
}
