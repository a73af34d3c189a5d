/** What a further decision on a list is added to, filed under the keys that its entries have now. */
import { parseDecisions } from '../../library/decisions/decisions.ts';
import { withMovedKeys } from '../../library/decisions/decisions-edit.ts';
import { placeDecisions } from '../../library/decisions/decisions-place.ts';
import type { Library } from '../../library/library.ts';
import { isHere } from '../list-decisions.ts';
import { placeOnLines } from '../stored-lines.ts';
import { itemsOfStored } from './stored-items.ts';

/**
 * @param json of the decisions file; null when there is none. Then those that the library keeps go on, as after a restored
 *   backup, unless somebody took the file away from beside its list.
 */
export function decisionsToEdit(library: Library, listId: string, json: string | null): string | null {
  const list = library.lists.head(listId)!;
  const former = json ?? (isHere(list) ? undefined : library.lists.decisions().get(listId));
  if (former === undefined) return null;
  const decisions = parseDecisions(former, listId);
  const keys = [...decisions.entries.keys()];
  if (library.lists.positionsOf(listId, keys).length === keys.length) return withMovedKeys(former, new Map());
  const { moved } =
    placeOnLines(library, listId, decisions) ??
    placeDecisions(decisions, [...itemsOfStored(library.lists.some([listId])[0]!).values()]);
  return withMovedKeys(former, moved);
}
