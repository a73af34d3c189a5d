/**
 * The table of a paper's stored fields. Writing, reading and the columns of the bulk import follow from it, and the compiler
 * asks for a row when the model gets a field. SQLite stores a paper as JSON and needs no table.
 */
import { aliasSchemes, idSchemes } from '../../model/identifiers.ts';
import {
  type Author,
  type PrintDetails,
  paperTypes,
  type ReaderNotes,
  type StoredPaper,
  titleStatuses,
} from '../../model/paper.ts';
import { shorten } from '../../model/shorten.ts';
import { searchText } from '../search-text.ts';
import { known, number, type Properties, text, texts, whole } from './properties.ts';

interface Field {
  /** As `neo4j-admin` names it. */
  readonly type: 'string' | 'long' | 'boolean' | 'string[]';
  /** The property's name, if it is not the field's. */
  readonly property?: string;
  /** @returns null for a value of another type, which a hand edit may have left */
  readonly read: (value: unknown) => unknown;
  readonly write?: (value: never) => unknown;
  /** The value that is stored by leaving the property out. Optional fields have none. */
  readonly empty?: unknown;
}

type Table<T> = Readonly<Record<keyof T, Field>>;

const string: Field = { type: 'string', read: text };
const long: Field = { type: 'long', read: number, write: whole };
const list: Field = { type: 'string[]', read: (value) => (Array.isArray(value) ? texts(value) : null) };
const nullable = (field: Field): Field => ({ ...field, empty: null });
const among = (values: readonly unknown[]) => (value: unknown) => (values.includes(value) ? value : null);

const own: Table<Omit<StoredPaper, 'id' | 'authors' | 'identifiers' | 'print' | 'notes' | 'formerKeys'>> = {
  title: { ...string, read: (value) => text(value) ?? '' },
  titleStatus: { ...string, read: among(titleStatuses) },
  citationKey: string,
  shortNames: { ...list, read: texts, write: (names: readonly string[]) => (names.length > 0 ? names : null) },
  year: nullable(long),
  publishedOn: nullable(string),
  venue: nullable(string),
  type: { ...string, read: among(paperTypes), empty: 'document' },
  abstract: nullable(string),
  url: nullable(string),
  status: { ...string, read: among(['stub']), empty: 'full' },
  referencesStatus: { ...string, read: among(['known', 'partial', 'none-reported']), empty: 'unknown' },
  reportedReferenceCount: nullable(long),
  reportedCitationCount: long,
  retracted: { type: 'boolean', read: among([true]) },
};

const identifiers = Object.fromEntries([...idSchemes, ...aliasSchemes].map((scheme) => [scheme, string]));

const print: Table<PrintDetails> = {
  volume: string,
  issue: string,
  pages: { ...string, property: 'pageRange' },
  publisher: string,
  place: string,
  series: string,
  edition: string,
  editors: list,
  isbn: string,
  genre: string,
  properNames: list,
  more: {
    ...list,
    property: 'further',
    read: (lines) => known(texts(lines).flatMap(nameAndValue)),
    write: (more: object) => Object.entries(more).map((field) => field.join(': ')),
  },
};

const notes: Table<ReaderNotes> = {
  adds: string,
  addsSource: string,
  topics: list,
  level: { ...long, read: among([1, 2, 3]) },
  pages: long,
  words: long,
  read: list,
  zotero: string,
};

const roles = Object.entries({ isEditor: 'editor', andOthers: 'and others', isOrganization: 'organization' });

/** Neo4j stores no maps, so authors are parallel lists. */
const authorLists: Readonly<Record<string, (author: Author) => string>> = {
  authors: ({ name }) => name,
  orcids: ({ orcid }) => orcid ?? '',
  familyNames: ({ family }) => family ?? '',
  authorRoles: (author) => roles.flatMap(([flag, role]) => (flag in author ? role : [])).join(', '),
};

/** All properties but the id, as `name:type`. */
export const paperColumns: readonly string[] = [
  ...[{ name: string, searchText: string }, own, identifiers, print, notes].flatMap((table) =>
    Object.entries(table).map(([name, { property = name, type }]) => `${property}:${type}`),
  ),
  ...Object.keys(authorLists).map((name) => `${name}:string[]`),
];

export function paperProperties(paper: StoredPaper): Properties {
  const people = Object.entries(authorLists).map(([name, part]) => [name, paper.authors.map(part)] as const);
  return {
    id: paper.id,
    name: paper.shortNames[0] ?? shorten(paper.title, 60),
    searchText: searchText(paper),
    ...known([
      ...encode(own, paper),
      ...encode(identifiers, paper.identifiers),
      ...encode(print, paper.print),
      ...encode(notes, paper.notes),
      ...people.filter(([name, values]) => values.some((value) => value !== '' || name === 'authors')),
    ]),
  };
}

export function decodePaper(node: Properties): StoredPaper {
  return {
    id: text(node.id) ?? '',
    ...Object.fromEntries(decode(own, node)),
    authors: decodeAuthors(node),
    identifiers: Object.fromEntries(decode(identifiers, node)),
    ...known([
      ['print', known(decode(print, node))],
      ['notes', known(decode(notes, node))],
    ]),
  } as StoredPaper;
}

export function decodeAuthors(node: Properties): readonly Author[] {
  const [orcids, families, marks] = [texts(node.orcids), texts(node.familyNames), texts(node.authorRoles)];
  return texts(node.authors).map((name, at) => ({
    name,
    ...known([
      ['orcid', orcids[at] || null],
      ['family', families[at] || null],
      ...roles.map(([flag, role]) => [flag, marks[at]?.includes(role) || null] as const),
    ]),
  }));
}

function encode(table: Readonly<Record<string, Field>>, values: object = {}): [string, unknown][] {
  return Object.entries(values).flatMap(([name, value]) => {
    const field = table[name];
    if (field === undefined || value === undefined || value === field.empty) return [];
    return [[field.property ?? name, field.write === undefined ? value : field.write(value as never)]];
  });
}

function decode(table: Readonly<Record<string, Field>>, node: Properties): [string, unknown][] {
  const fields: [string, unknown][] = [];
  for (const name in table) {
    const { property = name, read, empty } = table[name]!;
    const value = read(node[property]) ?? empty;
    if (value !== undefined) fields.push([name, value]);
  }
  return fields;
}

/** "keywords: consensus, clocks". */
function nameAndValue(written: string): [string, string][] {
  const [, name, value] = /^([^:]+): (.*)$/s.exec(written) ?? [];
  return name === undefined ? [] : [[name, value!]];
}
