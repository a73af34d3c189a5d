/** The XML exports of EndNote and PubMed. */
import { checkBibliographyText } from '../entry/decode-text.ts';
import type { TextFormat } from '../entry/format.ts';
import { mapElements, select, textOf, type XmlElement, xmlParser } from '../entry/xml.ts';
import { type Fields, pickFields } from './fields.ts';
import { recordList } from './record-list.ts';

export const endnoteXml = xmlFormat(/^\s*(?:<\?xml[^>]*>\s*)?<xml>\s*<records\b/, ['record'], endnoteFields);

export const pubmedXml = xmlFormat(
  /^\s*(?:<\?xml[^>]*>\s*)?<(?:!DOCTYPE )?PubmedArticleSet/,
  ['PubmedArticle', 'PubmedBookArticle'],
  pubmedFields,
);

export function xmlFormat(start: RegExp, recordNames: string[], fieldsOf: (record: XmlElement) => Fields): TextFormat {
  return {
    endings: [],
    hasRecords: true,
    detect: (head) => start.test(head),
    load: xmlParser,
    read(text, { name }) {
      const source = { xml: checkBibliographyText(text, name), file: name };
      const records = mapElements(source, recordNames, (record, line) => ({ line, fields: fieldsOf(record) }));
      return recordList(records, name);
    },
  };
}

const endnotePaths = {
  title: 'titles/title',
  authors: 'contributors/authors/author',
  editors: 'contributors/secondary-authors/author',
  year: 'dates/year',
  date: 'dates/pub-dates/date',
  venue: 'titles/secondary-title periodical/full-title',
  volume: 'volume',
  issue: 'number issue',
  pages: 'pages',
  articleNumber: 'custom7',
  genre: 'work-type',
  publisher: 'publisher',
  abstract: 'abstract',
  keywords: 'keywords/keyword',
  doi: 'electronic-resource-num',
  url: 'urls/*/url',
  note: 'research-notes',
};

function endnoteFields(record: XmlElement): Fields {
  const type = select(record, 'ref-type')[0]?.attributes.name;
  return { ...pickFields(endnotePaths, (path) => texts(record, path)), ...(type && { type }) };
}

const pubmedPaths = {
  title: '*/Article/ArticleTitle */ArticleTitle */Book/BookTitle',
  groupAuthors: '*/Article/AuthorList/Author/CollectiveName',
  venue: '*/Article/Journal/Title */Book/BookTitle',
  date: '*/Article/Journal/JournalIssue/PubDate/* */Book/PubDate/*',
  volume: '*/Article/Journal/JournalIssue/Volume',
  issue: '*/Article/Journal/JournalIssue/Issue',
  pages: '*/Article/Pagination/MedlinePgn',
  keywords: '*/KeywordList/Keyword',
  pmid: '*/PMID',
};

function pubmedFields(record: XmlElement): Fields {
  const doi = articleId(record, '*/ArticleIdList/*', 'doi');
  const authors = [...select(record, '*/Article/AuthorList/Author'), ...select(record, '*/AuthorList/Author')];
  const references = ['', '/ReferenceList']
    .flatMap((nested) => select(record, `*/ReferenceList${nested}/Reference`))
    .map((reference) => {
      const [citedDoi, pmid] = ['doi', 'pubmed'].map((type) => articleId(reference, 'ArticleIdList/*', type));
      return `${texts(reference, 'Citation').join(' ')} ${citedDoi && `doi:${citedDoi}`} ${pmid && `PMID: ${pmid}`}\n`;
    });
  return {
    ...pickFields(pubmedPaths, (path) => texts(record, path)),
    authors: authors.map((one) => `${[...texts(one, 'LastName'), ...texts(one, 'ForeName')].join(', ')};`).join(''),
    abstract: texts(record, '*/Article/Abstract/AbstractText').join(' '),
    references: references.join(''),
    articleNumber: textOf(
      select(record, '*/Article/ELocationID').find(({ attributes }) => attributes.EIdType === 'pii'),
    ),
    ...(doi && { doi }),
  };
}

function articleId(parent: XmlElement, path: string, type: string): string {
  return textOf(select(parent, path).find(({ attributes }) => attributes.IdType === type));
}

export function texts(parent: XmlElement, path: string): string[] {
  return select(parent, path).map(textIn);
}

export function textIn(element: XmlElement): string {
  return textOf(element).replace(/\s+/g, ' ').trim();
}
