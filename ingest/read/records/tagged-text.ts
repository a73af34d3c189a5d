/** Exports with a tag before each value: Web of Science plain text, PubMed (MEDLINE, `.nbib`) and EndNote (`.enw`). */

import { withoutEmpty } from '../../../graph/model/objects.ts';
import type { TextFormat } from '../entry/format.ts';
import { pickFields, wosTags } from './fields.ts';
import { readerOf } from './tagged-reader.ts';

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
      const articleNumber = tags
        .get('LID')
        ?.find((id) => !id.endsWith('[doi]'))
        ?.replace(' [pii]', '');
      const type = !tags.has('BTI') ? 'Journal Article' : tags.has('TI') ? 'Book Chapter' : 'Book';
      // A work without an English title has its own in TT.
      if (/^\[not available\]/i.test(tags.get('TI')?.[0] ?? '') && tags.has('TT')) tags.set('TI', tags.get('TT')!);
      return { ...pickFields(medlineTags, (tag) => tags.get(tag)), type, ...withoutEmpty({ doi, articleNumber }) };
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
  articleNumber: ']',
  genre: '9',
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
