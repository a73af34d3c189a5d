/** Arranges the papers of a theme as small trees. The page and the command line draw the same bands. */
import { counted } from '../model/phrasing.ts';

/**
 * Returns the parent of each shown paper within its band: the nearest paper above it in the family tree that the band shows.
 * Null: the paper hangs from the root.
 */
export function bandParents(
  shown: readonly string[],
  parentOf: ReadonlyMap<string, string | null>,
): Map<string, string | null> {
  const inBand = new Set(shown);
  return new Map(
    shown.map((id) => {
      let parent = parentOf.get(id) ?? null;
      while (parent !== null && !inBand.has(parent)) parent = parentOf.get(parent) ?? null;
      return [id, parent];
    }),
  );
}

/** The name of the band of papers that are in no theme. */
export const otherPapers = 'Other papers';

/** "18 papers, 2000–2016" */
export function themeExtent(size: number, years: { readonly from: number; readonly to: number } | null): string {
  const span = years === null ? '' : years.from === years.to ? `, ${years.from}` : `, ${years.from}–${years.to}`;
  return `${counted(size, 'paper')}${span}`;
}
