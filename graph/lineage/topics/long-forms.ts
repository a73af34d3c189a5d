/** Makes an acronym and its long form one topic, where the texts of the graph agree on what the acronym means. */
import { groupBy } from '../../model/group-by.ts';
import { singular } from '../../model/words.ts';
import { findFirstHalf, papersOfName, writtenName } from '../facts/name-index.ts';
import { type Abbreviation, findTerms } from './find-terms.ts';
import { longFormKey, type PaperTexts } from './paper-texts.ts';

/** Of the papers that use an acronym, this share must define it. Else it is an ordinary word, such as "map". */
const minDefining = 0.04;
const maxLongWords = 8;

/** Returns the words that an acronym stands for in most definitions; undefined for any other word. */
export function longFormOf(texts: PaperTexts, word: string): string[] | undefined {
  const all = otherHalves(texts, singular(word), 'for');
  const [most] = [...groupBy(all, (long) => longFormKey(long.split(' '))).values()].sort((a, b) => b.length - a.length);
  if (most === undefined || 2 * most.length <= all.length) return undefined;
  return most.length < minDefining * findTerms(texts, [word]).phrase.papers.length ? undefined : most[0]!.split(' ');
}

/** Replaces each acronym with its long form, and finds the runs of words that have an acronym. */
export function spelledOut(texts: PaperTexts, typed: readonly string[]): { words: string[]; acronyms: Abbreviation[] } {
  const words = typed.flatMap((word) => longFormOf(texts, word) ?? word);
  const acronyms: Abbreviation[] = [];
  for (let first = 0; first < words.length; first++) {
    for (let last = first + 1; last < Math.min(words.length, first + maxLongWords); last++) {
      const key = longFormKey(words.slice(first, last + 1));
      for (const short of new Set(otherHalves(texts, key, 'as'))) {
        if (longFormKey(longFormOf(texts, short) ?? []) === key) acronyms.push({ short, first, last });
      }
    }
  }
  return { words, acronyms };
}

/** One for each paper that has such a name. */
function otherHalves({ acronyms }: PaperTexts, text: string, joiner: string): string[] {
  return findFirstHalf(acronyms, text, joiner).flatMap((name) => {
    const other = writtenName(acronyms, name).split(` ${joiner} `)[1]!;
    return Array.from(papersOfName(acronyms, name), () => other);
  });
}
