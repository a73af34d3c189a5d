/** The works that a teacher would name for a topic (model-labelled), and how many of them an answer has. */
import type { Paper } from '../../../graph/index.ts';
import { fold } from '../../../graph/model/folding.ts';

export interface CanonWork {
  readonly surname: string;
  /** Of all its editions. */
  readonly years: readonly number[];
  /** For people only: references from Web of Science have no titles. */
  readonly words: string;
}

export interface CanonTopic {
  readonly field: string;
  readonly topic: string;
  /** What a newcomer might type instead. */
  readonly paraphrase: string;
  readonly works: readonly CanonWork[];
  /** The data has lost the order of authors. */
  readonly anyAuthor?: boolean;
}

export type Cited = Pick<Paper, 'authors' | 'year'>;

export const answerLength = 12;
/** Old Web of Science references cut surnames at this length. */
const shortSurname = 8;

/** Returns the works that are not among the first papers. One paper stands for one work at most. */
export function missedWorks({ works, anyAuthor }: CanonTopic, answer: readonly Cited[]): CanonWork[] {
  const open = answer.slice(0, answerLength);
  // Works with one year choose first, so that a book with several editions does not take their paper.
  return works
    .toSorted((a, b) => a.years.length - b.years.length)
    .filter(({ surname, years }) => {
      const at = open.findIndex(
        ({ authors, year }) =>
          years.includes(year ?? 0) &&
          authors.slice(0, anyAuthor ? undefined : 1).some(({ name }) => has(name, surname)),
      );
      if (at >= 0) open.splice(at, 1);
      return at < 0;
    });
}

function has(name: string, surname: string): boolean {
  const words = fold(name).split(' ');
  const wanted = fold(surname).replaceAll(' ', '');
  const runs = words.flatMap((_, from) =>
    words.slice(from).map((_word, more) => words.slice(from, from + more + 1).join('')),
  );
  return runs.includes(wanted) || runs.includes(wanted.slice(0, shortSurname));
}
