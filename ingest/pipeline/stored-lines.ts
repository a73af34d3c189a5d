/** Parts of stored lists, from the items that the library keeps with their lines: a large list takes seconds to read again. */
import { isDeepStrictEqual } from 'node:util';
import type { SourceReference } from '../evidence.ts';
import type { EntryDecision, ListDecisions } from '../library/decisions/decisions.ts';
import { type PlacedDecisions, placeDecisions } from '../library/decisions/decisions-place.ts';
import type { Library } from '../library/library.ts';
import type { ListHead, StoredLine } from '../library/lists/list-rows.ts';
import { printedByLines, recordKeysOf } from './list-evidence.ts';
import { type ReadList, readAgain } from './list-input.ts';

/** Called before work that takes about a second or more; it may throw to leave the change to another process. */
export type OnSlow = () => void;

const slowFrom = { characters: 100_000, lines: 2_000 };

/** What new decisions on a list change. */
export interface DecidedLines {
  readonly list: ListHead;
  readonly positions: readonly number[];
  /** Keys of the records that these lines no longer give. */
  readonly removed: readonly string[];
  /** All that the list's lines print now. */
  readonly references: readonly SourceReference[];
}

/** The whole list, from its text. */
export function readWhole(library: Library, id: string, onSlow?: OnSlow): ReadList {
  if (library.lists.textLength(id) > slowFrom.characters) onSlow?.();
  return readAgain(library.lists.some([id])[0]!);
}

export function linesAt(library: Library, id: string, positions: readonly number[], onSlow?: OnSlow): StoredLine[] {
  if (positions.length > slowFrom.lines) onSlow?.();
  return library.lists.lines(id, positions);
}

/** null when the list's text must be read: an earlier release stored it, or a decision follows an entry by its source text. */
export function placeOnLines(
  library: Library,
  id: string,
  decisions: ListDecisions | undefined,
): PlacedDecisions | null {
  if (!library.lists.hasItems(id)) return null;
  const keys = [...(decisions?.entries.keys() ?? [])];
  const named = library.lists.entriesWith(id, keys);
  if (named.length === keys.length) return placeDecisions(decisions, named);
  const entries = library.lists.entries(id);
  const placed = placeDecisions(decisions, entries);
  return entries.every(({ key, decidedBy }) => decidedBy === 'rule' || placed.entries.has(key)) ? placed : null;
}

/** null when the list's text must be read. */
export function decidedLines(
  library: Library,
  id: string,
  decisions: { readonly before: ListDecisions | undefined; readonly now: ListDecisions | undefined },
  onSlow?: OnSlow,
): DecidedLines | null {
  const before = placeOnLines(library, id, decisions.before)?.entries;
  const now = placeOnLines(library, id, decisions.now)?.entries;
  if (before === undefined || now === undefined || [...before.keys()].some((key) => !now.has(key))) return null;
  const list = library.lists.head(id)!;
  const keys = [...now.keys()].filter((key) => !isSameDecision(before.get(key), now.get(key)!));
  const positions = library.lists.positionsOf(id, keys);
  const removed = linesAt(library, id, positions, onSlow).flatMap(({ item }) =>
    before.has(item.key) ? [] : recordKeysOf(list, item),
  );
  // An earlier reader may have given the records other keys.
  if (library.evidence.records(removed).size < removed.length) return null;
  const printing = linesAt(library, id, [...positions, ...library.lists.printing(id)], onSlow).map(({ item }) => item);
  return { list, positions, removed, references: printedByLines(list, printing, now) };
}

function isSameDecision(a: EntryDecision | undefined, b: EntryDecision): boolean {
  return a !== undefined && a.notAPaper === b.notAPaper && isDeepStrictEqual(a.papers, b.papers);
}
