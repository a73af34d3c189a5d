import { fold } from '../model/folding.ts';
import type { StoredPaper } from '../model/paper.ts';

/** The words by which both stores find a paper. */
export function searchText({ title, shortNames, authors, year, venue }: StoredPaper): string {
  return fold([title, ...shortNames, ...authors.map(({ name }) => name), venue ?? '', year ?? ''].join(' '));
}
