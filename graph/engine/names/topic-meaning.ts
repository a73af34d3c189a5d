/** Decides whether some words are a topic of this graph, though nobody gave that name to one. */
import type { Subject } from '../../answers/study.ts';
import { distinctWords } from '../../lineage/facts/title-words.ts';
import { searchWords } from '../../model/folding.ts';
import type { Meaning } from '../../questions/names.ts';
import type { CountedPaper } from '../../store/graph-store.ts';
import { titlesWith } from './match-paper.ts';
import { nameWeights } from './named-things.ts';
import type { TitleIndex } from './title-index.ts';

export const mostPapers = 5000;
/** Titles that must have a phrase before it is a topic. */
export const leastTitles = 3;
/** A phrase is common if this many of the searched titles have it. */
export const manyTitles = 20;

/** The most cited papers that have all the words. */
export type PapersWith = (words: readonly string[]) => Promise<readonly CountedPaper[]>;

export class TopicMeaning {
  readonly #index: TitleIndex;
  readonly #papersWith: PapersWith;

  constructor(index: TitleIndex, papersWith: PapersWith) {
    this.#index = index;
    this.#papersWith = papersWith;
  }

  /** A phrase that several titles have is a topic, whether papers carry its name or not: "vector clocks". */
  async asTopic(text: string, least = leastTitles): Promise<readonly Meaning[]> {
    const papers = await this.#papersWith(searchWords(text));
    if (titlesWith(text, papers) < least && (await this.#formsOf(text)) < least) return [];
    const ids = await this.#index.papersOfWords(text);
    const subject: Subject = { text, kind: 'topic', papers: ids.slice(0, mostPapers) };
    return ids.length === 0
      ? []
      : [{ subject, isExact: false, weight: nameWeights.words, year: null, isFromWords: true }];
  }

  /** "Diffusion models" is a topic, though the title of a survey begins so. One word is a name, however many titles have it. */
  async asCommonPhrase(text: string): Promise<readonly Meaning[]> {
    if (!/\s/.test(text)) return [];
    const topic = await this.asTopic(text, manyTitles);
    return topic.map((meaning) => ({ ...meaning, isExact: true, weight: nameWeights.title }));
  }

  /** Counts titles with another form of the phrase. The index drops stop words, so a text that has some would match too much. */
  async #formsOf(text: string): Promise<number> {
    return distinctWords(text).length === searchWords(text).length ? this.#index.countPhrase(text) : 0;
  }
}
