/**
 * What every kind of question has in common. The page knows no more of them than this: each kind stands in a folder of
 * `views/`, and `views/views.ts` lists them.
 */
import type { Api, Paper, SaidQuestion } from '../api/client.ts';
import type { Query } from '../api/request.ts';

/** What is asked, as plain data: two questions that print the same address are the same. */
export interface Question {
  readonly ask: string;
}

export interface Kind<Q extends Question = Question, A = unknown> {
  readonly ask: Q['ask'];
  /** The question of an address, or null when the address asks something else. What does not fit is left out. */
  fromAddress(query: URLSearchParams): Q | null;
  /** Only what differs from an ordinary question of this kind. */
  toAddress(question: Q): Query;
  load(api: Api, question: Q, abort: AbortSignal): Promise<A>;
  /** The question in words, for the heading, the window's title and the way back. */
  title(question: Q, answer: A): string;
  /** The papers that the answer shows: what "select all" means. */
  papers(answer: A): readonly Paper[];
  /** For an answer that can be a wide list or a picture: which comes first. */
  opensAs?(answer: A): 'list' | 'picture';
  /** A question that waits for one more paper takes the next one that is chosen; null when it waits for none. */
  withPaper?(question: Q, paper: string): Q | null;
  /** What of this kind can be asked about one paper. */
  about?(paper: Paper): readonly Offer[];
  /** The question of this kind that says the same as the server's; null when there is none. */
  fromAsked?(asked: SaidQuestion): Q | null;
  /**
   * A question to try on this field, which has an answer; null when there is none.
   * @param papers those that stand for the field, the most cited first
   */
  example?(papers: readonly Paper[], api: Api, abort: AbortSignal): Promise<Example | null>;
}

/** A question that the page offers beside a paper. */
export interface Offer {
  readonly question: Question;
  /** With the paper's name at `…`: "What builds on …". */
  readonly says: string;
  /** A letter that asks it while the map has the focus. */
  readonly key?: string;
  /** A word on its answer: "28 papers: CockroachDB, TiDB, Flexible Paxos …". */
  preview?(api: Api, abort: AbortSignal): Promise<string>;
}

export interface Example {
  readonly question: Question;
  readonly says: string;
}

/** A question with its answer, as both columns show them. */
export interface Shown<Q extends Question = Question, A = unknown> {
  readonly question: Q;
  readonly answer: A;
}
