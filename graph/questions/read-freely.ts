/**
 * Reads questions that fit no pattern: those in a free order of words, and those after an introduction, as in "I got lost in
 * PBFT. What should I read first?". An introduction gives names, time and what the reader knows; its other words are ignored.
 */
import { cuedQuestions, isNeutral } from './cues.ts';
import type { Lookup } from './names.ts';
import { type Qualified, takeQualifiers } from './qualifiers.ts';
import { hasTime, isComplete, mostWords, personalAsk, type ReadOptions, readingsOf } from './read-question.ts';
import type { Qualifiers, Reading } from './reading.ts';
import { foldedText, nameOf, type Word, wordsOf } from './sentence.ts';
import { type Spotted, spotNames } from './spot-names.ts';
import { reversing } from './vocabulary.ts';
import { withoutWrapping } from './wrapping.ts';

const sentenceEnd =
  /(?<=[.?!;])(?<!\b(?:vs|al|[a-z])\.)\s+|,\s+(?=(?:now |so )?(?:what|where|which|who|how|any\w*)\b)/i;
const asking = /^(?:what|which|who|whose|where|when|why|how|is|are|does|do|can|should)\b/;
const personal = /\b(?:i|im|my|me|we|our)\b/;
/** An introduction with such a word restricts the answer. */
const restricting =
  /\b(?:only|except|exclud\w+|without|ignor\w+|skip|avoid|leave out|(?:not|dont) (?:want|interested|care))\b/;
const pronoun = /^(?:it|its|they|them|this|that|these|those)$/;
const longestGuessed = 14;

/** Best first. */
export async function readFreely(text: string, lookup: Lookup, { thisYear }: ReadOptions): Promise<readonly Reading[]> {
  const sentences = text.trim().split(sentenceEnd).map(wordsOf);
  if (sentences.flat().length > mostWords) return [];
  const firstQuestion = sentences.findIndex((words) => asking.test(foldedText(words)));
  const [before, asked] = [sentences.slice(0, firstQuestion), sentences.slice(firstQuestion)];
  const [introduction, question] = [qualified(before, thisYear), qualified(asked, thisYear)];
  if (introduction === null || question === null || isUnclear(introduction)) return [];
  const [own, introduced] = [await spotNames(question.words, lookup), await spotNames(introduction.words, lookup)];
  const { known, ...others } = introduction.qualifiers;
  const isIntroduction = introduced.names.length > 0 || personal.test(foldedText(before.flat()));
  if (introduction.words.length > 0 && !isIntroduction) return [];
  const names = [...new Set([...introduced.names, ...own.names].map((name) => name.text))];
  // "I have read Paxos. What builds on it?" asks about what the reader knows.
  const [subjects, given] = names.length === 0 ? [known ?? [], others] : [names, introduction.qualifiers];
  const qualifiers = { ...given, ...question.qualifiers };
  const lacking = subjects.filter((name) => !own.names.some((other) => other.text === name));
  const sentencesMeant = lacking.length === 0 ? [question.words] : withNames(question.words, lacking);
  return [
    ...sentencesMeant.flatMap((words) => readingsOf(words, qualifiers)).filter(({ bare }) => bare !== true),
    ...byCues(own.runs, subjects, qualifiers),
    ...(lacking.length === 0 ? withAnyName(question.words, qualifiers) : []),
  ];
}

/** Whether an introduction may restrict the answer in a way that is not understood: "I began in 2020", "I doubt I know Paxos". */
function isUnclear({ words, qualifiers: { weeks: _, hours: __, known, ...others } }: Qualified): boolean {
  const text = foldedText(words);
  const isDenied = known !== undefined && (reversing.test(text) || /\bdoubt\b/.test(text));
  return isDenied || restricting.test(text) || Object.keys(others).length > 0;
}

/** Joins sentences without their qualifiers; null when two of them give the same one. */
function qualified(sentences: readonly (readonly Word[])[], thisYear: number): Qualified | null {
  const parts = sentences.map((words) => takeQualifiers(words, thisYear, { by: false }));
  const given = parts.flatMap(({ qualifiers }) => Object.entries(qualifiers));
  const qualifiers: Qualifiers = Object.fromEntries(given);
  if (Object.keys(qualifiers).length < given.length) return null;
  return { words: parts.flatMap(({ words }) => withoutWrapping(words)), qualifiers };
}

/** The question with the names in place of each of its pronouns in turn. */
function withNames(words: readonly Word[], names: readonly string[]): (readonly Word[])[] {
  const named = wordsOf(names.map((name) => `"${name}"`).join(' and '));
  return words.flatMap(({ folded }, at) =>
    pronoun.test(folded) ? [[...words.slice(0, at), ...named, ...words.slice(at + 1)]] : [],
  );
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
