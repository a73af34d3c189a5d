/**
 * The shape of one line of the bundled bibliographies: a paper, and the reference list printed in it. Facts only: no
 * abstracts, no annotations, no addresses.
 */
import type { Influence } from '../../graph/model/citation.ts';
import type { Identifiers } from '../../graph/model/identifiers.ts';
import type { PaperRecord, PaperType, ReaderNotes } from '../../graph/model/paper.ts';

/** One line of a reference list. `raw` is the line as printed, misreadings of the scan included. */
export interface ReferenceLine extends Pick<Influence, 'mentions' | 'where' | 'how' | 'takes'> {
  readonly raw: string;
  readonly title?: string;
  readonly authors?: readonly string[];
  readonly year?: number;
  readonly venue?: string;
  readonly doi?: string;
  /** What the line states besides a DOI: its arXiv number. */
  readonly identifiers?: Identifiers;
}

export type NotesOfPaper = Pick<ReaderNotes, 'adds' | 'addsSource' | 'topics' | 'level' | 'read'>;

export interface PaperLine extends NotesOfPaper, Pick<ReaderNotes, 'pages' | 'words'> {
  /** Unique in the file and stable: the model-written names refer to it. */
  readonly key: string;
  readonly title: string;
  readonly authors: readonly string[];
  readonly year: number;
  readonly venue: string;
  readonly type: PaperType;
  readonly identifiers: Identifiers;
  readonly doiVersion?: PaperRecord['doiVersion'];
  /** Names under which people ask for the paper, best first. */
  readonly shortNames?: readonly string[];
  /** Addresses under which reading lists point to it. */
  readonly links?: readonly string[];
  /** The copies its reference list was read from. */
  readonly provenance: readonly string[];
  /** False when the printed list is known to be longer than `references`. */
  readonly referencesComplete: boolean;
  readonly references: readonly ReferenceLine[];
}

/** What a language model wrote about a paper, by key. */
export interface PaperNames {
  readonly names?: readonly string[];
  readonly links?: readonly string[];
  /** Where the source has lost capitals, or names the venue loosely. */
  readonly corrected?: Partial<Pick<PaperLine, 'title' | 'venue'>>;
  /** Where the rule over venues would be wrong. */
  readonly type?: PaperType;
  /** Where the DOI is that of another version than the copy that was read. */
  readonly doiVersion?: PaperRecord['doiVersion'];
  /** What the paper's own copy does not state and others say of it. */
  readonly identifiers?: Identifiers;
}
