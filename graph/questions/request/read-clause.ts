/** Makes a reading of one asking clause, with what the other clauses of the request add to it. */
import type { GrammarReader } from '../grammar-reader.ts';
import { nameVariants } from '../names.ts';
import { takeQualifiers } from '../qualifiers.ts';
import type { ReadOptions } from '../read-question.ts';
import { type Ask, type Qualifiers, qualifiersOf, type Reading } from '../reading.ts';
import { foldedText, nameOf, type Word, wordsOf } from '../sentence.ts';
import { cuesIn } from './cue-phrases.ts';
import { droppedWords, type Guess, isTerse, isUnknown } from './dropped-words.ts';
import { isEveryday } from './everyday-words.ts';
import type { IntentModel, Scored } from './intent.ts';
import type { Mention } from './mentions.ts';
import { type Clause, goalBefore, isKnown, isWanted, named, ofWholeList, pairOf, subjectOf } from './subjects.ts';

export type Part = { readonly words: readonly Word[] } & Outcome;

type Outcome =
  /** A reading that is not sure may be offered, but not run. `dropped`: the content words that it leaves out. */
  { readonly reading: Reading; readonly isSure: boolean; readonly dropped?: readonly string[] } | Unknown;

/** The name that the graph lacks; empty if nothing is named. */
interface Unknown {
  readonly unknown: string;
  readonly ask: Ask;
}

export interface ScoredClause extends Clause {
  readonly scores: readonly Scored[];
  /** The grammar's reading, if its names are exact. */
  readonly parsed: Reading | undefined;
}

interface Asking {
  readonly clause: ScoredClause;
  readonly all: readonly ScoredClause[];
  readonly isMain: boolean;
  readonly grammar: GrammarReader;
  readonly usage: IntentModel['usage'];
}

/** An intent is sure from this probability. */
export const sure = 0.65;
const whatFirst = /\b(?:read first|where (?:do|should) i (?:start|begin))$/;

/** Tries the grammar with exact names, then a guess that drops no content word, then the grammar with inexact names. */
export async function partOf(asking: Asking): Promise<Part> {
  const { clause, grammar } = asking;
  const { words } = clause;
  if (clause.parsed !== undefined) return { words, reading: withStudy(clause.parsed, asking), isSure: true };
  const guess = await checkedGuess(asking);
  if ('reading' in guess && guess.isSure) return { words, ...guess };
  const near = (await grammar.readNearly(clause.text))?.reading;
  if (near === undefined || near.bare === true) return { words, ...guess };
  return { words, reading: withStudy(near, asking), isSure: true };
}

async function checkedGuess(asking: Asking): Promise<Outcome> {
  const { clause, grammar, usage } = asking;
  const guess = await guessOf(asking);
  if ('unknown' in guess) return guess;
  const { reading, isSure } = guess;
  const dropped = droppedWords(clause, guess, usage, grammar.options.thisYear);
  // "A plan for cooking" is no plan for the whole list.
  const isAboutOther = guess.used.length === 0 && dropped.some(({ folded }) => isUnknown(folded, usage));
  if (isAboutOther) return { unknown: nameOf(phraseOf(dropped, clause)), ask: reading.ask };
  const isSupported = isTerse(clause, guess)
    ? guess.used.every(({ certainty }) => certainty > 1) && fitsTerseClause(reading, clause, grammar)
    : guess.used.length > 0 || clause.words.length > 2;
  const isWhole = dropped.length === 0;
  return { reading, isSure: isSure && isSupported && isWhole, dropped: dropped.map((word) => nameOf([word])) };
}

/** A terse clause is nearly the grammar's: a guess needs a cue phrase, and the grammar must not have read a longer name. */
function fitsTerseClause({ ask, of = '' }: Reading, { text, masked }: Clause, grammar: GrammarReader): boolean {
  const folded = foldedText(masked);
  const isStudy = ask === 'plan' || ask === 'prerequisites';
  if (!cuesIn(folded).some((cued) => cued === ask) || (!isStudy && /\bhow (?:to|(?:do|can|should) i)\b/.test(folded)))
    return false;
  const goesOn = (name = ''): boolean =>
    name.startsWith(of) && wordsOf(name.slice(of.length)).some((word) => !isEveryday(word.folded));
  return !grammar.readings(text).some((other) => other.bare !== true && other.and === undefined && goesOn(other.of));
}

/** The words of the clause from the first of some to the last. */
function phraseOf(some: readonly Word[], { words }: Clause): readonly Word[] {
  const places = some.map((word) => words.indexOf(word)).filter((at) => at >= 0);
  return words.slice(Math.min(...places), Math.max(...places) + 1);
}

async function guessOf(asking: Asking): Promise<(Guess & { readonly isSure: boolean }) | Unknown> {
  const { clause, all, grammar } = asking;
  const pair = pairOf(clause, all);
  const takesTwo = ({ intent }: Scored): boolean => intent === 'compare' || intent === 'path';
  const possible = clause.scores.filter((each) => pair.length === 2 || !takesTwo(each));
  const best = possible.find(({ intent }) => intent !== 'other')!;
  const ask = best.intent as Ask;
  const isLikely =
    best.probability > 0.1 && best.probability >= sure * possible.reduce((sum, each) => sum + each.probability, 0);
  if (takesTwo(best)) {
    const [of, and] = pair as [Mention, Mention];
    const unknown = pair.find(({ meanings }) => meanings.length === 0);
    if (unknown !== undefined) return { unknown: unknown.name, ask };
    return { reading: { ask, of: of.name, and: and.name, qualifiers: {} }, used: pair, isSure: isLikely };
  }
  const found = subjectOf(ask, clause, all);
  const goal = await goalOf(ask, found.subject, asking);
  const subject = goal ?? found.subject;
  const isSure = isLikely && (goal !== undefined || found.isSure);
  if (subject === undefined ? !ofWholeList.includes(ask) : subject.meanings.length === 0)
    return { unknown: subject?.name ?? '', ask };
  const used = subject === undefined || subject.isList ? [] : [subject];
  if (ask === 'subjects' && used.length === 0) return { reading: { ask, qualifiers: {} }, used, isSure };
  const of = subject?.name ?? (ask === 'plan' ? 'my list' : 'the whole field');
  const qualifiers = ask === 'plan' ? {} : narrowingIn(clause, ask, grammar.options);
  const isOfOne = ask === 'paper' && subject?.meanings[0]?.subject.kind === 'paper';
  const isFirst = ask === 'plan' && used.length > 0 && whatFirst.test(foldedText(clause.masked));
  const plain: Reading = {
    ask:
      isFirst && timeIn(all, grammar.options).weeks === undefined
        ? 'prerequisites'
        : ask === 'prerequisites' && used.length === 0
          ? 'plan'
          : ask,
    of,
    qualifiers: isOfOne || (ask === 'prerequisites' && used.length === 0) ? {} : qualifiers,
  };
  const reading = withStudy(plain, asking);
  const { known = [], include = [] } = reading.qualifiers;
  const others = named(clause).filter(({ name }) => [...known, ...include].includes(name));
  return { reading, used: [...used, ...others], isSure };
}

/**
 * The reader's goal as a subject, for a clause that asks what to read and names nothing itself. Undefined if there is no goal,
 * or if a name of another clause says it as well.
 */
async function goalOf(ask: Ask, found: Mention | undefined, asking: Asking): Promise<Mention | undefined> {
  const { clause, all, grammar, usage } = asking;
  const isStudy = ask === 'plan' || ask === 'prerequisites';
  if (!isStudy || (found !== undefined && (found.isList || clause.mentions.includes(found)))) return undefined;
  const words = goalBefore(clause, all);
  const isSureName = found !== undefined && found.certainty > 1;
  if (words.length === 0 || (isSureName && found.meanings[0]!.subject.kind !== 'topic')) return undefined;
  const name = nameOf(words);
  const meanings = (await grammar.thorough(name)).filter(({ isExact, isFromWords }) => isExact || isFromWords);
  if (meanings.length === 0 && (isSureName || !words.some(({ folded }) => isUnknown(folded, usage)))) return undefined;
  return { start: 0, end: 0, name, meanings, certainty: 2, isList: meanings[0]?.isList === true };
}

/**
 * Adds the time and papers that the whole request states. As in the grammar, what to read first is a plan for somebody who says
 * what they know, or how many hours they have.
 */
function withStudy(reading: Reading, { clause, all, isMain, grammar }: Asking): Reading {
  if (reading.ask !== 'plan' && reading.ask !== 'prerequisites') return reading;
  const stated = { ...timeIn([clause, ...all], grammar.options), ...papersForPlan(clause, all, reading.of) };
  if (reading.ask === 'plan') return { ...reading, qualifiers: { ...stated, ...reading.qualifiers } };
  const isPersonal = isMain && (stated.hours !== undefined || stated.known !== undefined);
  return isPersonal ? { ...reading, ask: 'plan', qualifiers: stated } : reading;
}

function narrowingIn({ masked }: Clause, ask: Ask, { thisYear }: ReadOptions): Qualifiers {
  const { qualifiers } = takeQualifiers(masked, thisYear, { by: false });
  const names = (['from', 'to', 'depth', 'limit'] as const).filter(
    (name) => name in qualifiers && qualifiersOf[ask].includes(name),
  );
  return Object.fromEntries(names.map((name) => [name, qualifiers[name]]));
}

/** Weeks and hours, each from the first clause that states it. */
function timeIn(clauses: readonly Clause[], { thisYear }: ReadOptions): Pick<Qualifiers, 'weeks' | 'hours'> {
  const stated = clauses
    .filter(
      ({ masked }) =>
        !/\b(?:ago|(?:last|past|first|second|next) (?:\w+ )?(?:semester|weekend))\b/.test(foldedText(masked)),
    )
    .map(({ masked }) => takeQualifiers(masked, thisYear, { by: false }).qualifiers);
  const [weeks, hours] = (['weeks', 'hours'] as const).map((name) => stated.find((each) => name in each)?.[name]);
  return { ...(weeks === undefined ? {} : { weeks }), ...(hours === undefined ? {} : { hours }) };
}

/** The papers that the reader knows, and the others that are named outside another question. */
function papersForPlan(
  asking: Clause,
  all: readonly ScoredClause[],
  subject: string | undefined,
): Pick<Qualifiers, 'known' | 'include'> {
  const [known, include] = [new Set<string>(), new Set<string>()];
  for (const clause of all) {
    const [best] = clause.scores;
    const asksOther = clause !== asking && clause.isRequest && best!.intent !== 'plan' && best!.probability > 0.8;
    for (const mention of named(clause)) {
      const isPaper =
        mention.certainty > 1 && mention.meanings[0]!.isExact && mention.meanings[0]!.subject.kind === 'paper';
      if (!isPaper || nameVariants(subject ?? '').some(({ text }) => text === nameVariants(mention.name).at(-1)!.text))
        continue;
      if (isKnown(clause, mention)) known.add(mention.name);
      else if (!asksOther && (clause === asking || isWanted(clause, mention))) include.add(mention.name);
    }
  }
  return {
    ...(known.size === 0 ? {} : { known: [...known] }),
    ...(include.size === 0 ? {} : { include: [...include] }),
  };
}
