/** What a person who watches an ingest is told of each line: that it was read, and its paper as soon as one is known. */
import { chunks, distinctBy } from '../../graph/model/arrays.ts';
import { groupBy } from '../../graph/model/group-by.ts';
import { shorten } from '../../graph/model/shorten.ts';
import type { SourceRecord } from '../evidence.ts';
import type { Library } from '../library/library.ts';
import type { LineProgress, OnIngestEvent } from '../progress.ts';
import type { ReadItem } from '../read/entry/read-item.ts';
import type { ReadList } from './list-input.ts';
import { withStoredNames } from './resolve/library-candidates.ts';
import { resolveItems } from './resolve/resolve-list.ts';

/** Called with each line for which a source has a paper. */
export type OnFound = (item: ReadItem, record: Pick<SourceRecord, 'title' | 'year'>) => void;

/** Nobody watches more lines of a list than this go by. */
const mostLines = 2000;
const longestText = 300;
/** Lines told at once, so that the first are seen soon. */
const step = 25;

/** Tells all lines, then those whose papers the library has. @returns tells what sources find for the others */
export async function tellLines(
  lists: readonly ReadList[],
  library: Library,
  onEvent: OnIngestEvent,
): Promise<OnFound> {
  const stored = withStoredNames(library);
  const all = lists.flatMap(({ items }, list) =>
    distinctBy(items.slice(0, mostLines), ({ key }) => key).map((item) => {
      const { key, line, text, kind } = item;
      const told = {
        key,
        ...(lists.length > 1 && { list }),
        line,
        text: shorten(text, longestText),
        kind,
        paper: null,
      };
      return { item, told };
    }),
  );
  onEvent({ type: 'lines', lines: all.map(({ told }) => told) });
  // Several lists may have the same line.
  const open = groupBy(all, ({ item }) => item.key);
  const found = ({ key }: ReadItem, paper: LineProgress['paper']) => {
    const lines = (open.get(key) ?? []).map(({ told }) => ({ ...told, paper }));
    open.delete(key);
    return lines;
  };
  const tell = (lines: readonly LineProgress[]) => {
    if (lines.length > 0) onEvent({ type: 'lines', lines });
  };
  const items = all.map(({ item }) => item);
  for (const some of chunks(items, step)) {
    const lines = (await resolveItems(some, stored)).flatMap(({ item, matches }) => {
      const ids = matches.flatMap(({ id }) => id ?? []);
      const paper = library.papers.find(ids).get(ids[0] ?? '');
      if (paper === undefined) return [];
      // A work that is known only from references has no title yet, and the line brings one.
      const title = (paper.titleStatus === 'missing' && item.mentions[0]?.title) || paper.title;
      return found(item, { title, year: paper.year, id: paper.id });
    });
    tell(lines);
  }
  return (item, { title, year }) => tell(found(item, { title, year, id: null }));
}
