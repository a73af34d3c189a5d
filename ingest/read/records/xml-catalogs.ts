/** MODS, which libraries and Zotero export, and the sources of Word's citation manager. */
import { select, type XmlElement } from '../entry/xml.ts';
import { type Fields, pickFields } from './fields.ts';
import { textIn, texts, xmlFormat } from './xml-exports.ts';

const prolog = String.raw`^\s*(?:<[?!][^>]*>\s*)*`;

export const mods = xmlFormat(
  new RegExp(String.raw`${prolog}<(?:\w+:)?mods(?:Collection)?[\s>]`),
  ['mods'],
  modsFields,
);

export const wordSources = xmlFormat(new RegExp(String.raw`${prolog}<(?:\w+:)?Sources[\s>]`), ['Source'], wordFields);

const modsPaths = {
  date: 'originInfo/dateIssued originInfo/copyrightDate part/date host/part/date host/originInfo/dateIssued originInfo/dateCreated',
  publisher: 'originInfo/publisher host/originInfo/publisher',
  firstPage: 'part/extent/start host/part/extent/start',
  lastPage: 'part/extent/end host/part/extent/end',
  pages: 'part/extent/list host/part/extent/list',
  abstract: 'abstract',
  keywords: 'subject/topic',
  url: 'location/url',
};

function modsFields(record: XmlElement): Fields {
  const [host] = ofType(record, 'relatedItem', 'host');
  const both = host === undefined ? [record] : [record, host];
  const at = (path: string) => (path.startsWith('host/') ? host && texts(host, path.slice(5)) : texts(record, path));
  const detail = (type: string) =>
    both.flatMap((each) => ofType(each, 'part/detail', type)).flatMap((each) => texts(each, 'number'));
  const identifier = (type: string) => ofType(record, 'identifier', type).map(textIn);
  const names = select(record, 'name');
  const withRole = (role: RegExp) => names.filter((name) => role.test(texts(name, 'role/roleTerm').join(' ')));
  const genres = both.flatMap((each) => texts(each, 'genre')).join(' ');
  return {
    ...pickFields(modsPaths, at),
    ...pickFields({ volume: 'volume', issue: 'issue number' }, detail),
    ...pickFields({ doi: 'doi', pmid: 'pmid pubmed', isbn: 'isbn' }, identifier),
    title: modsTitle(record),
    ...(host && { venue: modsTitle(host) }),
    type: host !== undefined && /^(?!.*conference).*book/i.test(genres) ? 'chapter' : genres,
    authors: withRole(/^$|\b(?:aut|author|cre|creator)\b/i)
      .map(modsName)
      .join(''),
    editors: withRole(/\b(?:edt|editor)\b/i)
      .map(modsName)
      .join(''),
  };
}

/** Abbreviated, translated and uniform titles have a type. */
function modsTitle(record: XmlElement): string {
  const all = select(record, 'titleInfo');
  const main = all.find(({ attributes }) => attributes.type === undefined) ?? all[0];
  if (main === undefined) return '';
  const title = [...texts(main, 'nonSort'), ...texts(main, 'title')].join(' ');
  return [title.replace(/ ?[:/]$/, ''), ...texts(main, 'subTitle')].join(': ');
}

function modsName(name: XmlElement): string {
  const parts = (type: string | undefined) => ofType(name, 'namePart', type).map(textIn).join(' ');
  const whole = parts(undefined).replace(/,? [[(]?\d{4}-.*|,$/, '');
  if (name.attributes.type === 'corporate') return `${whole},;`;
  return `${whole || [parts('family'), parts('given')].filter(Boolean).join(', ')};`;
}

function ofType(parent: XmlElement, path: string, type: string | undefined): XmlElement[] {
  return select(parent, path).filter(({ attributes }) => attributes.type?.toLowerCase() === type);
}

const wordPaths = {
  type: 'SourceType',
  genre: 'ThesisType',
  title: 'Title',
  groupAuthors: 'Author/Author/Corporate',
  year: 'Year',
  venue: 'JournalName ConferenceName BookTitle PeriodicalTitle InternetSiteTitle',
  volume: 'Volume',
  issue: 'Issue',
  pages: 'Pages',
  publisher: 'Publisher Institution',
  doi: 'DOI',
  url: 'URL',
  citationKey: 'Tag',
  note: 'Comments',
};

function wordFields(source: XmlElement): Fields {
  const people = (role: string) =>
    select(source, `Author/${role}/NameList/Person`).map((person) => {
      const given = [...texts(person, 'First'), ...texts(person, 'Middle')].join(' ');
      return `${[...texts(person, 'Last'), given].filter(Boolean).join(', ')};`;
    });
  const fields = pickFields(wordPaths, (path) => texts(source, path));
  return { ...fields, authors: people('Author').join(''), editors: people('Editor').join('') };
}
