/** What the grammar makes of a text: questions whose names are still words. */
import type { Question, SubjectKind } from '../answers/question.ts';

export type Ask = Question['ask'];

/** What narrows an answer or says how much time there is, as typed. */
export interface Qualifiers {
  readonly depth?: number;
  readonly from?: number;
  readonly to?: number;
  readonly limit?: number;
  /** An author's name, as typed. */
  readonly by?: string;
  /** A reading list's name as typed; empty for "my list". */
  readonly list?: string;
  readonly type?: 'book' | 'review';
  readonly weeks?: number;
  readonly hours?: number;
  /** Names of papers that the reader knows, as typed. */
  readonly known?: readonly string[];
  /** Names of papers that a plan must contain, as typed. */
  readonly include?: readonly string[];
}

/** One way to understand a text. It holds when its names mean something. */
export interface Reading {
  readonly ask: Ask;
  /** As typed; absent only where a question needs no subject. */
  readonly of?: string;
  readonly and?: string;
  /** What `of` must be for this reading to hold; any kind when absent. */
  readonly kinds?: readonly SubjectKind[];
  /** The pattern fits almost any words, so topics that follow from words alone do not count. */
  readonly isLoose?: true;
  /** It asks for the influence of `of` on `and`. On a topic, that is no path but the descendants that are about it. */
  readonly isInfluence?: true;
  /** The text is a name and nothing else. */
  readonly bare?: true;
  readonly qualifiers: Qualifiers;
}

/** Which qualifiers each question takes. */
const narrowing = ['from', 'to', 'by', 'list', 'limit'] as const;
export const qualifiersOf: Readonly<Record<Ask, readonly (keyof Qualifiers)[]>> = {
  descendants: ['depth', ...narrowing],
  ancestors: ['depth', ...narrowing],
  similar: narrowing,
  systems: narrowing,
  prerequisites: narrowing,
  authors: narrowing,
  paper: narrowing,
  'most-cited': ['type', ...narrowing],
  plan: ['weeks', 'hours', 'known', 'include'],
  path: [],
  compare: [],
  subjects: [],
  story: [],
};
