/** What a check says of a list. */
export const findingKinds = [
  'retracted',
  'published',
  'dead-link',
  'moved-link',
  'repeated',
  'other-paper',
  'wrong-year',
  'misspelt-title',
  'wrong-authors',
  'wrong-venue',
  'wrong-identifier',
  'unresolved',
  'missing',
] as const;
export type FindingKind = (typeof findingKinds)[number];

export interface Finding {
  readonly kind: FindingKind;
  /** From 1; null for what the list lacks. */
  readonly line: number | null;
  /** What it is about: the title of a paper, an address. */
  readonly subject: string;
  /** What was found, and who says so. */
  readonly reason: string;
  /** `certain`: a source says so. `likely`: several signs agree. `open`: a person has to look. */
  readonly certainty: 'certain' | 'likely' | 'open';
  /** What to do; null when only a person can tell. */
  readonly proposal: string | null;
  /** The same as a change of the list's text; empty when the text does not show where. */
  readonly edits: readonly Edit[];
}

/** How many entries that name papers had each outcome. */
export interface CheckSummary {
  /** A record has the entry's title, authors, year, venue and identifier, as far as both state them. */
  readonly confirmed: number;
  readonly differing: number;
  /** Every source answered, and none has the paper. */
  readonly notFound: number;
  readonly notChecked: number;
}

/** On one line, `find` becomes `put`; `find` stands there once. A line without anything left goes. */
export interface Edit {
  /** From 1. */
  readonly line: number;
  readonly find: string;
  readonly put: string;
}
