/** Which papers a transaction is about: what both stores note for `GraphStore.changedSince`. */
import type { GraphChanges } from './graph-store.ts';

/** Those that it writes, moves or removes, and those whose references it gives. */
export function changedPapers({
  moves = [],
  removePapers = [],
  papers = [],
  whole = [],
  citations = [],
}: GraphChanges) {
  return new Set([
    ...moves.flatMap(({ from, to }) => [from, to]),
    ...removePapers,
    ...papers.map(({ id }) => id),
    ...whole,
    ...citations.map(({ citing }) => citing),
  ]);
}
