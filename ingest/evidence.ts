/** What sources say, before it is decided which of it is about one work: the only input of a merge. */
import { identifierKeys } from '../graph/model/identifiers.ts';
import type { Author, PaperRecord, ReferenceString } from '../graph/model/paper.ts';

/** A record that has not been given to a work yet. */
export type SourceRecord = Omit<PaperRecord, 'paper'> & {
  /** Further identifier keys that the source says name this work, sorted: merged ids, redirected DOIs, other versions. */
  readonly aliases?: readonly string[];
  /** URLs of further open PDFs than `url`, those in repositories first. */
  readonly copies?: readonly string[];
  /** What its source said before the registry of its identifier overruled it. */
  readonly overruled?: { readonly by: string; readonly title: string; readonly year: number | null };
};

/** A line of a record's reference list that has not been given to a work yet. */
export type SourceReference = Omit<ReferenceString, 'paper' | 'rule' | 'confidence'> & {
  /** Of a reference that a list took over from a removed record: that record's key and the place in it. */
  readonly takenFrom?: string;
};

export interface Evidence {
  readonly records: readonly SourceRecord[];
  readonly references: readonly SourceReference[];
}

/** The references of each record in their printed order, by record key. They may be parsed only when iterated. */
export type ReferenceLists = ReadonlyMap<string, Iterable<Omit<SourceReference, 'record' | 'order'>>>;

/** The source of records read from PDFs. Their fields are inferred from a page's layout, so all other records go first. */
export const pdfSource = 'pdf';

/** The source of records that are entries of the user's bibliographies. */
export const listSource = 'list';

/** Whether a source or the demo gave the record. The user's own files confirm nothing. */
export function isFromSource({ source }: Pick<SourceRecord, 'source'>): boolean {
  return source !== listSource && source !== pdfSource;
}

export function authorNames(authors: readonly Author[]): string[] {
  return authors.map(({ name }) => name);
}

/** Every identifier key that leads to a record: its own, then its aliases. */
export function recordKeys({ identifiers, aliases = [] }: Pick<SourceRecord, 'identifiers' | 'aliases'>): string[] {
  return [...identifierKeys(identifiers), ...aliases];
}

/** Adds those of the keys that do not lead to the record yet. */
export function withAliases(record: SourceRecord, keys: readonly string[] = []): SourceRecord {
  const added = keys.filter((key) => !recordKeys(record).includes(key));
  return added.length === 0
    ? record
    : { ...record, aliases: [...new Set([...(record.aliases ?? []), ...added])].sort() };
}
