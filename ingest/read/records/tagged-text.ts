/** Exports with a tag before each value: Web of Science plain text, PubMed (MEDLINE, `.nbib`) and EndNote (`.enw`). */
import { checkBibliographyText } from '../entry/decode-text.ts';
import type { TextFormat } from '../entry/format.ts';
import { type FieldRecord, type Fields, pickFields, wosTags } from './fields.ts';
import { recordList } from './record-list.ts';

type Tags = Map<string, string[]>;

interface Dialect {
  /** Captures tag and value. Any other line continues the value above it. */
  readonly tagLine: RegExp;
  readonly firstTag: string;
  /** Where a format has one, a record without it is cut off. */
  readonly lastTag?: string;
  /** Tags with one value on each line. */
  readonly listTags: readonly string[];
  fields(tags: Tags): Fields;
}

export const webOfScience: TextFormat = {
  endings: ['ciw', 'isi'],
  aliases: ['web-of-science'],
  hasRecords: true,
  detect: (head) => /^\s*FN (?:Clarivate|Thomson|ISI)/.test(head) || /^PT [A-Z] *\n+(?:AU|BA|CA|TI) /m.test(head),
  read: readerOf({
    tagLine: /^([A-Z][A-Z\d])(?:\s(.*))?$/s,
    firstTag: 'PT',
    lastTag: 'ER',
    listTags: ['AU', 'AF', 'BA', 'BF', 'BE', 'CA', 'CR'],
    fields: (tags) => pickFields(wosTags, (tag) => tags.get(tag)),
  }),
};

const medlineTags = {
  title: 'TI BTI',
  authors: 'FAU AU',
  groupAuthors: 'CN',
  editors: 'FED ED',
  date: 'DP',
  venue: 'JT TA BTI',
  volume: 'VI',
  issue: 'IP',
  pages: 'PG',
  publisher: 'PB',
  abstract: 'AB',
  keywords: 'OT',
  pmid: 'PMID',
  pmcid: 'PMC',
};

export const medline: TextFormat = {
  endings: ['nbib'],
  aliases: ['pubmed'],
  mediaTypes: ['application/nbib'],
  hasRecords: true,
  detect: (head) => /^PMID- \d+ *\n+(?!PMID)[A-Z ]{4}- /m.test(head),
  read: readerOf({
    tagLine: /^(?=.{4}[-–—])([A-Z]{2,4})\s*[-–—](.*)$/s,
    firstTag: 'PMID',
    listTags: [],
    fields(tags) {
      const doi = ['AID', 'LID'].flatMap((tag) => tags.get(tag) ?? []).find((id) => id.endsWith('[doi]'));
      const type = !tags.has('BTI') ? 'Journal Article' : tags.has('TI') ? 'Book Chapter' : 'Book';
      // A work without an English title has its own in TT.
      if (/^\[not available\]/i.test(tags.get('TI')?.[0] ?? '') && tags.has('TT')) tags.set('TI', tags.get('TT')!);
      return { ...pickFields(medlineTags, (tag) => tags.get(tag)), type, ...(doi && { doi }) };
    },
  }),
};

const endnoteTags = {
  type: '0',
  title: 'T',
  authors: 'A',
  editors: 'E',
  year: 'D',
  date: '8',
  venue: 'J B S',
  volume: 'V',
  issue: 'N',
  pages: 'P',
  publisher: 'I',
  abstract: 'X',
  keywords: 'K',
  doi: 'R',
  url: 'U',
};

export const endnoteTagged: TextFormat = {
  endings: ['enw'],
  mediaTypes: ['application/x-endnote-refer'],
  hasRecords: true,
  detect: (head) => /^\s*%0 \p{L}/u.test(head),
  read: readerOf({
    tagLine: /^%(\S)(?:\s(.*))?$/s,
    firstTag: '0',
    listTags: ['A', 'E', 'K', 'U'],
    fields: (tags) => pickFields(endnoteTags, (tag) => tags.get(tag)),
  }),
};

function readerOf(dialect: Dialect): TextFormat['read'] {
  return (text, { name }) => {
    const records: FieldRecord[] = [];
    const warnings: string[] = [];
    const { lastTag } = dialect;
    for (const { line, tags } of splitRecords(checkBibliographyText(text, name), dialect)) {
      records.push({ line, fields: dialect.fields(tags) });
      if (lastTag !== undefined && !tags.has(lastTag))
        warnings.push(`${name}, line ${line}: the record does not end with "${lastTag}"; the file may be cut off.`);
    }
    return recordList(records, name, warnings);
  };
}

function* splitRecords(text: string, { tagLine, firstTag, listTags }: Dialect) {
  let record: { readonly line: number; readonly tags: Tags } | undefined;
  let current = '';
  for (const [at, line] of text.split('\n').entries()) {
    // Exports that were joined have a byte order mark each.
    const [, tag, value = ''] = tagLine.exec(line.replace(/^\uFEFF/, '')) ?? [];
    if (tag === firstTag) {
      if (record !== undefined) yield record;
      record = { line: at + 1, tags: new Map() };
    }
    if (record === undefined || line.trim() === '') continue;
    current = tag ?? current;
    const values = record.tags.get(current) ?? [];
    if (tag !== undefined) values.push(value.trim());
    else values.push(listTags.includes(current) ? line.trim() : `${values.pop()} ${line.trim()}`);
    record.tags.set(current, values);
  }
  if (record !== undefined) yield record;
}
