/** What a clause can ask for, and the typed question that each intent becomes. Each has its examples in `data/question-reader`. */
import type { Ask } from './build-question.ts';
import { type Qualifiers, recentYears } from './qualifiers.ts';

export interface IntentRule {
  readonly ask: Ask;
  /** The question if its subject is one paper or system, where that is another one. */
  readonly ofPaper?: Ask;
  /** Intents of one family have similar answers: doubt between them is no reason to hold an answer back. */
  readonly family: string;
  readonly implies?: (thisYear: number) => Qualifiers;
  /** It needs two subjects; `reversed` names the newer one first. */
  readonly pair?: 'in-order' | 'reversed';
  /** The question about the whole graph, if nothing is named. */
  readonly alone?: Ask;
  /** A name means the topic of its words, even if a paper is called so. */
  readonly prefersTopic?: true;
  /** The subject, which the words imply without naming it. */
  readonly of?: string;
}

const rules = {
  descendants: { ask: 'descendants', family: 'newer' },
  citers: { ask: 'descendants', family: 'newer', implies: () => ({ depth: 1 }) },
  ancestors: { ask: 'ancestors', family: 'older' },
  references: { ask: 'ancestors', family: 'older', implies: () => ({ depth: 1 }) },
  before: { ask: 'prerequisites', family: 'reading' },
  start: { ask: 'prerequisites', family: 'reading', alone: 'plan' },
  plan: { ask: 'plan', family: 'reading', alone: 'plan' },
  /** "I want to understand X": a plan, unless a question follows. */
  wish: { ask: 'plan', family: 'reading' },
  key: { ask: 'most-cited', family: 'reading', alone: 'most-cited' },
  books: { ask: 'most-cited', family: 'reading', alone: 'most-cited', implies: () => ({ type: 'book' }) },
  reviews: { ask: 'most-cited', family: 'reading', alone: 'most-cited', implies: () => ({ type: 'review' }) },
  papers: { ask: 'paper', family: 'reading', alone: 'most-cited', prefersTopic: true },
  recent: {
    ask: 'paper',
    ofPaper: 'descendants',
    family: 'reading',
    alone: 'most-cited',
    prefersTopic: true,
    implies: (thisYear) => ({ from: thisYear - recentYears }),
  },
  about: { ask: 'paper', family: 'paper' },
  cite: { ask: 'paper', family: 'paper', implies: () => ({ export: 'bibtex' }) },
  wrote: { ask: 'authors', ofPaper: 'paper', family: 'people' },
  authors: { ask: 'authors', family: 'people', alone: 'authors' },
  history: { ask: 'story', ofPaper: 'ancestors', family: 'story', alone: 'story' },
  evolution: { ask: 'story', ofPaper: 'descendants', family: 'story', alone: 'story' },
  story: { ask: 'story', family: 'story', alone: 'story' },
  subjects: { ask: 'subjects', family: 'subjects', alone: 'subjects' },
  similar: { ask: 'similar', family: 'similar' },
  systems: { ask: 'systems', family: 'systems' },
  partition: { ask: 'systems', family: 'systems', of: 'CAP' },
  path: { ask: 'path', family: 'path', pair: 'in-order' },
  descent: { ask: 'path', family: 'path', pair: 'reversed' },
  /** The influence on a topic is no path, but the descendants that are about it. */
  influence: { ask: 'path', family: 'path', pair: 'in-order' },
  compare: { ask: 'compare', family: 'compare', pair: 'in-order' },
} as const satisfies Readonly<Record<string, IntentRule>>;

/**
 * Three intents ask no question. `context` says who is asking and why, `restriction` narrows the request in a way that Stemma
 * cannot, and `other` asks for something that Stemma does not do.
 */
export type Intent = keyof typeof rules | 'context' | 'restriction' | 'other';

export const intentRules: { readonly [Name in Intent]?: IntentRule } = rules;
