/** Decisions during an ingest: which entries they are about, and what of them cannot be. */
import type { ListDecisions } from '../library/decisions/decisions.ts';
import { type CheckedDecided, checkDecided, unknownIds } from '../library/decisions/decisions-check.ts';
import { type PlacedDecisions, placeDecisions } from '../library/decisions/decisions-place.ts';
import type { ReadList } from './list-input.ts';

export interface DecisionsInForce {
  readonly checked: CheckedDecided;
  /** By list. */
  readonly placed: ReadonlyMap<string, PlacedDecisions>;
  readonly warningsFor: (list: string, isKnown: (id: string) => boolean) => readonly string[];
}

export function putInForce(
  decisions: ReadonlyMap<string, ListDecisions>,
  lists: readonly ReadList[],
): DecisionsInForce {
  const checked = checkDecided(decisions);
  const placed = new Map(lists.map(({ list, items }) => [list.id, placeDecisions(decisions.get(list.id), items)]));
  return {
    checked,
    placed,
    warningsFor: (list, isKnown) => {
      const own = decisions.get(list);
      if (own === undefined) return [];
      return [
        ...own.warnings,
        ...(checked.warnings.get(list) ?? []),
        ...(placed.get(list)?.warnings ?? []),
        ...unknownIds(own, isKnown),
      ];
    },
  };
}
