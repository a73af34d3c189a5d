/**
 * Rows of the model as properties of nodes and relationships, and back without loss. Whole numbers are marked as such, since
 * the driver sends a plain number as a float.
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

export type Properties = Readonly<Record<string, unknown>>;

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
