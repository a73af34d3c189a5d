/** The lists of an ingest beside those that the library has: before, and in the report afterwards. */
import { basename } from 'node:path';
import type { StoredPaper } from '../../graph/model/paper.ts';
import { counted } from '../../graph/model/phrasing.ts';
import { type ListSummary, type StoredEntry, summarizeList } from '../../graph/model/reading-list.ts';
import { shorten } from '../../graph/model/shorten.ts';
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

/** The papers that the stored version of a list names, if its text has changed since. A folder reports its own removals. */
export function listedPapers(library: Library, { id, text, format }: ReadList['list']): StoredPaper[] {
  if (format === 'pdfs') return [];
  if (library.lists.head(id) === undefined || library.lists.some([id])[0]!.text === text) return [];
  return [...library.papers.find([...new Set(library.lists.entries(id).flatMap(({ papers }) => papers))]).values()];
}

/** Databases give every export the same name, so a second download overwrites the first. */
export function removalWarning(
  library: Library,
  { origin }: ReadList['list'],
  before: readonly StoredPaper[],
): string[] {
  const now = library.papers.find(before.map(({ id }) => id));
  const removed = before.filter(
    ({ id, status }) => !now.has(id) || (status === 'full' && now.get(id)!.status === 'stub'),
  );
  if (removed.length === 0) return [];
  const example = removed.length === 1 ? ':' : ', such as';
  return [
    `${basename(origin)} has changed, so this ingest removed ${counted(removed.length, 'paper')} that it no longer lists${example} "${shorten(removed[0]!.title, 60)}". To keep both versions of a file, ingest them under different names.`,
  ];
}
