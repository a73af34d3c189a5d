/** A row of a table or a record of an export as the entry of a bibliography. */
import { type Identifiers, identifiersOfKey, parseArxivId, parseIdentifier } from '../../../graph/model/identifiers.ts';
import type { CslLike } from '../csl/citation-js.ts';
import { cslEntry } from '../csl/csl-entry.ts';
import type { BibliographicEntry } from '../entry/bibliographic-item.ts';
import { readPeople } from '../entry/people.ts';
import { readTextLine } from '../text/plain-text.ts';
import { type DateOrder, type DateParts, readDate } from './dates.ts';
import type { FieldRecord, Fields } from './fields.ts';

/** CSL types by the words of databases; the first that fits counts. */
const types: readonly (readonly [RegExp, string])[] = [
  [/chapter|section|incollection|inbook/i, 'chapter'],
  [/^(?:article;|book review|case report)|journal|magazine/i, 'article-journal'],
  [/conference|proceeding/i, 'paper-conference'],
  [/preprint|posted/i, 'article'],
  [/book|monograph/i, 'book'],
  [/\b(?:phd|masters)?thesis|dissertation/i, 'thesis'],
  [/report/i, 'report'],
  [/dataset/i, 'dataset'],
  [/software|computer ?program/i, 'software'],
  [/web ?page|blog/i, 'webpage'],
  [/article|review|letter|editorial|erratum/i, 'article-journal'],
];

export function recordEntry({ line, fields }: FieldRecord, dateOrder: DateOrder): BibliographicEntry {
  const { title, citation, doi, arxiv, pmid, url = '', section, note = null, citationKey } = fields;
  const type = types.find(([pattern]) => pattern.test(fields.type ?? ''))?.[1];
  const entry = cslEntry(toCsl(fields, type, dateOrder), {
    line,
    raw: doi ?? arxiv ?? (pmid && `PMID: ${pmid}`) ?? Object.values(fields).join(', '),
    label: fields.type ?? 'record',
    ...(type === undefined && { kind: 'paper' }),
    citationKey,
    citedBy: fields.citedBy,
    identifiers: identifiersOf(fields),
    urls: `${url} ${/\b10\.\d/.test(doi ?? '') ? '' : doi}`.match(/https?:\/\/[^\s|"]*[^\s|";,]/g) ?? [],
    prose: note,
    collections: section === undefined ? [] : [[section]],
  });
  const isDescribed = entry.authors.length > 0 || entry.year !== null || Object.keys(entry.identifiers).length > 0;
  const text = title ?? citation;
  return text === undefined || (title !== undefined && isDescribed) ? entry : asTextLine(text, entry);
}

/** A title alone, or a whole reference in one cell, is no record: it is looked up like a line of text. */
function asTextLine(text: string, known: BibliographicEntry): BibliographicEntry {
  const read = readTextLine(known.line, text.replace(/\s+/g, ' '));
  return {
    ...read,
    authors: known.authors.length > 0 ? known.authors : read.authors,
    year: read.year ?? known.year,
    identifiers: { ...read.identifiers, ...known.identifiers },
    urls: [...new Set([...known.urls, ...read.urls])],
    prose: known.prose,
    ...(known.citationKey && { citationKey: known.citationKey }),
    ...(known.collections && { collections: known.collections }),
  };
}

function toCsl(fields: Fields, type: string | undefined, dateOrder: DateOrder): CslLike {
  // CiteSpace writes 0 for a number that is missing.
  const [firstPage, lastPage] = [fields.firstPage, fields.lastPage].map((page) => (page === '0' ? undefined : page));
  // PubMed's tables have these only in their citation: "Nature. 2023 Apr 25;120(17):33-41."
  const [, volume, issue, pages] =
    /\d{4}[\w -]{0,12};(\w+)(?:\(([^()]+)\))?:([\w-]+)/.exec(fields.citation ?? '') ?? [];
  const range = firstPage && lastPage && firstPage !== lastPage ? `${firstPage}-${lastPage}` : firstPage;
  const groups = listed(fields.groupAuthors).map((literal) => ({ literal }));
  const people = [...readPeople(fields.authors), ...groups];
  // EndNote has the editors of an edited book in the place of authors.
  const isEdited = /^edited book/i.test(fields.type ?? '') && people.length > 0;
  // PubMed's field for the article number may hold the publisher's id instead, so keep only what looks like a number.
  const articleNumber =
    /^[A-Za-z]{0,6}\.?\d{1,10}$/.test(fields.articleNumber ?? '') || !fields.pmid ? fields.articleNumber : undefined;
  return {
    type: type ?? ((fields.volume ?? volume) && fields.venue && 'article-journal'),
    title: fields.title?.replace(/(?<=[\p{L}\p{N})\]-]{2})\.$/u, ''),
    author: isEdited ? [] : people,
    editor: isEdited ? people : readPeople(fields.editors),
    genre:
      type === 'thesis' || type === 'report'
        ? fields.genre || (/master/i.test(fields.type!) && "Master's thesis")
        : undefined,
    issued: { 'date-parts': [issuedOn(fields, dateOrder)] },
    'container-title': fields.venue,
    volume: fields.volume === '0' ? undefined : (fields.volume ?? volume),
    issue: fields.issue ?? issue,
    page: fields.pages ?? range ?? pages,
    'article-number': articleNumber,
    publisher: fields.publisher,
    abstract: fields.abstract?.replace('[No abstract available]', ''),
    keyword: listed(fields.keywords),
    ISBN: fields.isbn,
    ISSN: fields.issn,
    DOI: fields.doi,
    PMID: readPmid(fields.pmid ?? ''),
    PMCID: /^\D*([1-9]\d*)\/?$/.exec(fields.pmcid ?? '')?.[1],
  };
}

/** Spreadsheets format it as a number: "30,922,926", "3.0922926E+07". One that they have rounded is not read. */
function readPmid(cell: string): string | undefined {
  const text = cell.normalize('NFKC');
  const [, first, rest, exponent] = /^([1-9])[.,](\d+)E\+?(\d+)$/i.exec(text) ?? [];
  if (rest !== undefined) return rest.length === Number(exponent) ? first + rest : undefined;
  return /^\D*([1-9]\d*)(?:\.0|\/)?$/.exec(text.replace(/(?<=\d)[,.' ](?=\d{3}(?!\d))/g, ''))?.[1];
}

/** The year column wins over a date of another year, which is usually that of the online version. */
export function issuedOn({ year = '', date = '' }: Fields, order?: DateOrder): DateParts {
  const stated = readDate(year, order);
  const exact = readDate(/^[a-z]{3}\D*(?: \d\d?)?$/i.test(date) ? `${date} ${stated[0] ?? ''}` : date, order);
  return stated.length === 0 || exact[0] === stated[0] ? exact : stated;
}

/** The warning for a date from which no year was read, such as 14/03/19. */
export function unclearYear({ date = '', year: written = date }: Fields, year: number | null): string | false {
  return (
    year === null &&
    /[1-9]/.test(written) &&
    `the year of "${written.slice(0, 40)}" is unclear; write it with four digits.`
  );
}

function identifiersOf({ id = '', arxiv = '', doi = '' }: Fields): Identifiers {
  // "W1" and "1901.0001" are more likely a table's own numbering.
  const key = /[/:]|^W\d{6}/.test(id) ? parseIdentifier(id) : null;
  const preprint = parseArxivId(arxiv) ?? parseArxivId(doi);
  return { ...identifiersOfKey(key), ...(preprint && { arxiv: preprint }) };
}

function listed(text = ''): string[] {
  return text.split(/[;|]/).flatMap((part) => part.trim() || []);
}
