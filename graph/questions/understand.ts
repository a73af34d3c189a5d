/**
 * From a text to one typed question. Each clause is read alone; the first that asks something is answered, with what the others
 * add to it. A question is run only if the model is sure of it and it drops no word that narrows it.
 */
import { maxRequestWords } from '../answers/bounds.ts';
import type { AskedFormat, Question } from '../answers/question.ts';
import { fold } from '../model/folding.ts';
import { clausesOf } from './clauses.ts';
import { intentRules } from './intents.ts';
import { type Interpretation, interpret, type Weighed } from './interpret.ts';
import { Lookups } from './lookups.ts';
import type { QuestionModel } from './model/question-model.ts';
import type { Meaning, Names } from './names.ts';
import { withTitleQuoted } from './pasted-titles.ts';
import { type Clause, otherReadings, type Reader, readAfter, readClause } from './read-clause.ts';
import { distinct, type Refusal, refusalOf } from './refusal.ts';
import { foldedText, nameOf, type Word, wordsOf } from './words.ts';

export interface ReadOptions {
  /** For "in the last five years". */
  readonly thisYear: number;
}

export type Understanding =
  /** `also`: what else the text might mean, less likely. `next`: what else it asks for. */
  | {
      readonly is: 'understood';
      readonly question: Question;
      readonly also: readonly Question[];
      readonly next?: readonly Question[];
      readonly export?: AskedFormat;
    }
  /** Names with several meanings that are as likely; the likeliest first. */
  | { readonly is: 'several'; readonly choices: readonly Question[]; readonly export?: AskedFormat }
  | ({ readonly is: 'not-understood' } & Refusal);

const mostChoices = 6;
/** Between the weights of the meaning taken and of others worth naming. */
const nearlyAsLikely = 1;
/** A question is run from this probability, and offered from the lower one. */
const probability = { sure: 0.7, offered: 0.02 } as const;

export async function understand(
  text: string,
  names: Names,
  model: QuestionModel,
  { thisYear }: ReadOptions,
): Promise<Understanding> {
  const words = wordsOf(text);
  if (words.length > maxRequestWords || words.length === 0) {
    const limit = `A request may have at most ${maxRequestWords} words; this one has ${words.length}.`;
    const why = words.length === 0 ? 'This is not a question that Stemma knows.' : limit;
    return { is: 'not-understood', why, nearest: [{ ask: 'subjects' }], search: '' };
  }
  const reader: Reader = { model, lookups: new Lookups(names), thisYear };
  // A title may look like a question. "Paxos vs Raft" is the name of a paper too, and the comparison is meant.
  const titles = (await titledAs(text.trim(), words, reader)).map(aboutIt);
  if (titles.length > 0 && !/ (?:vs|versus) /.test(fold(text))) return chosen(titles);
  const understood = await readRequest(clausesOf(await withTitleQuoted(text, names), thisYear), reader);
  if (titles.length === 0) return understood;
  const isCompared = understood.is === 'understood' && understood.question.ask === 'compare';
  return isCompared ? { ...understood, also: titles.map(({ question }) => question) } : chosen(titles);
}

/** Returns what has the whole text as its name, or as the first words of its title. */
async function titledAs(text: string, words: readonly Word[], { model, lookups }: Reader): Promise<readonly Meaning[]> {
  const isQuestion = model.nameOdds(words).some((odds) => odds < 0);
  // "Who cites Lambin's 2012 paper" would pass for an author's name and a year.
  if (isQuestion && /\s\(?\d{4}[a-z]?\W*(?:\p{L}+\W*){0,2}$/u.test(text) && !(await lookups.isInTitles(text)))
    return [];
  // Many lists have a section "Papers".
  const isName = ({ isList, subject }: Meaning): boolean =>
    subject.kind !== 'section' || isList === true || !model.isCommon(fold(text));
  const titled = (await lookups.verbatim(text)).filter(isName);
  if (titled.length > 0 || !isQuestion || words.length < 5) return titled;
  const begun = (await lookups.names.titles?.(text))?.find((title) => fold(title).startsWith(`${fold(text)} `));
  return begun === undefined ? [] : lookups.exactly(begun);
}

function aboutIt({ subject, weight }: Meaning): Weighed {
  return { question: { ask: 'paper', of: subject }, weight };
}

interface Reading {
  readonly clause: Clause;
  /** For the intents worth offering, the likeliest first. */
  readonly readings: readonly Interpretation[];
  /** Whether the model is sure that the clause asks the first of them. */
  readonly isSure: boolean;
}

async function readRequest(typed: readonly (readonly Word[])[], reader: Reader): Promise<Understanding> {
  const clauses: Clause[] = [];
  for (const words of typed) {
    const plain = await readClause(words, reader, { mayBeStatement: typed.length > 1 });
    const isRead = typed.length === 1 || plain.intent === 'context' || plain.intent === 'wish';
    clauses.push(readAfter(clauses.at(-1), isRead ? plain : await readClause(words, reader), reader));
  }
  const all: Reading[] = [];
  for (const at of clauses.keys()) all.push(await bestReading(at, typed[at]!, clauses, reader));
  const asking = askingClauses(all);
  const main = asking[0] ?? all.findLast(({ clause }) => clause.intent !== 'context') ?? all.at(-1)!;
  const restriction = clauses.find((clause) => clause !== main.clause && clause.intent === 'restriction');
  if (!isRunnable(main) || restriction !== undefined || main !== asking[0]) {
    const dropped = restriction === undefined ? {} : { dropped: [nameOf(restriction.words)] };
    const [first, ...others] = main.readings;
    const readings = [...(first ? [{ ...first, ...dropped }] : []), ...asking.slice(1).map(firstOf), ...others];
    const ask = main.isSure ? (first?.questions[0]?.question.ask ?? intentRules[main.clause.intent]?.ask) : undefined;
    return { is: 'not-understood', ...(await refusalOf(main.clause, readings, ask, reader)) };
  }
  const parts = asking.filter(isRunnable).map(firstOf);
  // The systems on each side of a trade-off come with its explanation.
  const [one, other] = parts.map(({ questions }) => questions[0]!.question.ask);
  if (one === 'paper' && other === 'systems' && /trade ?off/.test(foldedText(typed.flat())))
    parts.unshift(...parts.splice(1, 1));
  const format = parts[0]!.export ?? clauses.find(({ qualifiers }) => qualifiers.export)?.qualifiers.export;
  const understood = { ...chosen(parts[0]!.questions), ...(format && { export: format }) };
  const next = distinct(parts.map(({ questions }) => questions[0]!.question)).slice(1);
  return understood.is === 'understood' && next.length > 0 ? { ...understood, next } : understood;
}

/** Returns the clauses that surely ask a question. A wish or a bare name counts only if no other clause does. */
function askingClauses(all: readonly Reading[]): Reading[] {
  const sure = all.filter(({ isSure }) => isSure);
  const asks = ({ clause }: Reading): boolean =>
    clause.intent !== 'wish' &&
    clause.frame.some((word) => word !== 'X') &&
    !(clause.qualifiers.export && clause.mentions.length === 0 && intentRules[clause.intent]?.ask === 'paper');
  if (sure.some(asks)) return sure.filter(asks);
  const isOther = all.some(({ clause, isSure }) => !isSure && clause.intent !== 'context');
  return isOther ? [] : sure;
}

/** Reads a clause in other ways until one can be run, and puts that one into `clauses`. */
async function bestReading(at: number, typed: readonly Word[], clauses: Clause[], reader: Reader): Promise<Reading> {
  const first = await readingOf(clauses[at]!, clauses, reader);
  const isSettled = first.clause.intent === 'context' && first.clause.intents[0]![1] > probability.sure;
  if (isRunnable(first) || (isSettled && clauses.length > 1)) return first;
  for await (const clause of otherReadings(typed, first.clause, reader)) {
    const other = await readingOf(clause, clauses.with(at, clause), reader);
    // An unknown subject must not turn into a question about the whole graph.
    if (!isRunnable(other) || (clause.mentions.length === 0 && firstOf(first)?.unknown !== undefined)) continue;
    clauses[at] = clause;
    return other;
  }
  return first;
}

async function readingOf(clause: Clause, all: readonly Clause[], reader: Reader): Promise<Reading> {
  const asked = clause.intents.filter(([intent]) => intent in intentRules);
  const likely = asked.filter(([, each], at) => at === 0 || each >= probability.offered);
  const readings: Interpretation[] = [];
  // Without a name, the less likely questions would be about the whole graph, and of no use.
  const offered = all.some(({ mentions }) => mentions.length > 0) ? likely : likely.slice(0, 1);
  for (const [intent] of offered) readings.push(await interpret(intent, clause, all, reader));
  const keyOf = (at: number): string => JSON.stringify(readings[at]?.questions[0]?.question ?? at);
  const { family } = intentRules[asked[0]![0]]!;
  const agreeing = asked.filter(([intent], at) => intentRules[intent]!.family === family || keyOf(at) === keyOf(0));
  return { clause, readings, isSure: agreeing.reduce((sum, [, each]) => sum + each, 0) >= probability.sure };
}

function firstOf({ readings }: Reading): Interpretation {
  return readings[0]!;
}

function isRunnable(reading: Reading): boolean {
  const { questions, dropped, unknown, isAmbiguous } = firstOf(reading);
  return reading.isSure && questions.length > 0 && dropped.length === 0 && unknown === undefined && !isAmbiguous;
}

function chosen(questions: readonly Weighed[]): Exclude<Understanding, { is: 'not-understood' }> {
  const sorted = [...questions].sort((a, b) => b.weight - a.weight);
  const likeliest = sorted.filter(({ weight }) => weight === sorted[0]!.weight);
  if (likeliest.length > 1)
    return { is: 'several', choices: sorted.slice(0, mostChoices).map(({ question }) => question) };
  const [{ question }, ...rest] = sorted as [Weighed, ...Weighed[]];
  const also = rest.filter(({ weight }) => weight >= sorted[0]!.weight - nearlyAsLikely);
  return { is: 'understood', question, also: also.slice(0, mostChoices).map((other) => other.question) };
}
