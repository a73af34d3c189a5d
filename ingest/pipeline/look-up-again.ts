/** Looks up again the lines of stored lists that a change may concern, and notes those that differ for the graph. */
import type { StoredEntry } from '../../graph/model/reading-list.ts';
import type { ListDecisions } from '../library/decisions/decisions.ts';
import { placeDecisions } from '../library/decisions/decisions-place.ts';
import type { Library } from '../library/library.ts';
import type { ReadList } from './list-input.ts';
import { resolveAgain } from './resolve-lists.ts';
import { linesAt, type OnSlow, placeOnLines, readWhole } from './stored-lines.ts';

export interface LookedUpEntry {
  readonly before: StoredEntry;
  readonly after: StoredEntry;
}

/** Some lines of a list, or all of them if its text has to be read. */
export async function lookUpLines(
  library: Library,
  id: string,
  positions: readonly number[],
  decisions: ListDecisions | undefined,
  onSlow?: OnSlow,
): Promise<LookedUpEntry[]> {
  const placed = placeOnLines(library, id, decisions);
  if (placed === null) return lookUpWhole(library, readWhole(library, id, onSlow), decisions);
  const lines = linesAt(library, id, positions, onSlow);
  const resolved = await resolveAgain(
    library,
    { list: library.lists.head(id)!, items: lines.map(({ item }) => item) },
    placed,
    {
      entries: lines.map(({ entry }) => entry),
      told: new Map(lines.flatMap(({ told }) => [...told])),
    },
  );
  const changed = library.lists.replaceLines(id, new Map(lines.map(({ position }, at) => [position, resolved[at]!])));
  library.notes.note({ lines: changed.map((position) => ({ list: id, position })) });
  return lines.map(({ entry }, at) => ({ before: entry, after: resolved[at]!.entry }));
}

export async function lookUpWhole(
  library: Library,
  read: ReadList,
  decisions: ListDecisions | undefined,
): Promise<LookedUpEntry[]> {
  const { id } = read.list;
  const former = { entries: library.lists.entries(id), told: library.lists.told(id) };
  const resolved = await resolveAgain(library, read, placeDecisions(decisions, read.items), former);
  if (library.lists.writeEntries(id, resolved)) library.notes.note({ lists: [id] });
  const now = new Map(resolved.map(({ entry }) => [entry.key, entry]));
  return former.entries.flatMap((before) => (now.has(before.key) ? { before, after: now.get(before.key)! } : []));
}
