/** A search by topic. */
export interface TopicQuery {
  readonly words: string;
  /** A source may return fewer where more would cost much time. */
  readonly limit: number;
  /** A source that cannot tell reviews returns none. */
  readonly onlyReviews?: boolean;
}

/** The largest page that all hosts allow. */
export const topicPageSize = 100;
