/** Matches typed words against papers that are at hand, without the store's search. */
import { fold, searchWords } from './folding.ts';

interface Searched {
  readonly title: string;
  readonly shortName?: string | undefined;
  readonly authors: readonly { readonly name: string }[];
  readonly venue: string | null;
  readonly year: number | null;
}

/** Whether each word of the query begins a word of the title, short name, authors, venue or year, ignoring case and accents. */
export function hasWords({ title, shortName, authors, venue, year }: Searched, query: string): boolean {
  const words = searchWords(query);
  if (words.length === 0) return true;
  const text = ` ${fold([title, shortName, venue, year, ...authors.map(({ name }) => name)].join(' '))}`;
  return words.every((word) => text.includes(` ${word}`));
}
