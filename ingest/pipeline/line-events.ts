/** What a person who watches an ingest is told of each line: that it was read, and its paper as soon as one is known. */
import type { StoredPaper } from '../../graph/model/paper.ts';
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

/** Nobody watches more lines than this go by. */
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
  const items = lists.flatMap((list) => list.items).slice(0, mostLines);
  onEvent({ type: 'lines', lines: items.map((item) => told(item, null)) });
  const stored = withStoredNames(library);
  const open = new Set(items.map(({ key }) => key));
  for (let at = 0; at < items.length; at += step) {
    const lines = (await resolveItems(items.slice(at, at + step), stored)).flatMap(({ item, matches }) => {
      const ids = matches.flatMap(({ id }) => id ?? []);
      const paper = library.papers.find(ids).get(ids[0] ?? '');
      if (paper === undefined) return [];
      // A work that is known only from references has no title yet, and the line brings one.
      const title = (paper.titleStatus === 'missing' && item.mentions[0]?.title) || paper.title;
      return [told(item, { title, year: paper.year, id: paper.id })];
    });
    for (const { key } of lines) open.delete(key);
    if (lines.length > 0) onEvent({ type: 'lines', lines });
  }
  return (item, record) => {
    if (open.delete(item.key)) onEvent({ type: 'lines', lines: [told(item, { ...namesOf(record), id: null })] });
  };
}

function told({ key, line, text, kind }: ReadItem, paper: LineProgress['paper']): LineProgress {
  return { key, line, text: shorten(text, longestText), kind, paper };
}

function namesOf({ title, year }: Pick<StoredPaper, 'title' | 'year'>) {
  return { title, year };
}
