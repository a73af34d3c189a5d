/** Holds a graph and finds its papers and names. `graph/catalog` defines the questions that it answers. */
import type { ClustersAnswer, ClustersQuery } from '../answers/clusters.ts';
import type { ComparedLists, ListAnswer } from '../answers/list.ts';
import type { Neighbour, Paper, PaperDetails, Statement, Subgraph } from '../answers/paper.ts';
import type { Subject } from '../answers/study.ts';
import type { NeighbourDirection } from '../model/citation.ts';
import type { Concept } from '../model/concept.ts';
import type { ListSummary } from '../model/reading-list.ts';
import type { System } from '../model/system.ts';
import type { Meaning } from '../questions/names.ts';
import type { ReadOptions, Understanding } from '../questions/understand.ts';
import type { CountedPaper, GraphStore, Page } from '../store/graph-store.ts';
import type { Bibliography, CitationKeys, LibraryView, VersionEvidence } from './library-view.ts';
import type { Need } from './memory/graph-holder.ts';
import type { LoadedGraph } from './memory/loaded-graph.ts';
import type { ScopeLimits } from './memory/scope.ts';
import type { KnownConcepts } from './names/known-concepts.ts';
import type { CompareListsQuery } from './queries/compare/compare-lists.ts';
import type { NeighboursQuery } from './queries/neighbours.ts';
import type { Stats } from './queries/stats.ts';
import type { TopicQuestions } from './queries/study/stage-titles.ts';

export type Opened<A> = A & { readonly opening?: readonly Statement[] };

export interface EngineOptions {
  /** Closed with the engine. */
  readonly store: GraphStore;
  /** Where papers have their records and entries their reasons; answers leave them out without it. */
  readonly library?: LibraryView | undefined;
  /** Folder for the snapshot of the arrays and for clusters, made when absent. None: both are computed on every start. */
  readonly snapshotDir?: string;
  /** Receives a warning when the snapshot cannot be used or written; answers do not depend on it. */
  readonly onWarning?: (message: string) => void;
  /**
   * A graph with more citations than this is not held in memory; questions are then answered from the neighbourhood of the
   * papers asked about where that gives the same answer, and else refused. Default 50 million; 0: no graph is held.
   */
  readonly maxCitations?: number;
  /** What people run, and the papers it comes from. */
  readonly systems?: readonly System[];
  /** What topics and concepts are; each counts only in a graph that has its papers. */
  readonly concepts?: readonly Concept[];
  /** Titles for the stages of study plans. */
  readonly topicQuestions?: TopicQuestions;
  /** What one such neighbourhood may hold. */
  readonly scopeLimits?: ScopeLimits;
  /**
   * Finds clusters in another process, from the same store, so that this one goes on answering, until `signal` is aborted.
   * Null: cluster this graph in this process, which also happens when the other one fails.
   */
  readonly clusterElsewhere?: (query: ClustersQuery, signal: AbortSignal) => Promise<ClustersAnswer> | null;
}

/** What a query can use besides the store and the arrays. */
export interface QueryContext extends Pick<Engine, 'withOpening'> {
  readonly signal: AbortSignal | undefined;
  readonly topicQuestions: TopicQuestions | undefined;
  /** Those that have papers in this graph. */
  systems(): Promise<readonly System[]>;
  concepts(): Promise<KnownConcepts>;
  /** Keeps a costly answer until the graph changes. `make` gets a signal that is aborted when nobody waits any more. */
  cached<A>(key: object, make: (abandoned: AbortSignal) => Promise<A>): Promise<A>;
  /** Finds clusters one query at a time, in another process where there is one. */
  clusters(loaded: LoadedGraph, query: ClustersQuery, signal: AbortSignal | undefined): Promise<ClustersAnswer>;
}

/**
 * Every `id` may be ours, an alias, a DOI or an arXiv id in any usual spelling; an unknown one throws `not-found`. Aborting a
 * `signal` ends the work on a question at its next step; the answer then rejects with the signal's reason.
 */
export interface Engine {
  readonly store: GraphStore;
  paper(id: string): Promise<PaperDetails>;
  /** What two reading lists share, where they part, and on what both rest. */
  compareLists(query: Pick<CompareListsQuery, 'lists'> & Partial<CompareListsQuery>): Promise<ComparedLists>;
  /** A reading list as the bibliography that its owner wrote; null for other lists, and without the library. */
  bibliography(list: string): Bibliography | null;
  /** What the library knows of the versions of papers, by id; nothing without a library. */
  versionEvidence(ids: readonly string[]): ReadonlyMap<string, VersionEvidence>;
  /** Absent without a library. */
  readonly keys?: CitationKeys | undefined;
  /** Papers as they are stored, in the given order, each once; for exports. */
  storedPapers(ids: readonly string[]): Promise<readonly CountedPaper[]>;
  search(query: string, limit: number): Promise<readonly Paper[]>;
  neighbours(id: string, direction: NeighbourDirection, options: NeighboursQuery): Promise<Page<Neighbour>>;
  subgraph(ids: readonly string[]): Promise<Subgraph>;
  /** What the words may mean, the likeliest first; words that mean nothing here throw `not-found`. */
  subjects(text: string, signal?: AbortSignal): Promise<readonly [Subject, ...Subject[]]>;
  /** The same with the weight of each meaning; empty for words that mean nothing here. */
  meanings(text: string): Promise<readonly Meaning[]>;
  /** The typed question behind a question in words, with its names resolved in this graph. */
  understand(text: string, options: ReadOptions, signal?: AbortSignal): Promise<Understanding>;
  /** Answers from the graph's arrays, or from the part that `need` describes; again if the store changes meanwhile. */
  onGraph<A>(
    need: Need,
    answer: (loaded: LoadedGraph, context: QueryContext) => Promise<A>,
    signal?: AbortSignal,
  ): Promise<A>;
  /** Adds to an answer what its subjects are, where that is known. */
  withOpening<A extends object>(answer: A, subjects: readonly Subject[]): Promise<Opened<A>>;
  lists(): Promise<readonly ListSummary[]>;
  list(id: string): Promise<ListAnswer>;
  stats(): Promise<Stats>;
  /** Loads the arrays now instead of on the first question that needs them. */
  warmUp(): Promise<{ readonly papers: number; readonly citations: number }>;
  /** Waits for a snapshot being written, then closes the store; safe to call twice. */
  close(): Promise<void>;
}
