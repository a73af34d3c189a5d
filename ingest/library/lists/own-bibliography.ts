/** A list of the library as the bibliography that its owner wrote, read again from its text. */
import type { Bibliography } from '../../../graph/engine/library-view.ts';
import { groupBy } from '../../../graph/model/group-by.ts';
import type { ReadingList } from '../../../graph/model/reading-list.ts';
import { completeBibliography } from '../../read/complete-bibliography.ts';
import { storedFormat, textFormats } from '../../read/formats.ts';
import { readListText } from '../../read/read-list-text.ts';

/** @returns null for a list whose entries are no records */
export function ownBibliography(list: ReadingList): Bibliography | null {
  const { text, title } = list;
  const format = storedFormat(list);
  if (textFormats[format].hasRecords !== true) return null;
  const { items } = readListText(text, { name: title, format });
  const references = [...groupBy(items, ({ mentions }) => mentions[0])].flatMap(([mention, own]) => {
    const { record, raw = '', citationKey = null } = mention ?? {};
    return record === undefined
      ? []
      : [{ entries: own.map(({ key }) => key), line: own[0]!.line, raw, citationKey, record }];
  });
  const isZotero = format === 'csl-json' && /"itemType"\s*:/.test(text);
  return {
    format: isZotero ? 'zotero' : format,
    references,
    untitledKeys: new Map(
      items.flatMap(({ key, mentions: [one] }) => (one?.citationKey && !one.record ? [[key, one.citationKey]] : [])),
    ),
    completed: (found) => completeBibliography(text, format, found),
  };
}
