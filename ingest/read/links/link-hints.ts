/** What a link's address suggests about the paper behind it without proving it. */
export interface LinkHints {
  readonly venue?: string;
  readonly year?: number;
  /** A DOI that the link suggests. It marks the link as a paper's, but is too often another work's to be looked up. */
  readonly doiCandidate?: string;
}
