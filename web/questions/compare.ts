/** Two papers or topics beside each other. */

import { distinctBy } from '../../graph/model/arrays.ts';
import type { Api, Comparison, Paper, SaidQuestion } from '../api/client.ts';
import type { Answer } from '../state/answer.ts';
import { subjectName } from '../state/paper-words.ts';
import type { Kind } from '../state/question.ts';
import { fieldOf, fieldPicture } from './field.ts';

/** The groups of a comparison that can be opened. */
export const parts = [
  'restsOnlyFirst',
  'common',
  'restsOnlySecond',
  'onlyFirst',
  'buildOnBoth',
  'onlySecond',
] as const satisfies readonly (keyof Comparison['totals'])[];
export type Part = (typeof parts)[number];

export interface CompareQuestion {
  readonly ask: 'compare';
  /** Names or ids. An empty second one is still to be named. */
  readonly of: string;
  readonly and: string;
  /** The group that the list shows whole; null: what to read, and the two side by side. */
  readonly part: Part | null;
}

/** The second paper is missing: it can be chosen in the picture of the field, where the likely ones stand out. */
export interface HalfComparison extends Answer {
  readonly first: Paper;
  /** Papers to compare it with, the likeliest first. */
  readonly likely: readonly Paper[];
}

export type CompareAnswer = Comparison | HalfComparison;

export function compareOf(of: string, and: string, part: Part | null = null): CompareQuestion {
  return { ask: 'compare', of, and, part };
}

const shownInPicture = 7;
const mostInPart = 5000;
const mostLikely = 8;

export const compareKind: Kind<CompareQuestion, CompareAnswer> = {
  ask: 'compare',
  fromAddress(query) {
    const of = query.get('compare')?.trim() ?? '';
    const part = parts.find((each) => each === query.get('part')) ?? null;
    return of === '' ? null : compareOf(of, query.get('with')?.trim() ?? '', part);
  },
  toAddress: ({ of, and, part }) => ({ compare: of, with: and, part }),
  async load(api: Api, { of, and, part }, abort) {
    if (and === '') {
      const [first, similar, field] = await Promise.all([
        api.paper(of, abort),
        api.similar(of, mostLikely, abort),
        api.field(fieldOf().papers, abort),
      ]);
      const likely = similar.papers.map(({ paper }) => paper);
      const highlighted = new Set([first, ...likely].map(({ id }) => id));
      return { ...fieldPicture(field, fieldOf), more: null, highlighted, first, likely };
    }
    const answer = await api.compare(of, and, part === null ? shownInPicture : mostInPart, abort);
    const named = (subject: Comparison['of']) => ({ ...subject, text: subjectName(subject, answer.papers) });
    return { ...answer, of: named(answer.of), and: named(answer.and) };
  },
  title: (_, answer) => ('first' in answer ? 'Two papers' : `${answer.of.text} and ${answer.and.text}`),
  papers: (answer) => ('first' in answer ? [answer.first] : papersOf(answer)),
  withPaper: ({ of, and }, paper) => (and === '' && paper !== of ? compareOf(of, paper) : null),
  about: ({ id }: Paper) => [
    {
      question: compareOf(id, ''),
      says: 'Compare … with another',
      key: 'c',
      preview: async () => 'what both rest on, and where they part',
    },
  ],
  fromAsked: ({ question }: SaidQuestion) =>
    question.ask === 'compare' ? compareOf(nameOf(question.of), nameOf(question.and)) : null,
};

/** One paper by its id: another may have its name. */
function nameOf({ papers, text }: Comparison['of']): string {
  return papers.length === 1 ? papers[0]! : text;
}

function papersOf(answer: Comparison): Paper[] {
  const all = [...answer.papers, ...parts.flatMap((part) => answer[part].slice(0, shownInPicture))];
  return distinctBy(all, ({ id }) => id);
}
