/** The text exports of RefWorks, NoteExpress (both also from CNKI), the Cochrane Library, Ovid and Scopus. */

import { withoutEmpty } from '../../../graph/model/objects.ts';
import { readNumbers } from '../../../graph/names/printed-numbers.ts';
import { yearIn } from '../citation/publication.ts';
import type { TextFormat } from '../entry/format.ts';
import { type FieldNames, type Fields, pickFields } from './fields.ts';
import { readerOf, type Tags } from './tagged-reader.ts';

const pick = (names: FieldNames, tags: Tags) => pickFields(names, (tag) => tags.get(tag));

const refworksTags = {
  type: 'RT',
  title: 'T1',
  authors: 'A1',
  editors: 'A2',
  year: 'YR',
  date: 'FD',
  venue: 'JF JO T2',
  volume: 'VO vo',
  issue: 'IS',
  publisher: 'PB',
  abstract: 'AB',
  keywords: 'K1',
  doi: 'DO',
  pmid: 'PMID',
  url: 'UL LK',
};

export const refworks: TextFormat = {
  endings: [],
  hasRecords: true,
  detect: (head) => /^RT \p{L}/mu.test(head) && /^T1 (?! ?-)\S/m.test(head),
  read: readerOf({
    tagLine: /^([A-Z][A-Z\d]|vo|PMID|PMCID)(?:\s(.*))?$/s,
    firstTag: 'RT',
    listTags: ['A1', 'A2', 'K1'],
    // "Other pages" are the last page, or all pages where no first one is given.
    fields: (tags) => pick({ ...refworksTags, firstPage: 'SP OP', ...(tags.has('SP') && { lastPage: 'OP' }) }, tags),
  }),
};

const noteExpressTags = {
  type: 'ReferenceType',
  title: 'Title',
  authors: 'Author',
  year: 'Year',
  date: 'Date',
  venue: 'Journal SecondaryTitle TertiaryTitle',
  volume: 'Volume',
  issue: 'Issue',
  pages: 'Pages',
  publisher: 'Publisher',
  isbn: 'ISBN',
  abstract: 'Abstract',
  keywords: 'Keywords',
  doi: 'DOI',
  url: 'URL',
};

export const noteExpress: TextFormat = {
  endings: [],
  hasRecords: true,
  detect: (head) => /^\s*\{Reference Type\}:/.test(head),
  read: readerOf({
    tagLine: /^\{([^{}]{1,40})\}:(.*)$/s,
    firstTag: 'ReferenceType',
    listTags: ['Author', 'Keywords'],
    fields: (tags) => pick(noteExpressTags, tags),
  }),
};

const cochraneTags = {
  type: 'PT',
  title: 'TI',
  authors: 'AU',
  year: 'YR',
  venue: 'SO',
  volume: 'VL',
  issue: 'NO',
  pages: 'PG',
  publisher: 'PB',
  abstract: 'AB',
  keywords: 'KY',
  doi: 'DOI',
  pmid: 'PM',
  url: 'US',
};

export const cochrane: TextFormat = {
  endings: [],
  hasRecords: true,
  detect: (head) => /^Record #\d+ of \d+ *\n+[A-Z]{2}: /m.test(head),
  read: readerOf({
    tagLine: /^([A-Z]{2,3}(?=:)|Record(?= #\d))[: ](.*)$/s,
    firstTag: 'Record',
    listTags: [],
    fields: (tags) => pick(cochraneTags, tags),
  }),
};

/** Ovid writes tags of two letters, or their names in full on a line above the value. */
const ovidTags = {
  type: 'PT PublicationType',
  title: 'TI Title',
  authors: 'FA AuthorsFullName AU Authors Author',
  year: 'YR YearofPublication',
  date: 'DP DateofPublication PublicationDate',
  venue: 'JN BT JournalName',
  volume: 'VO Volume',
  issue: 'IP IssuePart',
  pages: 'PG',
  abstract: 'AB Abstract',
  doi: 'DO DI DOI DigitalObjectIdentifier',
  pmid: 'PM PMID',
};

export const ovid: TextFormat = {
  endings: ['ovd'],
  hasRecords: true,
  detect: (head) => /^ ?<\d+\.? ?> *\n+ ?(?:[A-Z]{2} {1,2}[-–—] |[A-Z][A-Za-z ]+\n +\S)/m.test(head),
  read: readerOf({
    tagLine: /^([A-Z]{2}(?= {1,2}[-–—])|<(?=\d+\.? ?>)|[A-Z][A-Za-z /]{2,40}$)(?: +[-–—])?(.*)$/s,
    firstTag: '<',
    // Some exports indent every line.
    withTags: (text) => (/^ <\d/m.test(text) ? text.replace(/^ /gm, '') : text),
    listTags: ['AU', 'FA'],
    fields(tags) {
      const { title, authors = '', pages, ...fields } = pick(ovidTags, tags);
      const [source = ''] = tags.get('SO') ?? tags.get('Source') ?? [];
      const isMedline = /medline/i.test(tags.get('DB')?.[0] ?? '') || tags.has('Status') || tags.has('ST');
      return {
        ...sourceFields(source),
        ...(isMedline && pick({ pmid: 'UI UniqueIdentifier' }, tags)),
        ...fields,
        ...(pages !== undefined && /\d/.test(pages) && { pages }),
        ...(title && { title: title.replace(/(?<=[.?])(?: +\[[^\]]+\])+\.?$/, '').replace(/^"([^"]+)"\.?$/, '$1') }),
        // Roles, degrees and the numbers of affiliations follow a name.
        authors: authors
          .replace(/ {2,}/g, ';')
          .replace(/(?:E-mail:| \[| \d| (?:Ph\.?D|M\.D|MD,|MD \d|MPH|MSc|RN\b))[^;]*|(?<=\p{L}{2})\.(?=;)/gu, ''),
      };
    },
  }),
};

/** "Mud Letters. 4(2):77-80, 2020 Jun.", "Mud Letters June 2020;4(2):77", "Mud Letters, 4 (2), pp. 77 - 80". */
function sourceFields(source: string): Fields {
  const end = source.search(
    /[.,]? (?:\d+\b(?! \p{L})|\(no pag|Vol\b|pp?\. |art\. no|Conference: |(?:Jan|Feb|Ma[ry]|Apr|Ju[nl]|Aug|Sep|Oct|Nov|Dec)[\w/]* \d)|[.,]? ?$/u,
  );
  const { volume, issue, pages } = readNumbers(source.slice(end));
  return withoutEmpty({
    venue: source.slice(0, end),
    year: yearIn(source.slice(end))?.toString(),
    volume,
    issue,
    pages,
  });
}

const scopusTags = {
  type: 'DOCUMENTTYPE',
  title: 'TITLE',
  authors: 'AUTHORFULLNAMES',
  publisher: 'PUBLISHER',
  abstract: 'ABSTRACT',
  keywords: 'AUTHORKEYWORDS',
  doi: 'DOI',
  pmid: 'PUBMEDID',
  url: 'LINK',
};

export const scopusText: TextFormat = {
  endings: [],
  hasRecords: true,
  detect: (head) => /^\s*Scopus *\nEXPORT DATE:/.test(head),
  read: readerOf({
    tagLine: /^([A-Z][A-Z /]{2,40}):(.*)$/s,
    firstTag: 'NAMES',
    listTags: [],
    withTags: (text) => text.replace(/(?<=\n\n)(?:.+\n){1,4}?\(\d{4}\) .*(?:\n.+)*/g, withScopusTags),
    fields(tags) {
      const [, year, source = ''] =
        /^\((\d{4})\) (.*?)(?:[.,] Cited \d+ times?\.)?$/.exec(tags.get('PLACE')?.[0] ?? '') ?? [];
      const [authors = '', references] = [tags.get('NAMES')?.[0], tags.get('REFERENCES')?.[0]];
      return { ...sourceFields(source), authors, ...withoutEmpty({ year, references }), ...pick(scopusTags, tags) };
    },
  }),
};

/** A record opens with untagged lines: authors, their ids, the title, year and source, a link. */
function withScopusTags(paragraph: string): string {
  const lines = paragraph.split('\n');
  const place = lines.findIndex((line, at) => at > 0 && /^\(\d{4}\) /.test(line));
  if (/^(?:REFERENCES|ABSTRACT|AFFILIATIONS|DOI):/.test(lines[0]!)) return paragraph;
  const tagOf = (line: string, at: number) => {
    if (at === 0) return 'NAMES: ';
    if (at === place) return 'PLACE: ';
    if (at === place - 1) return 'TITLE: ';
    return line.startsWith('http') ? 'LINK: ' : /^[\d; ]+$/.test(line) ? 'IDS: ' : '';
  };
  return lines.map((line, at) => tagOf(line, at) + line).join('\n');
}
