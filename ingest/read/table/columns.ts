/** Which column of a table holds which field: by its header, else by its content. */
import { parseArxivId } from '../../../graph/model/identifiers.ts';
import { namesOnly } from '../citation/names.ts';
import { readDate } from '../records/dates.ts';
import { columnHeaders, type Field, type Fields, foldHeader, namesByField, wosTags } from '../records/fields.ts';

/** For each field its columns, best first. In each row the first that is filled counts. */
export type Columns = ReadonlyMap<Field, readonly number[]>;
type Cells = readonly string[];

const byHeader = namesByField(columnHeaders);
const byTag = namesByField(wosTags).map(([field, tags]) => [field, tags.map((tag) => tag.toLowerCase())] as const);
const missingValue = /^(?:NA|#?N\/A|n\/a|NaN|nan|null|NULL|None|\\N|[-–—?]+)$/;

/** Scripts turn the tags into lower case. "Ti" and "Au" are chemical elements. */
export function isWosHeader(cells: Cells): boolean {
  return (cells.includes('TI') && cells.includes('AU')) || (cells.includes('ti') && cells.includes('au'));
}

export function namedColumns(header: Cells): Columns {
  const isWos = isWosHeader(header);
  // A remark in brackets is no part of the name: "Title (English)", "Author(s)".
  const names = header.map((cell) =>
    isWos ? cell.toLowerCase() : foldHeader(cell.replace(/(?<=.)[([][^()[\]]*[)\]]$/, '')),
  );
  const columns = new Map<Field, number[]>();
  for (const [field, known] of isWos ? byTag : byHeader) {
    const found = known.map((name) => names.indexOf(name)).filter((at) => at >= 0);
    // Scopus's "Source" is the name of the database.
    const [first, ...others] = found;
    if (first !== undefined) columns.set(field, [first, ...others.filter((at) => names[at] !== 'source')]);
  }
  // "Number" is the issue beside a volume, and the row's number elsewhere.
  if (columns.has('volume') && !columns.has('issue') && names.includes('number'))
    columns.set('issue', [names.indexOf('number')]);
  // Zotero has the kind of thesis in "Type".
  if (names.includes('itemtype') && names.includes('type')) columns.set('genre', [names.indexOf('type')]);
  if (names.includes('biblio'))
    for (const field of ['issue', 'firstPage', 'lastPage'] as const)
      columns.set(field, columns.get(field) ?? [names.indexOf('biblio')]);
  return columns;
}

/** Where each field is in the objects of OpenAlex and Semantic Scholar, which pandas writes into cells as Python or JSON. */
const nestedKeys: Fields = {
  authors: String.raw`author['"]: ?\{[^{}]{0,200}?display_name|(?<=['"])name`,
  venue: `display_name|(?<=['"])name`,
  volume: 'volume',
  issue: 'issue',
  firstPage: 'first_page',
  lastPage: 'last_page',
  doi: 'DOI',
  keywords: 'display_name',
};

function valueIn(cell: string, field: Field): string {
  if (!/^\[?\{['"]/.test(cell) || nestedKeys[field] === undefined) return cell;
  const found = cell.matchAll(
    new RegExp(String.raw`(?:${nestedKeys[field]})['"]: ?(['"])((?:\\.|(?!\1).){0,500})\1`, 'g'),
  );
  const values = Array.from(found, ([, , value]) => value!.replaceAll('\\', ''));
  return cell.startsWith('[') ? `${values.join(';')};` : (values[0] ?? '');
}

/** Fields that hold numbers, with what may separate their thousands. "3.101" is a page of a handbook, "101,215" two pages. */
const numberFields: { readonly [field in Field]?: string } = {
  citedBy: ",.'’ \u00a0\u202f",
  firstPage: ",'’ \u00a0\u202f",
  lastPage: ",'’ \u00a0\u202f",
  pages: '',
  volume: '',
  issue: '',
  articleNumber: '',
};

/** A spreadsheet shows 1234 as "1,234", pandas writes 34 as "34.0", and East Asian keyboards type "３４". */
function plainNumber(cell: string, separators: string): string {
  const text = cell.replace(/[０-９]/g, (digit) => digit.normalize('NFKC'));
  const [, separator] = /^[1-9]\d{0,2}(\D)\d{3}$/.exec(text) ?? [];
  return separator && separators.includes(separator) ? text.replace(separator, '') : text.replace(/^(\d+)\.00?$/, '$1');
}

export function fieldsOfRow(cells: Cells, columns: Columns): Fields {
  const fields: Fields = {};
  for (const [field, places] of columns) {
    const at = places.find((place) => cells[place] && !missingValue.test(cells[place]));
    if (at === undefined) continue;
    const value = field === 'url' ? places.map((place) => cells[place]).join(' ') : valueIn(cells[at]!, field);
    const separators = numberFields[field];
    if (value !== '') fields[field] = separators === undefined ? value : plainNumber(value, separators);
  }
  return fields;
}

export const isYear = (cell: string) =>
  cell.length <= 25 && !/\p{L}{10}|\d{5}/u.test(cell) && readDate(cell).length > 0;
export const isUrl = (cell: string) => /^https?:\/\/\S/.test(cell);
export const isDoi = (cell: string) => /^(?:doi:? ?|\S*doi\.org\/)?10\.\d{4,9}\/\S+$/i.test(cell);

const isNames = (cell: string) =>
  /^\p{Lu}\S+, \p{Lu}\S*(?: \S+)?(?:;|$)/u.test(cell) || (cell.length < 1000 && namesOnly(cell) !== null);

const contentTests: readonly (readonly [Field, (cell: string) => boolean])[] = [
  ['doi', isDoi],
  ['arxiv', (cell) => parseArxivId(cell) !== null],
  ['url', isUrl],
  ['year', (cell) => /^(?:1[6-9]|20)\d\d$/.test(cell)],
];

/** Adds the fields that no header names, where most cells of a free column look like them. */
export function withInferredColumns(named: Columns, header: Cells, sample: readonly Cells[]): Columns {
  const columns = new Map(named);
  const width = Math.max(0, ...sample.map(({ length }) => length));
  const all = Array.from({ length: width }, (_, at) => ({ at, cells: sample.flatMap((row) => row[at] || []) }));
  const free = (test: (cell: string) => boolean) => {
    const taken = new Set([...columns.values()].flat());
    return all.filter(({ at, cells }) => !taken.has(at) && cells.filter(test).length > cells.length * 0.6);
  };
  const assign = (field: Field, [best]: typeof all) => best && !columns.has(field) && columns.set(field, [best.at]);
  // Of two columns of DOIs or years, one is about something else.
  for (const [field, test] of contentTests) {
    const found = free(test);
    if (found.length === 1 && !(field === 'year' && columns.has('date'))) assign(field, found);
  }
  const links = free(isUrl).flatMap(({ at }) => (header[at] ? [] : at));
  if (links.length > 0) columns.set('url', [...(columns.get('url') ?? []), ...links]);
  if (columns.has('title') || columns.has('citation')) return columns;
  const texts = () => free((cell) => /\p{L}{2}/u.test(cell) && !isUrl(cell));
  if (texts().length > 1) assign('authors', free(isNames));
  if (!columns.has('year'))
    assign(
      'date',
      free((cell) => isYear(cell) && /^\d/.test(cell)),
    );
  // Beside a column of identifiers, text under an unknown header is more often a remark.
  const isIdentified = named.size === 1 && (named.has('doi') || named.has('pmid')) && !columns.has('year');
  if (!isIdentified)
    assign(
      'title',
      texts().filter(({ cells }) => looksLikeTitles(cells)),
    );
  return columns;
}

/** Titles differ from each other, and are longer than labels and shorter than abstracts. */
function looksLikeTitles(cells: Cells): boolean {
  const length = cells.reduce((sum, cell) => sum + Buffer.byteLength(cell), 0) / cells.length;
  return length >= 15 && length <= 400 && new Set(cells).size > cells.length * 0.7;
}
