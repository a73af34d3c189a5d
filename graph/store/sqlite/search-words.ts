/** Finds papers by the beginnings of the words in their titles, names, authors and venues. */
import { searchWords } from '../../model/folding.ts';
import { addTo } from '../../model/group-by.ts';
import type { Connection } from '../../sqlite/connection.ts';
import { idList } from '../../sqlite/documents.ts';
import { readVersion } from './apply.ts';

/** Lists the words of the full-text index. */
export const openWords = `CREATE VIRTUAL TABLE temp.words_there USING fts5vocab ('main', 'paper_words', 'instance')`;

export function findCandidates(
  connection: Connection,
  words: readonly string[],
  { mode, limit }: { mode: 'all' | 'any'; limit: number },
): string[] {
  // Folded once more: whatever comes in, what goes into the query has no character that its syntax knows.
  const folded = [...new Set(words.flatMap((word) => searchWords(word)))];
  if (folded.length === 0) return [];
  const terms = mode === 'all' && folded.length > 1 ? termsFor(connection, folded) : folded.map(asPrefix);
  const query = terms.join(mode === 'all' ? ' AND ' : ' OR ');
  return connection.all<[string]>(mostCitedHits, [query, limit]).map(([id]) => id);
}

/** Reads the rows of all hits only if the often cited ones do not fill the limit. */
const mostCitedHits = `WITH
  hits AS MATERIALIZED (SELECT rowid AS n FROM paper_words WHERE paper_words MATCH ?1),
  often AS MATERIALIZED (
    SELECT p.n, p.citation_count AS times FROM hits CROSS JOIN papers AS p INDEXED BY papers_often_cited ON p.n = hits.n
    WHERE p.citation_count >= 4),
  least AS MATERIALIZED (SELECT times FROM often ORDER BY times DESC LIMIT 1 OFFSET ?2 - 1),
  best AS (
    SELECT n FROM often WHERE times >= (SELECT times FROM least)
    UNION ALL SELECT n FROM hits WHERE NOT EXISTS (SELECT 1 FROM least))
  SELECT p.id FROM best CROSS JOIN papers AS p ON p.n = best.n ORDER BY p.citation_count DESC, p.id LIMIT ?2`;

const asPrefix = (word: string) => `"${word}"*`;

/** Keeps the terms of recent words until the graph changes: the readings of one question share most of their words. */
const recent = new WeakMap<Connection, { readonly version: number; readonly terms: Map<string, string> }>();
const mostRecent = 1000;

function termsFor(connection: Connection, words: readonly string[]): string[] {
  const version = readVersion(connection);
  const kept = recent.get(connection);
  const terms = kept?.version === version && kept.terms.size < mostRecent ? kept.terms : new Map<string, string>();
  recent.set(connection, { version, terms });
  const unknown = words.filter((word) => !terms.has(word));
  const whole = wholeWords(connection, unknown);
  for (const word of unknown) terms.set(word, `(${whole.get(word)?.join(' OR ') ?? asPrefix(word)})`);
  return words.map((word) => terms.get(word)!);
}

/** Beginnings up to this length have an index of their own. */
const indexedLength = 3;
/** Looked up for one beginning; where there are more, SQLite has to find them. */
const mostWords = 5;

/**
 * The words that have each beginning, quoted, where they are few. SQLite merges the papers of all words with a beginning before it
 * looks at what else is asked for, which takes milliseconds for a frequent one; of whole words it reads only the papers that matter.
 */
function wholeWords(connection: Connection, beginnings: readonly string[]): Map<string, string[]> {
  const rows = connection.all<[string, string]>(
    `WITH RECURSIVE there (beginning, word, place) AS (
       SELECT value, (SELECT term FROM temp.words_there WHERE term >= value LIMIT 1), 1 FROM json_each(?)
       UNION ALL
       SELECT beginning, (SELECT term FROM temp.words_there WHERE term >= word || char(1) LIMIT 1), place + 1
         FROM there WHERE substr(word, 1, length(beginning)) = beginning AND place <= ${mostWords})
     SELECT beginning, word FROM there WHERE substr(word, 1, length(beginning)) = beginning`,
    [idList(beginnings.filter(({ length }) => length > indexedLength))],
  );
  const words = new Map<string, string[]>();
  for (const [beginning, word] of rows) addTo(words, beginning, `"${word}"`);
  return new Map([...words].filter(([, { length }]) => length <= mostWords));
}
