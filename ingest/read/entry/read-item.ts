/** What the readers of lists hand on: entries with the papers which they seem to name. Nothing is looked up here. */
import type { Identifiers } from '../../../graph/model/identifiers.ts';
import type { PaperRecord, PrintDetails, ReferenceString } from '../../../graph/model/paper.ts';
import type { EntryLink, ListItem } from '../../../graph/model/reading-list.ts';

/** One way to read a printed citation. An absent or empty part is not printed, or was not made out. */
export interface CitationReading {
  /** Without quotes, labels, authors and year; empty when only an identifier, or authors, venue and page name the paper. */
  readonly title: string;
  /** Given name or initials first where that can be told: "G. Hinton", "Dijkstra"; without "et al.". */
  readonly authors: readonly string[];
  /** "et al.": there are more authors than these. */
  readonly hasMoreAuthors?: true;
  readonly year: number | null;
  readonly venue: string | null;
  /** Volume, issue, pages, publisher: they tell the paper when there is no title. */
  readonly print?: PrintDetails;
  /**
   * How its parts were told. `stated`: by fields, quotes, or a link on the title. `likely`: by the form of a known style.
   * `guess`: the title may be cut wrongly, or be none.
   */
  readonly certainty?: 'stated' | 'likely' | 'guess';
}

/** What an entry of a bibliography (BibTeX, RIS, CSL-JSON, Zotero) says of its paper: enough for a record of its own. */
export type BibliographicRecord = Pick<
  PaperRecord,
  | 'title'
  | 'authors'
  | 'year'
  | 'publishedOn'
  | 'venue'
  | 'type'
  | 'abstract'
  | 'identifiers'
  | 'url'
  | 'print'
  | 'citationKey'
  | 'reportedCitationCount'
>;

/** One line of a paper's own reference list. */
export type CitedReference = Omit<ReferenceString, 'record' | 'order' | 'paper' | 'rule' | 'confidence'>;

/** One paper as an entry names it: the likeliest reading, and what else is known of it. */
export interface PaperMention extends CitationReading {
  /** The links that lead to this paper or belong to it, those of label-only nested items included. */
  readonly links: readonly EntryLink[];
  /** Certain identifiers of the links and the text. */
  readonly identifiers: Identifiers;
  /** The citation as printed, where it is more than the title: known titles can be searched in it. */
  readonly text?: string;
  /** Other readings of the same text, likeliest first. The look-up decides between them. */
  readonly alternatives?: readonly CitationReading[];
  /** What its bibliography calls it. */
  readonly citationKey?: string;
  /** The entry of a bibliography as written. */
  readonly raw?: string;
  /** For an entry that is a PDF: the key of that file's record. */
  readonly pdfRecord?: string;
  /** Present for entries of bibliographies. */
  readonly record?: BibliographicRecord;
  /** What the paper cites, where the file says so. They become citations of `record`. */
  readonly references?: Iterable<CitedReference>;
  /** How many works it cites, where `references` has only some of them. */
  readonly referenceCount?: number;
}

export interface ReadItem extends ListItem {
  /** In the order of the text; empty when the item names none. */
  readonly mentions: readonly PaperMention[];
}

/** Something in the text that did not become an entry, so that nothing vanishes silently. */
export interface SkippedItem {
  readonly line: number;
  readonly text: string;
  readonly reason: 'table of contents' | 'image only' | 'empty' | 'comment' | 'shared data';
}

export interface ReadListResult {
  readonly title: string;
  readonly items: readonly ReadItem[];
  readonly skipped: readonly SkippedItem[];
  /** Sentences for the person, with line numbers. */
  readonly warnings: readonly string[];
}
