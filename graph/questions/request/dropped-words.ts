/**
 * Finds the content words of a clause that a guessed reading leaves out. "What builds on Raft in Japan" is not "what builds on
 * Raft", so a reading that drops a word is offered and never run.
 */
import { takeQualifiers } from '../qualifiers.ts';
import { type Qualifiers, qualifiersOf, type Reading } from '../reading.ts';
import { foldedText, isKnownWord, type Word } from '../sentence.ts';
import { reversing } from '../vocabulary.ts';
import { isEveryday } from './everyday-words.ts';
import type { IntentModel } from './intent.ts';
import type { Mention } from './mentions.ts';
import type { Clause } from './subjects.ts';

/** What follows says why, for whom or how, and does not narrow the question. */
const remark =
  /^(?:(?:so|because|since|as|if|though|although|given)(?: that| when)? (?:i|we|my|our|it|the|you|they|there)\b|so that\b|such as\b|like X (?:and|or) X|for (?:an?|my|our|someone|somebody|people|me|us) )/;
/** Words after these narrow the question. */
const preposition = /^(?:on|of|for|in|inside|about|regarding|concerning|within|since|by|that|using|at|around|behind)$/;
const determiner = /^(?:the|an?|this|that|some|its|their)$/;
/** In a clause of so few words, none is an ornament. */
const maxTerseWords = 8;

export interface Guess {
  readonly reading: Reading;
  /** The names that the reading has. */
  readonly used: readonly Mention[];
}

/** In the order of the clause. */
export function droppedWords(clause: Clause, guess: Guess, usage: IntentModel['usage'], thisYear: number): Word[] {
  const { reading, used } = guess;
  const masked = withoutRemark(maskUsed(clause, used));
  const { words, qualifiers } = takeQualifiers(masked, thisYear, { by: false });
  const isKept = (name: string): boolean =>
    (qualifiersOf[reading.ask] as readonly string[]).includes(name) || ['weeks', 'hours', 'known'].includes(name);
  const lost = (Object.keys(qualifiers) as (keyof Qualifiers)[]).every(isKept)
    ? []
    : masked.filter((word) => !words.includes(word));
  const terse = isTerse(clause, guess);
  const isDropped = (word: Word, at: number): boolean => {
    const { folded } = word;
    if (folded === 'X') return false;
    if (reversing.test(folded) || isOtherName(word, clause, words[at - 1], terse)) return true;
    if (words[at - 1]?.folded === 'by' && words[at - 2]?.folded === 'X') return true;
    if (isEveryday(folded) || /^\d+$/.test(folded)) return false;
    if (terse) return folded.split(' ').some((part) => usage(part, reading.ask) === 0 && !isEveryday(part));
    return isUnknown(folded, usage) && followsPreposition(words, at);
  };
  return [...words.filter(isDropped), ...lost];
}

/** Whether the clause has few words and names its own subject. */
export function isTerse(clause: Clause, { used }: Guess): boolean {
  const isOwn = used.length > 0 && used.every((mention) => clause.mentions.includes(mention));
  return isOwn && maskUsed(clause, used).length <= maxTerseWords;
}

function maskUsed({ words, mentions }: Clause, used: readonly Mention[]): Word[] {
  const names = mentions.filter((mention) => mention.isList || mention.isPerson === true || used.includes(mention));
  return words.flatMap((word, at): Word[] => {
    const name = names.find(({ start, end }) => start <= at && at < end);
    if (name === undefined) return [word];
    return name.start === at ? [{ text: word.text, folded: 'X' }] : [];
  });
}

/** A remark at the start of the clause ends with its comma; any other runs to the end. */
function withoutRemark(words: readonly Word[]): readonly Word[] {
  const start = words.findIndex((_, at) => remark.test(foldedText(words.slice(at, at + 4))));
  if (start < 0) return words;
  const comma = words.findIndex(({ text }) => text.endsWith(','));
  if (start === 0) return comma < 0 ? words : withoutRemark(words.slice(comma + 1));
  // "A plan for a beginner on cooking" goes on after its remark.
  const next = words.findIndex(({ folded }, at) => at > start && /^(?:on|about)$/.test(folded));
  return words[start]!.folded === 'for' && next > 0
    ? [...words.slice(0, start), ...withoutRemark(words.slice(next))]
    : words.slice(0, start);
}

/** A further name matters where "and" or "or" joins it to another, and in a terse clause. */
function isOtherName(word: Word, { words, mentions }: Clause, before: Word | undefined, isTerse: boolean): boolean {
  const mention = mentions.find(({ start, certainty }) => words[start] === word && certainty > 1);
  if (mention === undefined) return false;
  const isExample = /\b(?:like|including|such as|e g)\b/.test(foldedText(words.slice(0, mention.start)));
  return !isExample && (isTerse || /^(?:and|or|vs|versus)$/.test(before?.folded ?? ''));
}

export function isUnknown(folded: string, usage: IntentModel['usage']): boolean {
  return folded.split(' ').some((part) => usage(part) === 0 && !isKnownWord(part) && !isEveryday(part));
}

/** Whether the word is in a noun phrase after a preposition: "on wound care". */
function followsPreposition(words: readonly Word[], at: number): boolean {
  for (let before = at - 1; before >= Math.max(0, at - 3); before--) {
    const { folded } = words[before]!;
    if (preposition.test(folded)) return true;
    if (folded === 'X' || (isEveryday(folded) && !determiner.test(folded) && !/^uses?$/.test(folded))) return false;
  }
  return false;
}
