import type { Paper } from '../../answers/paper.ts';
import type { PaperCounts, ReaderNotes, StoredPaper } from '../../model/paper.ts';
import { plainNamesOf, readableTitle } from '../../model/paper-label.ts';
import { addressOf } from '../../model/paper-links.ts';
import { summaryOf } from '../../model/summary.ts';

/** What helps a reader to decide; the number of words only counts in plans. */
function notesOf({ topics, level, pages, read, zotero }: ReaderNotes = {}): Pick<Paper, 'topics' | 'level'> {
  return {
    ...(topics === undefined ? {} : { topics }),
    ...(level === undefined ? {} : { level }),
    ...(pages === undefined ? {} : { pages }),
    ...(read === undefined ? {} : { read }),
    ...(zotero === undefined ? {} : { zotero }),
  };
}

/** A stored paper as answers show it. */
export function toPaper(stored: StoredPaper, counts: PaperCounts): Paper {
  const worldwide = stored.reportedCitationCount;
  const [first] = stored.authors;
  const shortName = stored.shortNames[0];
  const address = addressOf(stored);
  return {
    id: stored.id,
    title: readableTitle(stored),
    ...(stored.titleStatus === undefined ? {} : { titleStatus: stored.titleStatus }),
    ...(shortName === undefined ? {} : { shortName }),
    // Answers give only the printed name, from which the surname would be guessed otherwise.
    ...(first?.family !== undefined || first?.isOrganization ? { label: plainNamesOf(stored)[0] } : {}),
    year: stored.year,
    authors: stored.authors.map(({ name }) => ({ name })),
    venue: stored.venue,
    type: stored.type,
    identifiers: stored.identifiers,
    status: stored.status,
    referencesStatus: stored.referencesStatus,
    counts: worldwide === undefined ? counts : { ...counts, worldwide },
    ...summaryOf(stored),
    ...notesOf({ ...(address === null ? {} : { read: [address] }), ...stored.notes }),
    ...(stored.retracted === true ? { retracted: true } : {}),
  };
}
