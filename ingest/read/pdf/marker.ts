/** An entry of the reference list, as far as the text can cite it. */
export interface Cited {
  readonly label?: string | undefined;
  readonly raw: string;
  readonly title: string | null;
  readonly authors: readonly string[];
  readonly year: number | null;
}

/** A citation in the text, such as "[3, 7]" or "Lamport (1978)". */
export interface Marker {
  readonly start: number;
  readonly end: number;
  /** Positions in the reference list, from 0. */
  readonly cited: readonly number[];
}
