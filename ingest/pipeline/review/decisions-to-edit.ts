/** What a further decision on a list is added to, filed under the keys that its entries have now. */
import { parseDecisions } from '../../library/decisions/decisions.ts';
import { withMovedKeys } from '../../library/decisions/decisions-edit.ts';
import { placeDecisions } from '../../library/decisions/decisions-place.ts';
import type { Library } from '../../library/library.ts';
import { isHere } from '../list-decisions.ts';
import { itemsOfStored } from './stored-items.ts';

/**
 * @param json of the decisions file; null when there is none. Then those that the library keeps go on, as after a restored
 *   backup, unless somebody took the file away from beside its list.
 */
export function decisionsToEdit(library: Library, listId: string, json: string | null): string | null {
  const { list } = library.lists.find(listId)!;
  const former = json ?? (isHere(list) ? undefined : library.lists.decisions().get(listId));
  if (former === undefined) return null;
  const items = [...itemsOfStored(list).values()];
  return withMovedKeys(former, placeDecisions(parseDecisions(former, listId), items).moved);
}
