/** Names a field after its papers, where a file's name says nothing: "savedrecs", "export (3)". Pure. */

import { addCount } from '../../graph/model/group-by.ts';
import { stopWords } from '../../graph/model/words.ts';
import { type AddedList, groupsOf } from './added-lines.ts';

/** The weights of phrases of one, two and three words. Longer phrases are rarer and say more, so each occurrence counts more. */
const weights = [1, 2.2, 2.8];

/** Returns the title of a single list that a person gave it, else the phrase that most titles of the papers share. */
export function fieldName(lists: readonly AddedList[]): string {
  const { given, read } = lists[0]!;
  const title = read?.title ?? given.name;
  const isMadeUp =
    given.bytes !== undefined || given.adds === true ? given.name.startsWith(title) : /^Added on /.test(title);
  if (lists.length === 1 && !isMadeUp) return title;
  const titles = lists.flatMap((list) => groupsOf(list).found.map(({ paper }) => paper.title));
  return commonPhrase(titles) ?? titles[0] ?? title;
}

/** Undefined if the titles share no word. */
export function commonPhrase(titles: readonly string[]): string | undefined {
  const counts = new Map<string, number>();
  for (const title of titles) {
    const words = title.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
    const phrases = words.flatMap((_, at) => weights.map((_, more) => words.slice(at, at + more + 1)));
    const telling = phrases.filter((phrase) =>
      phrase.every((word) => !stopWords.has(word) && !/^(?:based|.|\d+)$/.test(word)),
    );
    for (const phrase of new Set(telling.map((each) => each.join(' ')))) addCount(counts, phrase);
  }
  const score = ([phrase, count]: [string, number]) => count * weights[phrase.split(' ').length - 1]!;
  return [...counts].filter(([, count]) => count > 1).sort((a, b) => score(b) - score(a))[0]?.[0];
}
