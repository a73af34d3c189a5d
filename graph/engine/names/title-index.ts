/** What the words of all titles tell, where they are held: it spares most questions to the store's full text. */
import type { Subject } from '../../answers/study.ts';
import { isStub } from '../../lineage/arrays/citation-graph.ts';
import { knownWords, papersWithWords } from '../../lineage/facts/title-words.ts';
import { standingFor } from '../../lineage/study/topic-choice.ts';
import { matchWords } from '../../lineage/topics/match-words.ts';
import type { TopicFit } from '../../lineage/topics/topic-fit.ts';
import { searchWords } from '../../model/folding.ts';
import { labelOf } from '../../model/paper-label.ts';
import type { CountedPaper, GraphStore } from '../../store/graph-store.ts';
import type { LibraryView } from '../library-view.ts';
import type { LoadedGraph } from '../memory/loaded-graph.ts';
import { toPaper } from '../papers/to-paper.ts';
import { labelIndex, withLabels } from '../papers/with-labels.ts';
import { titlesWith } from './match-paper.ts';
import { topicOfWords } from './topic-papers.ts';
import { findLabel } from './unique-labels.ts';

export interface FoundTopic extends TopicFit {
  readonly isCurated: boolean;
  /** Ids of the papers that match best. */
  readonly best: (count: number) => readonly string[];
  /** Ranks its papers, which takes longer than finding them. */
  readonly papers: () => Promise<Pick<Subject, 'papers' | 'keyWorks' | 'thin' | 'onTopic'>>;
}

export interface TitleIndex {
  /** Undefined if no paper has any of the words. */
  readonly topic: (text: string) => Promise<FoundTopic | undefined>;
  /** Papers whose titles have all words of the text; none when there are more than `most`. */
  readonly papersTitled: (text: string, most: number) => Promise<readonly string[]>;
  /** See `findLabel`. */
  readonly labelled: (text: string) => Promise<{ id: string; name: string } | undefined>;
  /** Ids of the records that match some words best, even if they are no topic. */
  readonly matching?: (text: string, count: number) => Promise<readonly string[]>;
  /** The label that leads back to a paper. */
  readonly label: (paper: CountedPaper) => Promise<string | undefined>;
  /** The years that references to a work print, which for a book are those of its editions. */
  readonly citedYears?: (id: string) => readonly (number | null)[];
  /** Whether some title has the word. */
  readonly hasWord: (word: string) => Promise<boolean>;
}

export const noIndex: TitleIndex = {
  topic: async () => undefined,
  papersTitled: async () => [],
  labelled: async () => undefined,
  label: async () => undefined,
  hasWord: async () => false,
};

/** Of a graph that is not held: a topic is the most cited papers that have its words in their titles. */
export function fullTextIndex(store: GraphStore): TitleIndex {
  const topic = async (text: string): Promise<FoundTopic | undefined> => {
    const ids = await store.searchCandidates(searchWords(text), { mode: 'all', limit: papersOfTopic });
    if (ids.length === 0) return undefined;
    const mentions = titlesWith(text, [...(await store.papers(ids)).values()]);
    return {
      mentions,
      fit: mentions >= minTitles ? 'phrase' : 'none',
      isCurated: false,
      best: (count) => ids.slice(0, count),
      papers: async () => ({ papers: ids }),
    };
  };
  return { ...noIndex, topic };
}

const papersOfTopic = 40;
const minTitles = 3;

/** Runs an answer on the arrays as they are now. */
export type OnWholeGraph = <T>(answer: (loaded: LoadedGraph) => Promise<T>) => Promise<T>;

export function titleIndex(onWhole: OnWholeGraph, library?: LibraryView): TitleIndex {
  return {
    matching: (text, count) =>
      onWhole(async ({ graph, facts }) => {
        const records = matchWords(graph, (await facts([])).texts, text).ranked.filter(
          ([paper]) => !isStub(graph, paper),
        );
        return records.slice(0, count).map(([paper]) => graph.ids.at(paper));
      }),
    citedYears: (id) =>
      library
        ?.versionEvidence([id])
        .get(id)
        ?.references.map(({ year }) => year) ?? [],
    label: (paper) =>
      onWhole(async (loaded) => labelOf((await withLabels(loaded, [toPaper(paper, paper.counts)]))[0]!)),
    topic: (text) => onWhole((loaded) => findTopic(loaded, text)),
    papersTitled: (text, most) =>
      onWhole(async ({ graph, facts }) => {
        const papers = papersWithWords((await facts([])).contents, text);
        return papers.length > most ? [] : Array.from(papers, (paper) => graph.ids.at(paper));
      }),
    labelled: (text) =>
      onWhole(async (loaded) => {
        const found = findLabel(await labelIndex(loaded), text);
        return found && { id: loaded.graph.ids.at(found.paper), name: found.name };
      }),
    hasWord: (word) => onWhole(async ({ facts }) => knownWords((await facts([])).titles, word).length > 0),
  };
}

/** So few papers stand for their topic themselves. */
const fewMembers = 8;

async function findTopic({ graph, facts: factsOf }: LoadedGraph, text: string): Promise<FoundTopic | undefined> {
  const facts = await factsOf([]);
  const topic = topicOfWords(graph, facts, text);
  const members = [...topic.members.keys()];
  const idsOf = (papers: readonly number[]): string[] => papers.map((paper) => graph.ids.at(paper));
  const papers = async () => {
    const key = members.length > fewMembers ? standingFor(graph, facts, topic) : [];
    return {
      papers: idsOf([...new Set([...key, ...members])]),
      ...(key.length > 0 ? { keyWorks: key.length } : {}),
      ...(topic.onTopic === undefined ? {} : { thin: true as const, onTopic: topic.onTopic }),
    };
  };
  const { mentions, fit, isCurated } = topic;
  const best = (count: number) => idsOf(members.slice(0, count));
  return members.length === 0 ? undefined : { mentions, fit, isCurated, best, papers };
}
