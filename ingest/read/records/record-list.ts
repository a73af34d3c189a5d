/** The records of a table or a database export as a reading list, with the references that they cite. */

import { parseDoi } from '../../../graph/model/identifiers.ts';
import { checkLength } from '../../../graph/model/input-limits.ts';
import { withBareDoi } from '../cited/bare-doi.ts';
import { citedReferenceReader } from '../cited/cited-references.ts';
import { type BibliographicEntry, bibliographyList } from '../entry/bibliographic-item.ts';
import type { CitedReference, ReadListResult } from '../entry/read-item.ts';
import { dateOrderOf, needsDateOrder } from './dates.ts';
import type { FieldRecord } from './fields.ts';
import { recordEntry, unclearYear } from './record-entry.ts';

/** @param notes warnings of the format's own reader */
export function recordList(
  records: readonly FieldRecord[],
  name: string,
  notes: readonly string[] = [],
): ReadListResult {
  for (const { line, fields } of records)
    for (const value of Object.values(fields)) checkLength('field', value, `${name}, line ${line}`);
  const dates = records.map(({ fields }) => fields.date ?? fields.year ?? '');
  const order = dateOrderOf(dates);
  const { entries, outside } = withReferences(
    records,
    records.map((record) => recordEntry(record, order)),
  );
  const unclear = order === 'unknown' ? dates.find(needsDateOrder) : undefined;
  const warnings = [
    ...notes,
    ...(records.length === 0 ? [`${name}: no records found.`] : []),
    ...(unclear
      ? [`${name}: dates such as ${unclear} may have the day or the month first; only their year is kept.`]
      : []),
    ...outsideWarning(name, outside),
    ...records.flatMap((record, at) =>
      problemsOf(record, entries[at]!).map((text) => `${name}, line ${record.line}: ${text}`),
    ),
  ];
  return bibliographyList(name, entries, warnings);
}

export function outsideWarning(name: string, count: number): string[] {
  return count > 0
    ? [`${name}: ${count} cited references are only ids of works outside the file, and are left out.`]
    : [];
}

function problemsOf({ fields }: FieldRecord, { title, year, identifiers, urls }: BibliographicEntry): string[] {
  const { doi } = fields;
  const isUnnamed = title === '' && urls.length === 0 && Object.keys(identifiers).length === 0;
  return [
    isUnnamed && 'no title or identifier; the text is kept as written.',
    unclearYear(fields, year),
    doi !== undefined && parseDoi(doi) === null && !identifiers.arxiv && `"${doi.slice(0, 60)}" is not a DOI.`,
  ].filter((problem) => problem !== false);
}

/** Lens and OpenAlex list references as their own ids, which say something only if the file has that row too. */
function withReferences(records: readonly FieldRecord[], read: readonly BibliographicEntry[]) {
  const readCited = citedReferenceReader();
  const byId = new Map(records.map(({ fields }, at) => [fields.id, read[at]!]));
  let outside = 0;
  const entries = read.map((entry, at): BibliographicEntry => {
    // Python and JSON print a list in brackets and quotes.
    const cell = records[at]!.fields.references?.replace(/^\[(?:['"].*['"])?\]$/s, (list) =>
      list.replace(/[[\]'"]/g, ''),
    );
    if (cell === undefined) return entry;
    if (/[^;|,\s][ \u00a0]+[^;|,\s]/.test(cell)) return { ...entry, references: readCited(cell) };
    const ids = cell.split(/(?:[|,\s]|;(?!2-))+/).filter(Boolean);
    const references = ids.flatMap((id) => {
      const cited = byId.get(id);
      return cited !== undefined
        ? referenceTo(withBareDoi(cited))
        : /\b10\.\d{4}|^PMID:/.test(id)
          ? [...readCited(id)]
          : [];
    });
    outside += ids.length - references.length;
    return { ...entry, references, ...(references.length < ids.length && { reading: { referenceCount: ids.length } }) };
  });
  return { entries, outside };
}

export function referenceTo({ raw, title, authors, year, venue, identifiers }: BibliographicEntry): CitedReference {
  return {
    raw: title || raw,
    title: title || null,
    authors: authors.map((name) => ({ name })),
    year,
    venue,
    identifiers,
  };
}
