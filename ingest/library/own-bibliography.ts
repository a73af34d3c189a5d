/** A list of the library as the bibliography that its owner wrote, read again from its text. */
import type { Bibliography } from '../../graph/engine/library-view.ts';
import type { ReadingList } from '../../graph/model/reading-list.ts';
import { completeBibliography } from '../read/complete-bibliography.ts';
import { storedFormat, textFormats } from '../read/formats.ts';
import { readListText } from '../read/read-list-text.ts';

/** @returns null for a list whose entries are no records */
export function ownBibliography(list: ReadingList): Bibliography | null {
  const { text, title } = list;
  const format = storedFormat(list);
  if (textFormats[format].hasRecords !== true) return null;
  const { items } = readListText(text, { name: title, format });
  const references = items.flatMap(({ key, line, mentions: [mention] }) =>
    mention?.record === undefined
      ? []
      : [{ entry: key, line, citationKey: mention.citationKey ?? null, record: mention.record }],
  );
  const isZotero = format === 'csl-json' && /"itemType"\s*:/.test(text);
  return {
    format: isZotero ? 'zotero' : format,
    references,
    completed: (found) => completeBibliography(text, format, found),
  };
}
