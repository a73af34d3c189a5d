/** The bounds of all questions, the same for the page, the command line and HTTP. */

/** Longer texts are refused; each word costs some look-ups. */
export const maxRequestWords = 200;

/** Steps, papers of one answer, ids of one question, papers of one page. */
export const bounds = { depth: 1000, limit: 5000, ids: 5000, page: 1000 } as const;
