/** A search by topic. */
export interface TopicQuery {
  /** May have the operators and phrases of `parseTerms` if the source has the capability `searchesForAllWords`; else plain words. */
  readonly words: string;
  /** A source may return fewer where more would cost much time. */
  readonly limit: number;
  /** A source that cannot tell reviews returns none. */
  readonly onlyReviews?: boolean;
  /** The most cited works that have the words as a phrase. A source that cannot sort by citations returns none. */
  readonly mostCited?: boolean;
  /** See `ApiRequest.onWait`. */
  readonly onWait?: (seconds: number) => void;
}

/** The largest page that all hosts allow. */
export const topicPageSize = 100;
