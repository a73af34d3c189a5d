import type { Paper } from '../../answers/paper.ts';
import type { PaperCounts, ReaderNotes, StoredPaper } from '../../model/paper.ts';

/** What helps a reader to decide; the number of words only counts in plans. */
function notesOf({ adds, topics, level, pages, read }: ReaderNotes = {}): Pick<Paper, 'adds' | 'topics' | 'level'> {
  return {
    ...(adds === undefined ? {} : { adds }),
    ...(topics === undefined ? {} : { topics }),
    ...(level === undefined ? {} : { level }),
    ...(pages === undefined ? {} : { pages }),
    ...(read === undefined ? {} : { read }),
  };
}

/** A stored paper as answers show it. */
export function toPaper(stored: StoredPaper, counts: PaperCounts): Paper {
  const shortName = stored.shortNames[0];
  return {
    id: stored.id,
    title: stored.title,
    ...(shortName === undefined ? {} : { shortName }),
    year: stored.year,
    authors: stored.authors.map(({ name }) => ({ name })),
    venue: stored.venue,
    type: stored.type,
    identifiers: stored.identifiers,
    status: stored.status,
    referencesStatus: stored.referencesStatus,
    counts,
    ...notesOf(stored.notes),
    ...(stored.retracted === true ? { retracted: true } : {}),
  };
}
