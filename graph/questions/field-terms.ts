/** Finds a term of the field that has words which questions use too: "the history of big data", "surface passivation for beginners". */
import { grammarWords } from '../model/words.ts';
import { runsOf } from './find-names.ts';
import type { Lookups } from './lookups.ts';
import type { QuestionModel } from './model/question-model.ts';
import { isQuoted, nameOf, type Word } from './words.ts';

/** Words that follow a name without being part of it, however many titles have both: "cancer research". */
const besideNames = /^(?:papers?|articles?|works?|research|literature|publications|studies|methods)$/;
const preposition = /^(?:about|on|of|for|to|in|into|with)$/;
const maxWords = 5;

/** Of the titles with a name, so many and this share must have the same word beside it. */
const usually = { titles: 3, share: 0.2 } as const;

/**
 * Returns the words of the terms that the tagger would cut.
 * @param odds for each word, the log odds that it is part of a name
 */
export async function termsIn(
  words: readonly Word[],
  odds: readonly number[],
  lookups: Lookups,
  model: QuestionModel,
): Promise<Word[]> {
  const terms = await closingTerm(words, odds, lookups, model);
  const runs = runsOf(words.length, (at) => odds[at]! > 0 && !isQuoted(words[at]!));
  for (const [at, [start, end]] of runs.entries()) {
    const name = nameOf(words.slice(start, end));
    const count = (from: number, to: number): Promise<number> =>
      lookups.titlesWith(nameOf(words.slice(from, to)), name);
    const needed = Math.max(usually.titles, usually.share * (await count(start, end)));
    if (mayEndTerm(words[start - 1]) && (await count(start - 1, end)) >= needed)
      terms.push(...words.slice(start - 1, end));
    if (mayEndTerm(words[end]) && (await count(start, end + 1)) >= needed) terms.push(...words.slice(start, end + 1));
    // "Payment for watershed services" is one name.
    const [next, last] = runs[at + 1] ?? [];
    const isJoined = next === end + 1 && /^(?:for|of)$/.test(words[end]!.folded);
    if (isJoined && (await lookups.isInTitles(nameOf(words.slice(start, last))))) terms.push(words[end]!);
  }
  return runs.length > 0 || terms.length > 0 || words.some(isQuoted) ? terms : onlyTerm(words, lookups, model);
}

/** For the whole text, and after a preposition, one title with the question's last words is enough. */
async function closingTerm(
  words: readonly Word[],
  odds: readonly number[],
  lookups: Lookups,
  model: QuestionModel,
): Promise<Word[]> {
  if (!mayEndTerm(words.at(-1))) return [];
  for (let start = Math.max(0, words.length - maxWords); start < Math.max(1, words.length - 1); start++) {
    if (odds.slice(start).every((each) => each > 0)) break;
    const [before, first] = [words[start - 1]?.folded ?? '^', words[start]!.folded];
    // Examples have "clusters" alone, and "a roadmap for learning X", although titles have "deep learning radiomics".
    const isAsking =
      words.length === 1
        ? model.isCommon(first) || (model.knowsPair('^', first) && model.knowsPair(first, '$'))
        : start > 0 && model.isCommon(first) && model.knowsPair(before, first) && model.knowsPair(first, 'X');
    if ((start > 0 && !preposition.test(before)) || grammarWords.has(first) || isAsking) continue;
    const name = nameOf(words.slice(start));
    if ((await lookups.isInTitles(name)) && (await lookups.topic(name)).length > 0) return words.slice(start);
  }
  return [];
}

/** In a question without a name, finds two words, or one after a preposition, that no example has so and several titles do. */
async function onlyTerm(words: readonly Word[], lookups: Lookups, model: QuestionModel): Promise<Word[]> {
  const candidates = words.slice(1).flatMap((word, at) => {
    const before = words[at]!;
    if (!mayEndTerm(word) || model.knowsPair(before.folded, word.folded)) return [];
    if (mayEndTerm(before)) return [[before, word]];
    return preposition.test(before.folded) && !model.isCommon(word.folded) ? [[word]] : [];
  });
  for (const term of candidates.slice(0, maxWords)) {
    const name = nameOf(term);
    if ((await lookups.titlesWith(name)) >= usually.titles && (await lookups.topic(name)).length > 0) return term;
  }
  return [];
}

function mayEndTerm(word: Word | undefined): boolean {
  return word !== undefined && !grammarWords.has(word.folded) && !besideNames.test(word.folded);
}
