/** What a graph keeps of a list: its lines, and not why they mean what they mean. */
import { groupBy } from '../../graph/model/group-by.ts';
import type { StoredEntry } from '../../graph/model/reading-list.ts';
import type { ChangedLine, ListContents, ListLine } from '../../graph/store/graph-store.ts';
import type { Changes } from '../library/change-notes.ts';
import type { Library } from '../library/library.ts';

/** undefined when the library has no such list. */
export function listContents(library: Library, id: string): ListContents | undefined {
  const list = library.lists.head(id);
  if (list === undefined) return undefined;
  return { list: { id, title: list.title, url: list.url }, entries: library.lists.entries(id).map(toLine) };
}

/** The single lines that changed, except in lists that changed whole. */
export function changedLines(library: Library, { lists, lines }: Changes): ChangedLine[] {
  const byList = groupBy(
    lines.filter(({ list }) => !lists.includes(list)),
    ({ list }) => list,
  );
  return [...byList].flatMap(([list, own]) => {
    const entries = library.lists.entriesAt(
      list,
      own.map(({ position }) => position),
    );
    return [...entries].map(([position, entry]) => ({ list, position, line: toLine(entry) }));
  });
}

function toLine({ evidence: _, ...line }: StoredEntry): ListLine {
  return line;
}
