/** A topic is the papers that speak of it. Their words decide; labels and a concept's sources are further evidence. */
import { type CitationGraph, isStub, timesCited } from '../arrays/citation-graph.ts';
import { areCurated, type PaperFacts } from '../facts/paper-facts.ts';
import { namesTool } from '../facts/tool-words.ts';
import { carriedTopic } from '../similarity/carried-topic.ts';
import type { WordMatch } from './match-words.ts';

export interface Topic {
  /** The papers that speak of it, best first, with weights up to 1. */
  readonly members: ReadonlyMap<number, number>;
  /** The same weights for more papers, stubs too. */
  readonly about: ReadonlyMap<number, number>;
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
  const scores = new Map(match.ranked.filter(([paper]) => isComplete(paper) || needsPartial));
  const add = (paper: number, weight: number) => scores.set(paper, (scores.get(paper) ?? 0) + weight);
  for (const paper of sources) add(paper, label.main);
  for (const paper of carried?.papers ?? []) add(paper, carried!.isMainOf(paper) ? label.main : label.other);
  const ranked = [...scores].sort((a, b) => b[1] - a[1]);
  const top = isCurated ? label.main : ranked[0]?.[1];
  const about = new Map(ranked.map(([paper, score]) => [paper, Math.min(1, score / top!)]));
  const records = [...about].filter(([paper]) => !isStub(graph, paper) || sources.includes(paper));
  const members = new Map(
    (records.length > 0 ? records : [...about]).slice(0, match.breadth >= wholeField ? undefined : maxMembers),
  );
  return { members, about, breadth: match.breadth, isCurated, isOnTools: namesTool(text) };
}

/** Makes a topic of an author's papers, a section's or the like. */
export function topicOfPapers(papers: readonly number[]): Topic {
  const members = new Map(papers.map((paper) => [paper, 1]));
  return { members, about: members, breadth: 0, isCurated: true, isOnTools: true };
}
