/** A citation graph that somebody made already: papers and pairs, read one by one from a file. */
import { type Identifiers, identifierKeys, parseIdentifier } from '../../../graph/model/identifiers.ts';
import type { Author, StoredPaper } from '../../../graph/model/paper.ts';

export interface ReadyPaper {
  /** As the file names it. */
  readonly id: string;
  readonly title: string | null;
  readonly year: number | null;
  readonly authors: readonly Author[];
  readonly venue: string | null;
  readonly doi: string | null;
  /** Everything that is known of it, where the file says more than the fields above; it has an identifier. */
  readonly described?: Omit<StoredPaper, 'id'>;
}

export interface ReadyCitation {
  readonly citing: string;
  readonly cited: string;
}

export type ReadyItem =
  /** `references` count only with the first description of the paper. */
  | { readonly paper: ReadyPaper; readonly references?: readonly string[] }
  | { readonly citation: ReadyCitation }
  /** A work that is left out because it has no title. */
  | { readonly untitled: string };

/** Items in any order; a citation may name papers that come later, or never. */
export type ReadGraph = (path: string, warn: (warning: string) => void) => AsyncIterable<ReadyItem>;

/** What a file calls a paper, as the id it gets here: a DOI or arXiv id in canonical form, else `name:id`. */
function readyId(name: string, id: string, doi: string | null): string {
  return parseIdentifier(doi ?? '') ?? parseIdentifier(id) ?? `${name}:${id}`;
}

export function readyPaper(id: string, fields: Partial<Omit<ReadyPaper, 'id'>> = {}): ReadyPaper {
  return { id, title: null, year: null, authors: [], venue: null, doi: null, ...fields };
}

/** A year in digits, alone or at the beginning of a date; null for anything else. */
export function toYear(value: unknown): number | null {
  const match = /^\s*(\d{4})(?:\D|$)/.exec(
    typeof value === 'number' ? String(value) : typeof value === 'string' ? value : '',
  );
  return match === null ? null : Number(match[1]);
}

/** Names separated by semicolons, or by " and " as in BibTeX. */
export function toAuthors(text: string | undefined): Author[] {
  if (text === undefined || text.trim() === '') return [];
  return text
    .split(/;|\s+and\s+/)
    .map((name) => name.trim())
    .filter((name) => name !== '')
    .map((name) => ({ name }));
}

/** @param graph the name of the graph */
export function toStored(
  graph: string,
  { id: named, title, year, authors, venue, doi, described }: ReadyPaper,
): StoredPaper {
  const id = identifierKeys(described?.identifiers ?? {})[0] ?? readyId(graph, named, doi);
  if (described !== undefined) return { ...described, id };
  return {
    id,
    title: title ?? named,
    shortNames: [],
    year,
    publishedOn: null,
    authors,
    venue,
    type: 'document',
    abstract: null,
    identifiers: identifiersOf(id),
    url: null,
    status: 'full',
    referencesStatus: 'unknown',
    reportedReferenceCount: null,
  };
}

function identifiersOf(id: string): Identifiers {
  const [scheme] = id.split(':', 1);
  const isIdentifier = parseIdentifier(id) === id && scheme !== 'title';
  return isIdentifier ? { [scheme as 'doi']: id.slice(scheme!.length + 1) } : {};
}
