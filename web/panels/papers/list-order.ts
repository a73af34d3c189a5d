/** The orders in which a reader may want papers, and the filter of a wide list. Pure. */

import { citationsWorldwide } from '../../../graph/model/coverage.ts';
import { foldLetters } from '../../../graph/model/folding.ts';
import type { Paper } from '../../api/client.ts';

export const listOrders = ['most cited first', 'oldest first', 'newest first'] as const;
export type ListOrder = (typeof listOrders)[number];

/** Papers without a year come last in every order by years; ties go by citations, then by id. */
export function ordered<Row extends { readonly paper: Paper }>(papers: readonly Row[], order: ListOrder): Row[] {
  const byCitations = ({ paper: a }: Row, { paper: b }: Row) =>
    citationsWorldwide(b) - citationsWorldwide(a) || (a.id < b.id ? -1 : 1);
  if (order === 'most cited first') return [...papers].sort(byCitations);
  const place = ({ paper: { year } }: Row) => {
    if (year === null) return Number.MAX_SAFE_INTEGER;
    return order === 'oldest first' ? year : -year;
  };
  return [...papers].sort((a, b) => place(a) - place(b) || byCitations(a, b));
}

export interface PaperFilter {
  readonly words: string;
  readonly from: number | null;
  readonly to: number | null;
  /** Ids of papers to leave out. */
  readonly without: { has(id: string): boolean } | null;
}

/** Keeps papers that have every word in their title, name, authors, venue or year, whatever its case and accents. */
export function filtered<Row extends { readonly paper: Paper }>(rows: readonly Row[], filter: PaperFilter): Row[] {
  const { from, to, without } = filter;
  const words = foldLetters(filter.words).match(/[\p{L}\p{N}]+/gu) ?? [];
  return rows.filter(({ paper: { id, title, shortName, authors, venue, year } }) => {
    if (without?.has(id)) return false;
    if ((from ?? to) !== null && (year === null || year < (from ?? year) || year > (to ?? year))) return false;
    if (words.length === 0) return true;
    const text = foldLetters([title, shortName, venue, year, ...authors.map(({ name }) => name)].join(' '));
    return words.every((word) => text.includes(word));
  });
}
