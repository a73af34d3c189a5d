/** From a question, in words or typed, to its answer: what the command line, the page and HTTP send back alike. */
import type { Paper } from '../answers/paper.ts';
import type { AskedFormat, Question, QuestionOf } from '../answers/question.ts';
import type { Engine } from '../engine/engine.ts';
import { fetchAdvice, topicAskedFor } from '../engine/missing-topic.ts';
import { searchHits } from '../engine/search-hits.ts';
import { StemmaError } from '../model/errors.ts';
import { describePaper } from '../model/paper-label.ts';
import { sayQuestion } from '../questions/say-question.ts';
import type { ReadOptions } from '../questions/understand.ts';
import { type Answers, answerQuestion } from './answer-question.ts';

/** A question, and what it is in words. */
export interface SaidQuestion {
  readonly question: Question;
  readonly said: string;
}

/** A text as it was understood. */
export interface Understood extends SaidQuestion {
  /** What the text may mean too, less likely. */
  readonly also?: readonly SaidQuestion[];
  /** What else the text asks for. */
  readonly next?: readonly SaidQuestion[];
  /** The format in which the text asks for the answer's papers. */
  readonly export?: AskedFormat;
}

export interface Answered<A extends Question['ask'] = Question['ask']> extends Understood {
  readonly question: QuestionOf<A>;
  readonly answer: Answers[A];
}

type NoQuestion =
  /** A name has several meanings; the likeliest first. */
  { readonly choices: readonly SaidQuestion[]; readonly export?: AskedFormat } | NotUnderstood;

interface NotUnderstood {
  /** Why. */
  readonly notUnderstood: string;
  /** The nearest questions that are understood. */
  readonly nearest: readonly SaidQuestion[];
  /** The best search hits for its words. */
  readonly papers: readonly Paper[];
  /** The words to fetch in order to answer it. */
  readonly topic?: string;
}

export type Asked = Answered | NoQuestion;

type AskOptions = ReadOptions & { readonly signal?: AbortSignal };

/** @param options.signal ends the work, as for every question of the engine */
export async function ask(engine: Engine, text: string, options: AskOptions): Promise<Asked> {
  const understood = await understandText(engine, text, options);
  if (!('question' in understood)) return understood;
  return { ...understood, ...(await askTyped(engine, understood.question, options.signal)) };
}

/** The question behind a text, without its answer: what a search box asks while somebody types. */
export async function understandText(
  engine: Engine,
  text: string,
  { signal, ...options }: AskOptions,
): Promise<Understood | NoQuestion> {
  const understood = await engine.understand(text, options, signal);
  if (understood.is === 'not-understood') {
    const topic = topicAskedFor(text, understood.unknown);
    const papers = await searchHits(engine, understood.search);
    return { notUnderstood: understood.why, nearest: understood.nearest.map(said), papers, ...(topic && { topic }) };
  }
  const format = understood.export && { export: understood.export };
  if (understood.is === 'several') return { choices: understood.choices.map(said), ...format };
  const also = understood.also.map(said);
  const next = understood.next?.map(said);
  return { ...said(understood.question), ...(also.length === 0 ? {} : { also }), ...(next && { next }), ...format };
}

export async function askTyped<A extends Question['ask']>(
  engine: Engine,
  question: QuestionOf<A>,
  signal?: AbortSignal,
): Promise<Answered<A>> {
  return { question, said: sayQuestion(question), answer: await answerQuestion<A>(engine, question, signal) };
}

/** @throws StemmaError `ambiguous` or `bad-input`, with questions to ask instead */
export function answerOf(asked: Asked): Answered {
  if ('choices' in asked) throw new StemmaError('ambiguous', `This may mean several things:${listed(asked.choices)}`);
  if ('notUnderstood' in asked) {
    const hint = fetchAdvice(asked.topic);
    const hits = asked.papers.map((paper) => `\n  ${describePaper(paper)}`).join('');
    throw new StemmaError(
      'bad-input',
      `${asked.notUnderstood} You can ask:${listed(asked.nearest)}${hits && `\nPapers with these words:${hits}`}`,
      hint === '' ? {} : { hint },
    );
  }
  return asked;
}

/** Questions below each other, each on a line of its own. */
export function listed(questions: readonly SaidQuestion[]): string {
  return questions.map(({ said }) => `\n  ${said}`).join('');
}

function said(question: Question): SaidQuestion {
  return { question, said: sayQuestion(question) };
}
