/** What the words of all titles tell, where they are held: it spares most questions to the store's full text. */
import { knownWords, papersWithWords } from '../../lineage/facts/title-words.ts';
import { papersWithPhrase } from '../../lineage/facts/word-forms.ts';
import { searchWords } from '../../model/folding.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import type { LoadedGraph } from '../memory/loaded-graph.ts';
import { labelIndex } from '../papers/with-labels.ts';
import { wordsAsTopic } from './topic-papers.ts';
import { findLabel } from './unique-labels.ts';

export interface TitleIndex {
  /** Papers that some words lead to, the most typical first. */
  readonly papersOfWords: (text: string) => Promise<readonly string[]>;
  /** Papers whose titles have all words of the text; none when there are more than `most`. */
  readonly papersTitled: (text: string, most: number) => Promise<readonly string[]>;
  /** Counts the titles that have the phrase in any form of its words. */
  readonly countPhrase: (text: string) => Promise<number>;
  /** See `findLabel`. */
  readonly labelled: (text: string) => Promise<{ id: string; name: string } | undefined>;
  /** Whether some title has the word. */
  readonly hasWord: (word: string) => Promise<boolean>;
}

export const noIndex: TitleIndex = {
  papersOfWords: async () => [],
  papersTitled: async () => [],
  countPhrase: async () => 0,
  labelled: async () => undefined,
  hasWord: async () => false,
};

/** Of a graph that is not held: a topic is what has its words. */
export function fullTextIndex(store: GraphStore): TitleIndex {
  const papersOfWords = (text: string) =>
    store.searchCandidates(searchWords(text), { mode: 'all', limit: papersOfTopic });
  return { ...noIndex, papersOfWords };
}

const papersOfTopic = 40;

/** Runs an answer on the arrays as they are now. */
export type OnWholeGraph = <T>(answer: (loaded: LoadedGraph) => Promise<T>) => Promise<T>;

export function titleIndex(onWhole: OnWholeGraph): TitleIndex {
  return {
    papersOfWords: (text) => onWhole((loaded) => wordsAsTopic(loaded, text)),
    papersTitled: (text, most) =>
      onWhole(async ({ graph, facts }) => {
        const papers = papersWithWords((await facts([])).contents, text);
        return papers.length > most ? [] : Array.from(papers, (paper) => graph.ids.at(paper));
      }),
    countPhrase: (text) => onWhole(async ({ facts }) => papersWithPhrase((await facts([])).contents, text).length),
    labelled: (text) =>
      onWhole(async (loaded) => {
        const found = findLabel(await labelIndex(loaded), text);
        return found && { id: loaded.graph.ids.at(found.paper), name: found.name };
      }),
    hasWord: (word) => onWhole(async ({ facts }) => knownWords((await facts([])).titles, word).length > 0),
  };
}
