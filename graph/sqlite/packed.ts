/**
 * Short JSON for the rows of which a library has most: papers without a record, and references. A plain one is an array of its
 * values. Any other is an object, as are all that earlier releases stored, so both forms are read.
 */
import type { Identifiers } from '../model/identifiers.ts';
import type { Author, PrintDetails, ReferenceString, StoredPaper } from '../model/paper.ts';
import { canonicalJson, withSortedKeys } from './documents.ts';

/** SQL reads title and year from both forms: they stand at the same places in papers and references. */
type Described = readonly [title: string | null, year: number | null, venue: string | null, authors: PackedAuthor[]];
type PackedAuthor = string | Author;
/** 0: absent. An array: volume and pages alone. */
type PackedPrint = 0 | readonly [volume: string, pages: string] | PrintDetails;

/** `identifiers` 0: only the DOI that is its id. `type` 0: a journal's article. */
type PackedPaper = readonly [
  ...Described,
  identifiers: 0 | Identifiers,
  print: PackedPrint,
  type: 0 | StoredPaper['type'],
  titleStatus: 0 | NonNullable<StoredPaper['titleStatus']>,
  citationKey: 0 | string,
];
/** `identifiers` as a number: only the DOI that is so many characters at the end of `raw`. */
type PackedReference = readonly [...Described, identifiers: number | Identifiers, print: PackedPrint, raw: string];

export type ReferenceBody = Omit<ReferenceString, 'record' | 'order' | 'paper' | 'rule' | 'confidence'>;
type ReferenceRow = ReferenceBody & Pick<ReferenceString, 'record' | 'order'>;

/**
 * Says for every field whether the array form keeps it, so a new field is a type error here until that is decided. A row with
 * a value in a field marked `false` is stored as an object, at several times the size: use it only for rare fields.
 */
type PackedFields<Row> = { readonly [Field in keyof Row]-?: object extends Pick<Row, Field> ? boolean : true };

const describedFields = {
  title: true,
  year: true,
  venue: true,
  authors: true,
  identifiers: true,
  print: true,
} as const;
const paperFields: PackedFields<StoredPaper> = {
  ...describedFields,
  id: true,
  type: true,
  titleStatus: true,
  citationKey: true,
  // These have one value in every plain stub, which `unpackPaper` fills in.
  status: true,
  shortNames: true,
  publishedOn: true,
  abstract: true,
  url: true,
  referencesStatus: true,
  reportedReferenceCount: true,
  formerKeys: false,
  reportedCitationCount: false,
  retracted: false,
  notes: false,
};
const referenceFields: PackedFields<ReferenceRow> = {
  ...describedFields,
  record: true,
  order: true,
  raw: true,
  influence: false,
};

function isPackable<Row extends object>(row: Row, fields: PackedFields<Row>): boolean {
  for (const field in row) if (!fields[field] && row[field] !== undefined) return false;
  return true;
}

/** An SQL expression for a field of a body in either form. */
export function fieldOf(body: string, field: 'title' | 'year'): string {
  return `coalesce(${body} ->> ${field === 'title' ? 0 : 1}, ${body} ->> '${field}')`;
}

/** Equal papers give equal texts. */
export function packPaper(paper: StoredPaper): string {
  const { id, identifiers, print, type, titleStatus, citationKey } = paper;
  if (!isPlainStub(paper) || !isPackable(paper, paperFields)) return canonicalJson(paper);
  return JSON.stringify([
    paper.title,
    paper.year,
    paper.venue,
    paper.authors.map((author) => withSortedKeys(packAuthor(author))),
    isDoiAlone(identifiers) && id === `doi:${identifiers.doi}` ? 0 : withSortedKeys(identifiers),
    withSortedKeys(packPrint(print)),
    type === 'article-journal' ? 0 : type,
    titleStatus ?? 0,
    citationKey ?? 0,
  ] satisfies PackedPaper);
}

function isPlainStub(paper: StoredPaper): boolean {
  const { status, shortNames, publishedOn, abstract, url, referencesStatus, reportedReferenceCount } = paper;
  const isEmpty = publishedOn === null && abstract === null && url === null && reportedReferenceCount === null;
  return status === 'stub' && referencesStatus === 'unknown' && shortNames.length === 0 && isEmpty;
}

/** @param body parsed */
export function unpackPaper(id: string, body: unknown): StoredPaper {
  if (!Array.isArray(body)) return body as StoredPaper;
  const [title, year, venue, authors, identifiers, print, type, titleStatus, citationKey] =
    body as unknown as PackedPaper;
  const paper: { -readonly [field in keyof StoredPaper]: StoredPaper[field] } = {
    abstract: null,
    authors: authors.map(unpackAuthor),
    id,
    identifiers: identifiers || { doi: id.slice('doi:'.length) },
    publishedOn: null,
    referencesStatus: 'unknown',
    reportedReferenceCount: null,
    shortNames: [],
    status: 'stub',
    title: title!,
    type: type === 0 ? 'article-journal' : type,
    url: null,
    venue,
    year,
  };
  if (citationKey !== 0) paper.citationKey = citationKey;
  if (print !== 0) paper.print = isPair(print) ? { pages: print[1], volume: print[0] } : print;
  if (titleStatus !== 0) paper.titleStatus = titleStatus;
  return paper;
}

/** Without its record and position, which are columns. */
export function packReference(reference: ReferenceRow): string {
  const { title, year, venue, authors, identifiers, print, raw } = reference;
  if (!isPackable(reference, referenceFields))
    return JSON.stringify({ ...reference, record: undefined, order: undefined });
  const { length } = identifiers.doi ?? '';
  const named = isDoiAlone(identifiers) && doiAtEnd(raw, length) === identifiers.doi ? length : identifiers;
  return JSON.stringify([
    title,
    year,
    venue,
    authors.map(packAuthor),
    named,
    packPrint(print),
    raw,
  ] satisfies PackedReference);
}

export function unpackReference(text: string): ReferenceBody {
  const body: PackedReference | ReferenceBody = JSON.parse(text);
  if ('raw' in body) return body;
  const [title, year, venue, authors, named, print, raw] = body;
  const identifiers = typeof named === 'number' ? { doi: doiAtEnd(raw, named) } : named;
  const reference = { raw, title, authors: authors.map(unpackAuthor), year, venue, identifiers };
  if (print === 0) return reference;
  return Object.assign(reference, { print: isPair(print) ? { volume: print[0], pages: print[1] } : print });
}

function doiAtEnd(raw: string, length: number): string {
  return raw.slice(-length).toLowerCase();
}

function isDoiAlone(identifiers: Identifiers): boolean {
  return identifiers.doi !== undefined && Object.keys(identifiers).length === 1;
}

function packAuthor(author: Author): PackedAuthor {
  return Object.keys(author).length === 1 ? author.name : author;
}

function unpackAuthor(author: PackedAuthor): Author {
  return typeof author === 'string' ? { name: author } : author;
}

function packPrint(print: PrintDetails | undefined): PackedPrint {
  if (print === undefined) return 0;
  const { volume, pages } = print;
  return volume !== undefined && pages !== undefined && Object.keys(print).length === 2 ? [volume, pages] : print;
}

function isPair(print: PackedPrint): print is readonly [string, string] {
  return Array.isArray(print);
}
