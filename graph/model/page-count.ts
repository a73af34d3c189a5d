/** Counts the pages of a printed page range. */

/** A longer range is a misprint or a pair of article numbers. */
const maxPages = 2000;
const range = /^(?:pp?\.\s*)?(?:\d+:)?\p{L}{0,2}(\d{1,7})\s*\p{Pd}+\s*(?:\d+:)?\p{L}{0,2}(\d{1,7})(?:\.e\d+)?$/u;

/**
 * Reads "558-565", "E2579–86" and "12:1--12:25". Returns undefined for a single number, also a repeated one: sources give
 * article numbers and first pages in that form.
 */
export function pageCount(pages: string | undefined): number | undefined {
  const [, first, last] = range.exec(pages?.trim() ?? '') ?? [];
  if (first === undefined || last === undefined) return undefined;
  const count = Number(first.slice(0, -last.length) + last) - Number(first) + 1;
  return count > 1 && count <= maxPages ? count : undefined;
}
