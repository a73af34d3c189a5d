/** The orders in which a reader may want the papers of a family tree. Pure. */

import { citationsWorldwide } from '../../../graph/model/coverage.ts';
import type { AnswerPaper } from '../../state/answer.ts';

export const listOrders = ['most cited first', 'oldest first', 'newest first'] as const;
export type ListOrder = (typeof listOrders)[number];

/** Papers without a year come last in every order by years; ties go by citations, then by id. */
export function ordered(papers: readonly AnswerPaper[], order: ListOrder): AnswerPaper[] {
  const byCitations = ({ paper: a }: AnswerPaper, { paper: b }: AnswerPaper) =>
    citationsWorldwide(b) - citationsWorldwide(a) || (a.id < b.id ? -1 : 1);
  if (order === 'most cited first') return [...papers].sort(byCitations);
  const place = ({ paper: { year } }: AnswerPaper) => {
    if (year === null) return Number.MAX_SAFE_INTEGER;
    return order === 'oldest first' ? year : -year;
  };
  return [...papers].sort((a, b) => place(a) - place(b) || byCitations(a, b));
}
