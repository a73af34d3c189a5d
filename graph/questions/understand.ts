/**
 * From a text to one typed question. The grammar offers readings, the names decide: a reading holds only if every name in it
 * means something. A longer text goes to the reader of requests, whose guesses are run only if they use every
 * content word.
 */
import { maxRequestWords } from '../answers/bounds.ts';
import type { Question } from '../answers/question.ts';
import { fold } from '../model/folding.ts';
import { GrammarReader } from './grammar-reader.ts';
import type { Meaning, Names } from './names.ts';
import { nearestQuestions, type Refusal, unknownName, wordsToSearch } from './nearest-questions.ts';
import type { ReadOptions } from './read-question.ts';
import { isLongRequest, readRequest } from './request/read-request.ts';
import { firstHolding, questionsOf, type Weighed } from './resolve-reading.ts';
import { wordsOf } from './sentence.ts';

export type Understanding =
  /** `also`: what else the text might mean, less likely. `next`: what else it asks for. */
  | {
      readonly is: 'understood';
      readonly question: Question;
      readonly also: readonly Question[];
      readonly next?: readonly Question[];
    }
  /** Names with several meanings that are as likely; the likeliest first. */
  | { readonly is: 'several'; readonly choices: readonly Question[] }
  | ({ readonly is: 'not-understood' } & Refusal);

const mostChoices = 6;
/** Between the weights of the meaning taken and of others worth naming. */
const nearlyAsLikely = 1;

export async function understand(text: string, names: Names, options: ReadOptions): Promise<Understanding> {
  const { length } = wordsOf(text);
  if (length > maxRequestWords) {
    const why = `A request may have at most ${maxRequestWords} words; this one has ${length}.`;
    return { is: 'not-understood', why, nearest: [{ ask: 'subjects' }], search: '' };
  }
  const grammar = new GrammarReader(text, names, options);
  // A title may look like a question. "Paxos vs Raft" is the name of a paper too, and the comparison is meant.
  const titles = (await grammar.exactly(text.trim())).map(aboutIt);
  if (titles.length > 0) {
    const isPair = / (?:vs|versus) /.test(fold(text));
    const compared = isPair ? (await firstHolding(grammar.readings(text), grammar.quick, names))?.questions[0] : null;
    if (compared?.question.ask !== 'compare') return chosen(titles);
    return { is: 'understood', question: compared.question, also: titles.map(({ question }) => question) };
  }
  const exact = await grammar.readExactly(text);
  if (exact !== null) return chosen(exact.questions);
  // The first words of a title are no question, though "and" or "to" joins two names in them.
  const isStart = ({ subject }: Meaning) => subject.kind === 'paper' && fold(subject.text).startsWith(`${fold(text)} `);
  const begun = length > 3 ? (await grammar.thorough(text.trim())).filter(isStart) : [];
  if (begun.length > 0) return chosen(begun.map(aboutIt));
  const request = isLongRequest(text) ? await asRequest(text, grammar) : null;
  if (request !== null && request.is !== 'not-understood') return request;
  const near = await grammar.readNearly(text);
  if (near !== null) return chosen(near.questions);
  return request ?? { is: 'not-understood', ...(await nearestQuestions(text, grammar)) };
}

function aboutIt({ subject, weight }: Meaning): Weighed {
  return { question: { ask: 'paper', of: subject }, weight };
}

/** Null if the text asks for nothing that Stemma answers. */
async function asRequest(text: string, grammar: GrammarReader): Promise<Understanding | null> {
  const parts = await readRequest(text, grammar);
  const meant: (readonly Weighed[])[] = [];
  for (const part of parts)
    meant.push('reading' in part ? await questionsOf(part.reading, grammar.thorough, grammar.names, true) : []);
  const likeliest = meant.flatMap((all) => [...all].sort((a, b) => b.weight - a.weight)[0]?.question ?? []);
  const distinct = [...new Map(likeliest.map((question) => [JSON.stringify(question), question])).values()];
  const [part] = parts;
  if (part !== undefined && 'unknown' in part && part.unknown !== '') {
    return { is: 'not-understood', ...(await unknownName(part.unknown, part.ask, grammar, distinct)) };
  }
  if (part === undefined || distinct.length === 0) return null;
  if (!('reading' in part && part.isSure) || meant[0]!.length === 0) {
    const dropped = 'reading' in part ? (part.dropped ?? []) : [];
    const why =
      dropped.length === 0
        ? 'Stemma is not sure what is asked.'
        : `Stemma cannot take "${dropped.slice(0, 6).join(' ')}" into account.`;
    return { is: 'not-understood', why, nearest: distinct, search: wordsToSearch(part.words) };
  }
  const main = chosen(meant[0]!);
  return main.is === 'understood' && distinct.length > 1 ? { ...main, next: distinct.slice(1) } : main;
}

function chosen(questions: readonly Weighed[]): Understanding {
  const sorted = [...questions].sort((a, b) => b.weight - a.weight);
  const likeliest = sorted.filter(({ weight }) => weight === sorted[0]!.weight);
  if (likeliest.length > 1)
    return { is: 'several', choices: sorted.slice(0, mostChoices).map(({ question }) => question) };
  const [{ question }, ...rest] = sorted as [Weighed, ...Weighed[]];
  const also = rest.filter(({ weight }) => weight >= sorted[0]!.weight - nearlyAsLikely);
  return { is: 'understood', question, also: also.slice(0, mostChoices).map((other) => other.question) };
}
