/**
 * What both stores promise. A behaviour that is not written here, and tested in `test/contract/graph-store.contract.ts`,
 * does not exist. A store of the graph keeps what questions need and nothing else; the evidence is the library's
 * (`ingest/library`), from which a graph can be filled again at any time. Identity, merging and lineage are decided above.
 */
import type { Citation, NeighbourDirection } from '../model/citation.ts';
import type { Alias, PaperCounts, StoredPaper } from '../model/paper.ts';
import type { ListSummary, ReadingList, StoredEntry } from '../model/reading-list.ts';
import type { System } from '../model/system.ts';

/** A stored paper with its counts inside this graph. */
export type CountedPaper = StoredPaper & { readonly counts: PaperCounts };

/** A line of a list with its links and what it means; why it does is the library's. */
export type ListLine = Omit<StoredEntry, 'evidence'>;

export interface ListContents {
  readonly list: Pick<ReadingList, 'id' | 'title' | 'url'>;
  /** In the order of the text. */
  readonly entries: readonly ListLine[];
}

/** A line that means something else now. Its text, links and place are as they were. */
export interface ChangedLine {
  readonly list: string;
  /** From 0. */
  readonly position: number;
  readonly line: ListLine;
}

/** How far a graph has followed a library. */
export interface GraphOrigin {
  /** The library's own id. */
  readonly library: string;
  /** The number of the last change of the library that is in the graph. */
  readonly change: number;
}

/**
 * One transaction's worth of changes, applied in the order of the fields. Removals come first, so that a paper may give
 * its id to another in one step.
 */
export interface GraphChanges {
  /** Everything goes, the origin too; the change counter stays, and grows. */
  readonly clear?: boolean;
  /**
   * The paper `from` is known as `to` now. Where no paper `to` exists, it takes that id; else its citations in both directions
   * go over to `to`, and it goes. A citation that both had keeps the sources of both; one from `to` to itself goes. Unknown
   * papers are passed over. One after the other, in this order.
   */
  readonly moves?: readonly { readonly from: string; readonly to: string }[];
  /** Ids; the paper, its citations in both directions and the aliases that lead to it go. Unknown ids are ignored. */
  readonly removePapers?: readonly string[];
  /** List ids; the list with its entries goes. */
  readonly removeLists?: readonly string[];
  /** Each row replaces what was there under its id. */
  readonly papers?: readonly StoredPaper[];
  /**
   * Ids of papers whose aliases and references are given whole: aliases that lead to them and papers that they cite, and that
   * stand neither in `aliases` nor in `citations`, go.
   */
  readonly whole?: readonly string[];
  /** Each replaces what was there under its alias; the paper must exist (here or in the store). */
  readonly aliases?: readonly Alias[];
  /** Both papers must exist. Sources and influence replace the former ones. */
  readonly citations?: readonly Citation[];
  /** A list is replaced whole. Entries may name papers that do not exist. */
  readonly lists?: readonly ListContents[];
  /** Each replaces the line at its position; unknown lists and positions are passed over. */
  readonly lines?: readonly ChangedLine[];
  /** All systems: they replace those that were there. They may name papers that do not exist. */
  readonly systems?: readonly System[];
  /** Kept as it is; a change of the origin alone is no change of the graph. */
  readonly origin?: GraphOrigin;
}

export interface ChangeCounts {
  readonly created: number;
  readonly updated: number;
  readonly removed: number;
  /** Rows that were there already, just so. */
  readonly unchanged: number;
}

export interface ApplyResult {
  readonly papers: ChangeCounts;
  readonly citations: ChangeCounts;
  /** The store's change counter after this call. It grew if and only if something changed. */
  readonly version: number;
}

export interface StoreStats {
  readonly papers: number;
  readonly full: number;
  readonly stubs: number;
  readonly citations: number;
  readonly lists: number;
  /** Citations asserted by each source. */
  readonly sources: Readonly<Record<string, number>>;
}

/** What lineage needs of one paper: one row a paper, never one row a citation. */
export interface TopologyRow {
  /** A small integer that stands for the paper within this one stream, so that a citation costs a number, not a string. */
  readonly handle: number;
  readonly id: string;
  readonly year: number | null;
  readonly publishedOn: string | null;
  readonly stub: boolean;
  /** Handles of the papers it cites (older ones), in any order; each of them has a row of its own in the stream. */
  readonly references: readonly number[];
}

/** What lineage needs of one paper beside its references, and how much of the graph touches it. */
export interface PaperOutline {
  readonly id: string;
  readonly year: number | null;
  readonly publishedOn: string | null;
  readonly stub: boolean;
  /** Other papers that it cites, and that cite it. */
  readonly counts: PaperCounts;
}

export interface Page<T> {
  readonly items: readonly T[];
  /** Pass it back for the next page; null on the last. */
  readonly next: string | null;
}

/** A node without the property by which it would be known. */
export interface PassedOver {
  readonly label: string;
  /** What else it says of itself. */
  readonly name: string;
}

/** A step outward from a set of papers, for questions on a graph that is not held in memory. */
export interface Expansion {
  readonly citations: readonly { readonly citing: string; readonly cited: string }[];
  /** The limit cut it. */
  readonly truncated: boolean;
}

export interface GraphStore {
  readonly kind: 'sqlite' | 'neo4j';
  /** Where it lies, for people: a path or address, never a password. */
  readonly location: string;

  /**
   * Applies all changes in one transaction: after it everything is there, or, when it throws, nothing.
   * @throws StemmaError `bad-input` naming the first citation or alias whose paper does not exist;
   *   `store-unavailable`, `store-busy` when the store cannot take it
   */
  apply(changes: GraphChanges): Promise<ApplyResult>;

  /** The change counter: grows with every transaction that changed something, seen across processes. */
  version(): Promise<number>;
  /**
   * Ids of all papers that were written, moved or removed since that version, or cite others than then, among them some that are as
   * before. Null: the store does not know, and everything may be different.
   */
  changedSince(version: number): Promise<readonly string[] | null>;
  /**
   * A random text that was drawn when the store reached that version. It tells two histories apart that have the same numbers, as
   * after an older copy of the database was put back. Null: not known, or not any more.
   */
  markOf(version: number): Promise<string | null>;
  stats(): Promise<StoreStats>;
  /** The two counts of `stats` that cost nothing however large the graph is. */
  size(): Promise<Pick<StoreStats, 'papers' | 'citations'>>;

  /** Papers by id or alias. Keys of the answer are the ids that were asked; unknown ones are absent. */
  papers(ids: readonly string[]): Promise<Map<string, CountedPaper>>;
  /** The paper id behind each id or alias; unknown ones are absent. */
  resolve(ids: readonly string[]): Promise<Map<string, string>>;
  aliasesOf(paper: string): Promise<readonly string[]>;
  /** Outlines of papers by their own ids, in any order; unknown ids and aliases have none. */
  outlines(ids: readonly string[]): Promise<readonly PaperOutline[]>;

  /**
   * Papers whose folded title, authors, year, venue or short names hold the words, each as the beginning of a word:
   * all of them (`mode: 'all'`) or at least one (`'any'`). Words come from `searchWords`. At most `limit`, most cited
   * first, then by id; the same in every store. No words: no papers.
   */
  searchCandidates(
    words: readonly string[],
    options: { mode: 'all' | 'any'; limit: number },
  ): Promise<readonly string[]>;

  /** Neighbours one step away with all that is known of each citation, by neighbour id; `cursor` from a former page. */
  neighbours(
    paper: string,
    direction: NeighbourDirection,
    options: { limit: number; cursor?: string },
  ): Promise<Page<Citation>>;
  /** Candidates for the strongest citations of a paper: first those with `how`, then by `mentions`, by the neighbour's citations, by its id. */
  notableNeighbours(paper: string, direction: NeighbourDirection, limit: number): Promise<readonly Citation[]>;
  /** All citations between papers of the set, by citing id then cited id. */
  citationsAmong(ids: readonly string[]): Promise<readonly Citation[]>;
  /** Citations leading from the frontier one step in the direction; ordered by citing id, then cited id. */
  expand(frontier: readonly string[], direction: NeighbourDirection, options: { limit: number }): Promise<Expansion>;

  /** Every paper with its references, in any order, in batches. Consistent: what one transaction wrote comes whole or not at all. */
  topology(): AsyncIterable<readonly TopologyRow[]>;

  /** All papers by id, in batches. */
  allPapers(): AsyncIterable<readonly StoredPaper[]>;
  /** All citations by citing id then cited id, in batches. */
  allCitations(): AsyncIterable<readonly Citation[]>;
  /** Those of which more is known than who asserts them, in any order, in batches. */
  influences(): AsyncIterable<readonly Citation[]>;

  /** By id. */
  lists(): Promise<readonly ListSummary[]>;
  /** undefined when there is no such list. */
  list(id: string): Promise<ListContents | undefined>;
  /** Entries, of any list, that mean the paper, by list, then order. */
  entriesFor(paper: string): Promise<readonly { readonly list: string; readonly entry: ListLine }[]>;
  /** By id. */
  systems(): Promise<readonly System[]>;
  /** Nodes that people made by hand and that no answer can have; a file has none. At most a thousand. */
  passedOver(): Promise<readonly PassedOver[]>;
  /** null unless users added papers, or gave papers labels or relationships of their own. Only a server can have such. */
  additions?(): Promise<Additions | null>;
  /** null for a graph that no library filled, or that is being filled. */
  origin(): Promise<GraphOrigin | null>;

  /** Releases everything; safe to call twice. */
  close(): Promise<void>;
}

export interface Additions {
  /** Ids of the papers that Stemma did not write. */
  readonly papers: readonly string[];
}
