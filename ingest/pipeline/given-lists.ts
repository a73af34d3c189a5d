/** The lists of an ingest beside those that the library has: before, and in the report afterwards. */
import { type ListSummary, type StoredEntry, summarizeList } from '../../graph/model/reading-list.ts';
import type { Library } from '../library/library.ts';
import { otherPaperWarnings } from './check/other-paper.ts';
import type { KnownList, ListText, ReadList } from './list-input.ts';
import { atNewOrigins } from './pdfs/former-pdfs.ts';

export interface ListReport extends ListSummary {
  readonly needsYou: readonly StoredEntry[];
  readonly warnings: readonly string[];
}

/** The items that a list which grows line by line had before, unless they are given again. */
export function formerItemsOf({ list, items }: ReadList, inputs: readonly ListText[]): ReadList['items'] {
  const added = inputs.find(({ origin, adds }) => adds === true && origin === list.origin);
  if (added === undefined) return [];
  const [given, lines] = [new Set(added.text.split('\n')), list.text.split('\n')];
  return items.filter(({ line }) => !given.has(lines[line - 1]!));
}

export function keptLists(
  library: Library,
  { lists, removeLists = [] }: { readonly lists: readonly ListText[]; readonly removeLists?: readonly string[] },
): KnownList[] {
  const heads = library.lists.heads().filter(({ id }) => !removeLists.includes(id));
  // Only a list that grows needs its former text.
  const grows = ({ origin }: KnownList) => lists.some((list) => list.adds === true && list.origin === origin);
  return atNewOrigins(heads, lists).map((head) => (grows(head) ? library.lists.some([head.id])[0]! : head));
}

export function listReport(library: Library, { list, items, warnings }: ReadList): ListReport {
  const entries = library.lists.entries(list.id);
  const needsYou = entries.filter(({ status }) => status === 'ambiguous' || status === 'unresolved');
  return {
    ...summarizeList(list, entries),
    needsYou,
    warnings: [...warnings, ...otherPaperWarnings(library, items, entries)],
  };
}
