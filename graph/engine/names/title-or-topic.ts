/**
 * Decides whether the name of a paper or an author is a topic too. A lead is what the topic weighs more; one below `preference`
 * leaves the other meaning to the questions that prefer it.
 */
import { fold } from '../../model/folding.ts';
import { preference } from '../../questions/names.ts';
import type { CountedPaper } from '../../store/graph-store.ts';
import { contentWords, hasSmallWord, titlesWith } from './match-paper.ts';
import { nameWeights } from './named-things.ts';
import type { PaperMeant } from './papers-meant.ts';

/** So many other papers must mention a phrase. One with a preposition is more often a quoted title. */
const minMentions = { plain: 3, withSmallWord: 12 } as const;
const maxWords = 4;

/** A long title means the paper, however many quote it. So does one that is written as a title, with small words and capitals. */
export function mayBeTopic(text: string): boolean {
  return contentWords(fold(text)).length <= maxWords && !(hasSmallWord(text) && /\s\p{Lu}\p{Ll}\S*$/u.test(text));
}

/**
 * Undefined if the title is no topic. Questions of lineage still take a paper that leads its topic.
 * @param found the most cited papers with all words of the text
 */
export function topicLeadOverTitle(
  text: string,
  namesakes: readonly PaperMeant[],
  found: readonly CountedPaper[],
  mentions: number,
): number | undefined {
  const { paper, weight } = namesakes[0]!;
  const { citations } = paper.counts;
  const others = mentions - namesakes.length;
  if (others < minMentions[hasSmallWord(text) ? 'withSmallWord' : 'plain']) return undefined;
  // A paper that coined a name is cited by the papers that use it.
  if (!/\s/.test(text) && paper.status === 'full' && 2 * citations >= others) return undefined;
  const better = found.filter(({ counts }) => counts.citations > citations);
  const isLeading = titlesWith(text, better) === 0 && (weight === nameWeights.title || citations >= others);
  return isLeading ? preference / 2 : 1.5 * preference;
}

/** Undefined if too few papers mention the author. The topic comes first if more titles name them than they wrote. */
export function topicLeadOverAuthor(
  text: string,
  written: readonly CountedPaper[],
  found: readonly CountedPaper[],
  mentions: number,
): number | undefined {
  if (mentions < minMentions.plain) return undefined;
  const others = found.filter(({ id }) => written.every((own) => own.id !== id));
  // "GAN" is not how a name is written.
  if (/^\p{Lu}{2,}s?$/u.test(text)) return preference;
  return (titlesWith(text, others) > written.length ? preference : -preference) / 4;
}
