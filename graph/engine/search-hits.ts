/** Papers to show in place of an answer, for words that are no question. */
import type { Paper } from '../answers/paper.ts';
import { searchWords } from '../model/folding.ts';
import type { Engine } from './engine.ts';

const maxHits = 5;

/** Best first. A search also finds papers with one word of many, or a word's beginning; a hit has half of the words. */
export async function searchHits(engine: Pick<Engine, 'search'>, text: string): Promise<readonly Paper[]> {
  const wanted = [...new Set(searchWords(text).map(singular))];
  const isHit = ({ title, shortName = '', authors, year }: Paper): boolean => {
    const own = searchWords([title, shortName, ...authors.map(({ name }) => name), year ?? ''].join(' ')).map(singular);
    return 2 * wanted.filter((word) => own.includes(word)).length >= wanted.length;
  };
  if (wanted.length === 0) return [];
  return (await engine.search(wanted.join(' '), 4 * maxHits)).filter(isHit).slice(0, maxHits);
}

function singular(word: string): string {
  return word.length > 3 ? word.replace(/s$/, '') : word;
}
