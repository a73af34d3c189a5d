/**
 * Rows of the model as properties of nodes and relationships, and back without loss. Neo4j keeps no maps and no nulls inside
 * lists, so a paper's authors are two lists side by side; whole numbers are marked as such, since the driver sends a plain
 * number as a float.
 *
 * People edit the graph by hand: a property that is missing, or of another type than ours, reads as empty.
 */
import { type Integer, int, type Record as Row } from 'neo4j-driver';
import {
  type Citation,
  type CitationKind,
  citationKinds,
  type MentionPlace,
  mentionPlaces,
  quoteSources,
} from '../../model/citation.ts';
import { fold } from '../../model/folding.ts';
import { aliasSchemes, idSchemes } from '../../model/identifiers.ts';
import { type Author, type PrintDetails, paperTypes, type ReaderNotes, type StoredPaper } from '../../model/paper.ts';
import { shorten } from '../../model/shorten.ts';

export type Properties = Readonly<Record<string, unknown>>;

const schemes = [...idSchemes, ...aliasSchemes];
const referencesStatuses = ['known', 'partial', 'none-reported', 'unknown'] as const;
/** As which a paper without the property reads. */
const unknown = { type: 'document', status: 'full', referencesStatus: 'unknown' } as const;

/** What is empty or unknown is left out: it reads the same, and people see what there is. */
export function paperProperties(paper: StoredPaper): Properties {
  const { authors, print = {}, notes = {}, identifiers, ...rest } = paper;
  const names = authors.map(({ name }) => name);
  const text = [paper.title, ...paper.shortNames, ...names, paper.venue ?? '', paper.year ?? ''].join(' ');
  const properties = {
    ...rest,
    ...identifiers,
    ...notes,
    name: paper.shortNames[0] ?? shorten(paper.title, 60),
    year: whole(paper.year),
    reportedReferenceCount: whole(paper.reportedReferenceCount),
    reportedCitationCount: whole(paper.reportedCitationCount ?? null),
    authors: names,
    orcids: authors.some(({ orcid }) => orcid !== undefined) ? authors.map(({ orcid }) => orcid ?? '') : null,
    authorRoles: authors.some(isMarked) ? authors.map(roleOf) : null,
    volume: print.volume,
    issue: print.issue,
    pageRange: print.pages,
    publisher: print.publisher,
    place: print.place,
    series: print.series,
    edition: print.edition,
    editors: print.editors,
    isbn: print.isbn,
    genre: print.genre,
    further: Object.entries(print.more ?? {}).map((field) => field.join(': ')),
    level: whole(notes.level ?? null),
    pages: whole(notes.pages ?? null),
    words: whole(notes.words ?? null),
    searchText: fold(text),
  };
  return Object.fromEntries(
    Object.entries(properties).filter(([name, value]) => {
      if (name === 'authors' || name === 'shortNames' || name === 'further')
        return (value as readonly string[]).length > 0;
      return value !== null && value !== undefined && value !== unknown[name as keyof typeof unknown];
    }),
  );
}

export function decodePaper(node: Properties): StoredPaper {
  const [orcids, roles] = [texts(node.orcids), texts(node.authorRoles)];
  const print = known([
    ['volume', text(node.volume)],
    ['issue', text(node.issue)],
    ['pages', text(node.pageRange)], // `pages` says how long the paper is
    ['publisher', text(node.publisher)],
    ['place', text(node.place)],
    ['series', text(node.series)],
    ['edition', text(node.edition)],
    ['editors', Array.isArray(node.editors) ? texts(node.editors) : null],
    ['isbn', text(node.isbn)],
    ['genre', text(node.genre)],
    ['more', known(texts(node.further).flatMap(fieldOf)) ?? null],
  ]) as PrintDetails | undefined;
  const level = number(node.level);
  const notes = known([
    ['adds', text(node.adds)],
    ['addsSource', text(node.addsSource)],
    ['topics', Array.isArray(node.topics) ? texts(node.topics) : null],
    ['level', level === 1 || level === 2 || level === 3 ? level : null],
    ['pages', number(node.pages)],
    ['words', number(node.words)],
    ['read', Array.isArray(node.read) ? texts(node.read) : null],
  ]) as ReaderNotes | undefined;
  return {
    id: text(node.id) ?? '',
    title: text(node.title) ?? '',
    shortNames: texts(node.shortNames),
    year: number(node.year),
    publishedOn: text(node.publishedOn),
    authors: texts(node.authors).map((name, place) => ({
      name,
      ...(orcids[place] ? { orcid: orcids[place] } : {}),
      ...(roles[place]?.includes('editor') ? { isEditor: true } : {}),
      ...(roles[place]?.includes('and others') ? { andOthers: true } : {}),
    })),
    venue: text(node.venue),
    type: oneOf(paperTypes, node.type) ?? unknown.type,
    abstract: text(node.abstract),
    identifiers: known(schemes.map((scheme) => [scheme, text(node[scheme])])) ?? {},
    url: text(node.url),
    status: node.status === 'stub' ? 'stub' : unknown.status,
    referencesStatus: oneOf(referencesStatuses, node.referencesStatus) ?? unknown.referencesStatus,
    reportedReferenceCount: number(node.reportedReferenceCount),
    ...known([['reportedCitationCount', number(node.reportedCitationCount)]]),
    ...(node.retracted === true ? { retracted: true } : {}),
    ...(print === undefined ? {} : { print }),
    ...(notes === undefined ? {} : { notes }),
  };
}

function isMarked({ isEditor, andOthers }: Author): boolean {
  return isEditor === true || andOthers === true;
}

/** "editor", "and others", both or nothing. */
function roleOf({ isEditor, andOthers }: Author): string {
  return [isEditor === true ? 'editor' : '', andOthers === true ? 'and others' : ''].filter(Boolean).join(', ');
}

/** "keywords: consensus, clocks" as a name and its value. */
function fieldOf(written: string): [string, string][] {
  const [, name, value] = /^([^:]+): (.*)$/s.exec(written) ?? [];
  return name === undefined ? [] : [[name, value!]];
}

export function citationProperties({ citing: _, cited: __, mentions, quote, ...rest }: Citation): Properties {
  const flat = known([
    ['mentions', whole(mentions ?? null)],
    ['quote', quote?.text],
    ['quoteSource', quote?.source],
    ['quotePage', whole(quote?.page ?? null)],
  ]);
  return { ...rest, ...flat };
}

function decodeQuote({ quote, quoteSource, quotePage }: Properties): object | null {
  const source = oneOf(quoteSources, quoteSource);
  return text(quote) === null || source === null
    ? null
    : { text: quote, source, ...known([['page', number(quotePage)]]) };
}

export function decodeCitation(citing: string, cited: string, relationship: Properties): Citation {
  const influence = known([
    ['mentions', number(relationship.mentions)],
    ['where', Array.isArray(relationship.where) ? texts(relationship.where).filter(isPlace) : null],
    ['intents', Array.isArray(relationship.intents) ? texts(relationship.intents) : null],
    ['influential', typeof relationship.influential === 'boolean' ? relationship.influential : null],
    ['how', oneOf<CitationKind>(citationKinds, relationship.how)],
    ['takes', text(relationship.takes)],
    ['quote', decodeQuote(relationship)],
  ]);
  return { citing, cited, sources: texts(relationship.sources), ...influence };
}

/** @param row has `citing`, `cited` and the properties of the `citation` */
export function toCitation(row: Row): Citation {
  return decodeCitation(row.get('citing'), row.get('cited'), row.get('citation'));
}

function isPlace(name: string): name is MentionPlace {
  return (mentionPlaces as readonly string[]).includes(name);
}

/** Whole numbers as the server's integers. */
export function whole(value: number | null): Integer | number | null {
  return value !== null && Number.isSafeInteger(value) ? int(value) : value;
}

export function text(value: unknown): string | null {
  return typeof value === 'string' ? value : null;
}

export function texts(value: unknown): string[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === 'string') : [];
}

export function number(value: unknown): number | null {
  return typeof value === 'number' ? value : null;
}

export function oneOf<T extends string>(values: readonly T[], value: unknown): T | null {
  return values.find((each) => each === value) ?? null;
}

/** The members that have a value; undefined when none has. */
export function known(members: readonly (readonly [string, unknown])[]): object | undefined {
  const present = members.filter(([, value]) => value !== null && value !== undefined);
  return present.length === 0 ? undefined : Object.fromEntries(present);
}

/** What comes back after storing: the server has no half surrogate pairs. */
export function asStored<T>(value: T): T {
  if (typeof value === 'string') return Buffer.from(value).toString() as T;
  if (Array.isArray(value)) return value.map(asStored) as T;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, member]) => member !== undefined)
      .map(([name, member]) => [name, asStored(member)]),
  ) as T;
}
