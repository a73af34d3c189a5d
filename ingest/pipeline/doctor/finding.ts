/** What `stemma doctor` has to say about one thing. */
export interface Finding {
  /** `open`: something is wrong, or missing; `mended`: it was, and is no more; `note`: worth knowing, and no fault. */
  readonly state: 'open' | 'mended' | 'note';
  /** What was found, in sentences for people. */
  readonly found: string;
  /** What to do about it; null: nothing. */
  readonly advice: string | null;
}
