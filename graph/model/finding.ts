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

/** On one line, `find` becomes `put`; `find` stands there once. A line without anything left goes. */
export interface Edit {
  /** From 1. */
  readonly line: number;
  readonly find: string;
  readonly put: string;
}
