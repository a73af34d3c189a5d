/** What the library says, for answers that show it. A machine that does not ingest has none, and leaves it out. */
import type { Identifiers } from '../model/identifiers.ts';
import type { PaperRecord, ReferenceString } from '../model/paper.ts';
import type { MatchEvidence } from '../model/reading-list.ts';

export interface LibraryView {
  recordsOf(paper: string): readonly PaperRecord[];
  /** Why each entry of a list has its status, by the entry's key. */
  evidenceOf(list: string): ReadonlyMap<string, MatchEvidence>;
  /** What a list says that is a bibliography; null for other lists. */
  bibliography(list: string): Bibliography | null;
  /** By id; imported papers have none. */
  versionEvidence(papers: readonly string[]): ReadonlyMap<string, VersionEvidence>;
  readonly keys?: CitationKeys;
  /** The text with an id in place of a database's reference to a known work. */
  withReferenceAsId?(text: string): string;
  collections?(): readonly SavedCollection[];
  /** By name or id. */
  collection?(name: string): SavedCollection | undefined;
}

/** Papers that a reader saved under a name. Its titles name the papers that have left the graph since. */
export interface SavedCollection {
  readonly id: string;
  readonly name: string;
  readonly papers: readonly { readonly id: string; readonly title: string }[];
}

export interface CitationKeys {
  /** The keys that papers had before their present one, by paper id. */
  formerOf(papers: readonly string[]): ReadonlyMap<string, readonly string[]>;
  /** Paper ids by present or former key. */
  papersWith(keys: readonly string[]): ReadonlyMap<string, string>;
}

export type PrintedReference = Pick<
  ReferenceString,
  'raw' | 'title' | 'authors' | 'year' | 'venue' | 'identifiers' | 'print'
>;

/** What is known of the versions of one work. */
export interface VersionEvidence {
  readonly records: readonly PaperRecord[];
  /** How other papers cite it. */
  readonly references: readonly PrintedReference[];
  /** The identifiers by which lines of lists name it. */
  readonly listed: readonly Identifiers[];
}

/** A bibliography as its owner wrote it. */
export interface Bibliography {
  /** "bibtex", "ris", "csl-json": the format of its text. */
  readonly format: string;
  /** In the order of its text. */
  readonly references: readonly OwnReference[];
  /** The citation keys of entries that are no records, having no title; by their keys in the list. */
  readonly untitledKeys: ReadonlyMap<string, string>;
  /** Its text, unchanged but for identifiers put into entries that have none. */
  completed(found: ReadonlyMap<OwnReference, Pick<Identifiers, 'doi' | 'arxiv'>>): string;
}

export interface OwnReference {
  /** The keys of its entries in the list: one for each collection that it is in. */
  readonly entries: readonly string[];
  /** As written. Entries may share a line. */
  readonly raw: string;
  /** From 1. */
  readonly line: number;
  readonly citationKey: string | null;
  readonly record: Pick<
    PaperRecord,
    'title' | 'authors' | 'year' | 'publishedOn' | 'venue' | 'type' | 'abstract' | 'identifiers' | 'url' | 'print'
  >;
}
