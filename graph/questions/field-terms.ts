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

/** A neighbouring word belongs to a name if at least this many, and this share, of the titles with the name have it there too. */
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

/** Finds a term that is the whole text, or ends it after a preposition. There, one title that has the term is enough evidence. */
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
    // A word that training examples use in this place is part of the question: "clusters" alone, "learning" in "a roadmap for learning X".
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

/**
 * Finds a term where the tagger saw no name: two words, or one after a preposition, that several titles have and no training
 * example does. Without it, "teach me big data" would ask about the whole graph.
 */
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
