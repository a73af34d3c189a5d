/** What to offer when a text is not understood: why, questions that come near to it and can be answered, and words to search for. */
import type { Question } from '../answers/question.ts';
import { fold } from '../model/folding.ts';
import { shorten } from '../model/shorten.ts';
import { buildQuestion } from './build-question.ts';
import type { GrammarReader } from './grammar-reader.ts';
import { type Meaning, nameVariants } from './names.ts';
import { mostWords } from './read-question.ts';
import type { Ask } from './reading.ts';
import { cuesIn } from './request/cue-phrases.ts';
import { isEveryday } from './request/everyday-words.ts';
import { isKnownWord, nameOf, type Word, wordsOf } from './sentence.ts';
import { spotNames } from './spot-names.ts';

const most = 5;

export interface Refusal {
  readonly why: string;
  readonly nearest: readonly Question[];
  /** The words that say what the text is about; empty if it has none. */
  readonly search: string;
}

export async function nearestQuestions(text: string, grammar: GrammarReader): Promise<Refusal> {
  const readings = [...grammar.readings(text), ...grammar.correctedReadings(text)];
  const meant = readings.find(({ bare, of, and }) => bare !== true && of !== undefined && and === undefined);
  const words = wordsOf(text).slice(0, mostWords);
  const { meanings, masked } = await spotNames(words, grammar.quick);
  const search = wordsToSearch(words);
  if (meanings.length > 0) {
    const cued = cuesIn(masked).filter((intent) => intent !== 'other');
    const nearest = questionsAbout(meanings, [...cued, 'compare', 'path', meant?.ask ?? 'paper']);
    return { why: 'This question is not one that Stemma knows.', nearest, search };
  }
  // The grammar understood the question, so the name is what is unknown.
  if (meant !== undefined) return unknownName(nameVariants(meant.of!).at(-1)!.text, meant.ask, grammar);
  const { nearest } = await unknownName(text, 'paper', grammar);
  return { why: 'This is not a question that Stemma knows.', nearest, search };
}

/**
 * Offers the same question about papers with some words of the name.
 * @param others questions to offer first
 */
export async function unknownName(
  name: string,
  ask: Ask,
  { names, thorough }: GrammarReader,
  others: readonly Question[] = [],
): Promise<Refusal> {
  const search = wordsToSearch(wordsOf(name));
  const meanings = await thorough(name);
  if (meanings.length > 0) {
    const why = `This cannot be asked of the ${meanings[0]!.subject.kind} "${shorten(name)}".`;
    return { why, nearest: [...others, ...questionsAbout(meanings.slice(0, 1), [ask, 'paper'])], search };
  }
  const nearby = search === '' ? [] : await names.nearby(search);
  const isNamesake = nearby.some(({ text }) => fold(text) === fold(name));
  const asked = ['path', 'compare'].includes(ask) ? 'paper' : ask;
  const topics = (await names.nearestTopics?.(name)) ?? [];
  const nearest = [...topics, ...nearby].slice(0, most - 1).map((of) => ({ ask: asked, of }) as Question);
  const why = isNamesake
    ? `Stemma is not sure what "${shorten(name)}" means here.`
    : `Nothing in this graph is called "${shorten(name)}".`;
  return { why, nearest: [...others, ...nearest, { ask: 'subjects' }], search };
}

/** Drops the words that any question may have. */
export function wordsToSearch(words: readonly Word[]): string {
  const own = words.filter(({ folded }) => !isEveryday(folded));
  const rare = own.filter(({ folded }) => !isKnownWord(folded));
  return nameOf(rare.length > 0 ? rare : own);
}

function questionsAbout([of, and]: readonly Meaning[], likeliest: readonly Ask[]): Question[] {
  const asks: readonly Ask[] = [...likeliest, 'descendants', 'prerequisites', 'ancestors', 'paper'];
  const all = asks.map((ask) => buildQuestion(ask, of!, and, {})).filter((question) => question !== null);
  const distinct = new Map(all.map((question) => [JSON.stringify(question), question]));
  return [...distinct.values()].slice(0, most);
}
