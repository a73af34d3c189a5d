/** A topic is the papers that speak of it. Their words decide; labels and a concept's sources are further evidence. */

import { addCount } from '../../model/group-by.ts';
import { type CitationGraph, citersOf, isStub, timesCited } from '../arrays/citation-graph.ts';
import type { PaperWeight } from '../arrays/weighted-papers.ts';
import { areCurated, type PaperFacts } from '../facts/paper-facts.ts';
import { namesTool } from '../facts/tool-words.ts';
import { carriedTopic } from '../similarity/carried-topic.ts';
import { countRecords, type WordMatch } from './match-words.ts';

export interface Topic {
  /** The papers that speak of it, best first, with weights up to 1. */
  readonly members: ReadonlyMap<number, number>;
  /** The same weights for more papers, stubs too. */
  readonly about: ReadonlyMap<number, number>;
  /** Where few papers have all its words: the weights of all that have some, from which a long reading list is completed. */
  readonly related?: ReadonlyMap<number, number>;
  /** See `WordMatch`. */
  readonly titled: ReadonlyMap<number, number>;
  /** Only of a thin topic: how many papers are really about it. */
  readonly onTopic?: number;
  /** The share of the collection that is on it. */
  readonly breadth: number;
  /** Whether its papers were chosen one by one, so that a paper's absence says that it is on something else. */
  readonly isCurated: boolean;
  /** Whether it is about tools or data sets. */
  readonly isOnTools: boolean;
}

const maxMembers = 200;
/** A topic of this share of the collection keeps all its ranked papers: the best few would be a chance corner of it. */
const wholeField = 0.3;
/** What a label adds to the score of the words, which is at most 1. A classifier's labels are less sure than the demo's. */
const labelWeights = { curated: { main: 10, other: 4 }, classified: { main: 1, other: 0.5 } } as const;
/** A topic with this many papers that have all its words needs none that have only some. */
const enoughComplete = 30;
/** A topic is thin if fewer records are about it, unless three times as many cited works are. */
export const minOnTopic = 6;
/** The papers that cite those of a thin topic join it, with this weight for a single citation. */
const citerWeight = 0.4;

/** @param sources the papers that a concept of this name gives */
export function topicOf(
  graph: CitationGraph,
  facts: Pick<PaperFacts, 'topics' | 'notes'>,
  text: string,
  match: WordMatch,
  sources: readonly number[] = [],
): Topic {
  const carried = carriedTopic({ ...facts, ids: graph.ids, citationCount: (paper) => timesCited(graph, paper) }, text);
  const isCurated = sources.length > 0 || (carried !== undefined && areCurated(facts, carried.papers));
  const label = labelWeights[isCurated ? 'curated' : 'classified'];
  const isComplete = (paper: number): boolean => match.coverage.get(paper)! > 0.999;
  const complete = match.ranked.filter(([paper]) => isComplete(paper) && !isStub(graph, paper));
  const needsPartial = !isCurated && complete.length < enoughComplete;
  const near = match.ranked.filter(([paper]) => isComplete(paper) || (needsPartial && match.isNear(paper)));
  const scores = new Map(near.length > 0 || isCurated ? near : match.ranked);
  const add = (paper: number, weight: number) => addCount(scores, paper, weight);
  for (const paper of sources) add(paper, label.main);
  for (const paper of carried?.papers ?? []) add(paper, carried!.isMainOf(paper) ? label.main : label.other);
  const own = [...new Set([...reallyAbout(match, complete), ...(carried?.papers ?? [])])];
  const isThin = !isCurated && countRecords(graph, own) < minOnTopic && own.length < 3 * minOnTopic;
  if (isThin)
    for (const paper of own)
      for (const citing of citersOf(graph, paper)) add(citing, citerWeight / Math.sqrt(timesCited(graph, paper)));
  const ranked = [...scores].sort((a, b) => b[1] - a[1]);
  const top = isCurated ? label.main : ranked[0]?.[1];
  const about = new Map(ranked.map(([paper, score]) => [paper, Math.min(1, score / top!)]));
  const records = [...about].filter(([paper]) => !isStub(graph, paper) || sources.includes(paper));
  const members = new Map(
    (records.length > 0 ? records : [...about]).slice(0, match.breadth >= wholeField ? undefined : maxMembers),
  );
  return {
    members,
    about,
    ...(isThin ? { onTopic: own.length } : {}),
    ...(needsPartial && carried === undefined ? { related: new Map(match.ranked) } : {}),
    titled: match.titled,
    breadth: match.breadth,
    isCurated,
    isOnTools: namesTool(text),
  };
}

/** Returns the papers that have all words in their title, or the phrase in more than passing. */
function reallyAbout({ found, words, titled }: WordMatch, complete: readonly PaperWeight[]): number[] {
  const { papers, inHead, inAbstract } = found.phrase;
  // A description is in no text word for word.
  if (papers.length === 0 && words.length > 2) return complete.map(([paper]) => paper);
  return [...titled.keys(), ...papers.filter((_, at) => inHead[at]! > 0 || inAbstract[at]! > 1)];
}

/** Makes a topic of an author's papers, a section's or the like. */
export function topicOfPapers(papers: readonly number[]): Topic {
  const members = new Map(papers.map((paper) => [paper, 1]));
  return {
    members,
    about: members,
    titled: new Map(),
    breadth: 0,
    isCurated: true,
    isOnTools: true,
  };
}
