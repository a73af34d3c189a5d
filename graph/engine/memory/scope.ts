/** Describes scopes: the part of a graph that is loaded for one answer when the whole is too large for memory. */
import { StemmaError } from '../../model/errors.ts';
import { printNumber } from '../../model/print-number.ts';
import type { StoreStats } from '../../store/graph-store.ts';

/** What may be fetched for the walk of one answer, and once more for the papers beside it. */
export interface ScopeLimits {
  readonly papers: number;
  readonly citations: number;
  /** Steps taken beyond the walk for circles of citations that leave it: longer circles are not seen. */
  readonly circleSteps: number;
}

/** Some seconds and some hundred megabytes at most. */
export const defaultScopeLimits: ScopeLimits = { papers: 200_000, citations: 1_000_000, circleSteps: 3 };

/** At 8 bytes a citation and direction pair the arrays of so many take about half a gigabyte, and the ids as much again. */
export const defaultMaxCitations = 50_000_000;

type Size = Pick<StoreStats, 'papers' | 'citations'>;

export function reasonFor(size: Size, maxCitations: number): string {
  return `The graph has ${printNumber(size.citations)} citations, and at most ${printNumber(maxCitations)} are held in memory: this answer is made from the neighbourhood of the papers asked about.`;
}

/** @param why a sentence on what makes the question one of the whole graph */
export function refusal(why: string, size: Size, maxCitations: number): StemmaError {
  return new StemmaError(
    'not-supported',
    `${why} The graph has ${printNumber(size.citations)} citations, and at most ${printNumber(maxCitations)} are held in memory.`,
    {
      hint: 'Set STEMMA_MAX_CITATIONS higher where there is memory for it (about 50 bytes a citation while it is loaded).',
    },
  );
}
