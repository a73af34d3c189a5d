/** The fields of a paper in tables and database exports, and the names that they have there. */
import { fold } from '../../../graph/model/folding.ts';

/** Headers without case, accents, spaces and punctuation. Of several columns for one field the earlier name wins. */
const headers = {
  title: `title articletitle documenttitle papertitle itemtitle titleprimary primarytitle titles titleofpaper titleofarticle
    displayname papername articlename titel titre titulo titolo tytul название 标题 题名 篇名 タイトル label name paper papers article`,
  authors: `authorfullnames authors author authornames authorname authorlist authorsprimary authorshipsauthordisplayname
    authorshipsrawauthorname creator creators autor autoren autores auteur auteurs autori авторы автор 作者 著者 firstauthor
    bookauthors authorships`,
  groupAuthors: 'groupauthors corporateauthor',
  editors: 'editors editor bookeditors',
  year: `year publicationyear pubyear publishedyear yearpublished yearofpublication yr jahr annee ano anno jaar rok год 年份 年`,
  date: 'publicationdate datepublished dateofpublication pubdate date published issued coverdate datum fecha earlyaccessdate',
  venue: `venue journal sourcetitle publicationtitle journaltitle journalname journalbook periodicalfull containertitle
    primarylocationsourcedisplayname hostvenuedisplayname sourcetitleanthologytitle anthologytitle booktitle publication
    publishedin journalconference conferencejournal conference conferencename zeitschrift revue revista журнал 期刊
    primarylocation hostvenue source`,
  volume: 'volume vol journalvolume bibliovolume biblio',
  issue: 'issue issuenumber journalissue biblioissue',
  pages: 'pages pagination pagerange',
  firstPage: 'pagestart startpage firstpage beginningpage bibliofirstpage',
  articleNumber: 'artno articlenumber articleno',
  lastPage: 'pageend endpage lastpage endingpage bibliolastpage',
  publisher: 'publisher',
  isbn: 'isbn isbns',
  issn: 'issn issns',
  type: 'documenttype itemtype publicationtype referencetype contenttype doctype typecrossref documentidentifier type',
  /** The kind of thesis or report. */
  genre: 'thesistype typeofwork degree',
  citedBy: 'citedby timescitedalldatabases timescited citingworkscount citedbycount citationcount articlecitationcount',
  abstract: 'abstract abstractnote',
  keywords: 'authorkeywords keywords manualtags tags',
  doi: 'doi dois itemdoi articledoi doilink doiurl idsdoi externalidsdoi externalids',
  arxiv: 'arxiv arxivid eprint',
  pmid: 'pmid pubmedid medlinepmid idspmid',
  pmcid: 'pmcid idspmcid',
  id: 'id lensid publicationid openalex openalexid workid identifier',
  url: 'url link articleurl externalurl pdflink paperlink paperurl links urls pdf primarylocationlandingpageurl',
  citationKey: 'citationkey citekey bibtexkey',
  /** The whole reference in one cell. */
  citation: 'citation fullcitation reference reading readings',
  references: 'citedreferences references referencedworks',
  section: 'section topic category week',
  note: 'notes note comment comments',
} as const;

export type Field = keyof typeof headers;
export type Fields = { [field in Field]?: string };
/** For each field the names that a format has for it, separated by spaces, best first. */
export type FieldNames = { readonly [field in Field]?: string };

/** One paper of a table or export. Semicolons separate names; semicolons or line breaks separate references. */
export interface FieldRecord {
  /** From 1. */
  readonly line: number;
  readonly fields: Readonly<Fields>;
}

/** Web of Science's field tags, in its plain text and as the headers of its tables. */
export const wosTags: FieldNames = {
  title: 'TI',
  authors: 'AF AU BF BA',
  groupAuthors: 'CA',
  editors: 'BE',
  year: 'PY EY',
  date: 'PD EA',
  venue: 'SO',
  volume: 'VL',
  issue: 'IS',
  firstPage: 'BP Page.start',
  pages: 'PP',
  articleNumber: 'AR Art..No.',
  citedBy: 'TC',
  lastPage: 'EP Page.end',
  publisher: 'PU',
  isbn: 'BN',
  issn: 'SN',
  type: 'DT',
  abstract: 'AB',
  keywords: 'DE',
  doi: 'DI',
  pmid: 'PM',
  references: 'CR',
};

export const columnHeaders: FieldNames = headers;

export function foldHeader(header: string): string {
  return header.length > 80 ? '' : fold(header).replaceAll(' ', '');
}

export function namesByField(names: FieldNames): [Field, string[]][] {
  return Object.entries(names).map(([field, words]) => [field as Field, words.split(/\s+/)]);
}

const separators: Fields = {
  authors: ';',
  groupAuthors: ';',
  editors: ';',
  keywords: ';',
  references: '\n',
  url: '\n',
};

/** Picks the fields of a record whose values have tags, and may repeat. */
export function pickFields(names: FieldNames, valuesOf: (tag: string) => readonly string[] | undefined): Fields {
  const fields: Fields = {};
  for (const [field, tags] of namesByField(names)) {
    const values = tags.map((tag) => valuesOf(tag)?.filter(Boolean) ?? []).find(({ length }) => length > 0);
    const separator = separators[field];
    if (values !== undefined) fields[field] = separator === undefined ? values[0]! : values.join(separator) + separator;
  }
  return fields;
}
