/** A Neo4j graph of version 0.1. That version had no library, so the graph is the only copy of lists, records and decisions. */
import type { Row } from '../sqlite/rows-as-bytes.ts';

/** Its contents, as the tables and columns in which version 0.1 kept them in SQLite. */
export const formerTables = {
  papers: ['n INTEGER PRIMARY KEY', 'id TEXT UNIQUE'],
  paper_bodies: ['n INTEGER PRIMARY KEY', 'body'],
  /** `source_set`: the names of the sources as JSON. */
  citations: ['citing', 'cited', 'source_set'],
  records: ['key TEXT PRIMARY KEY', 'paper', 'body'],
  reference_strings: ['record', 'body'],
  lists: ['body'],
  entries: ['list', 'position', 'body'],
  decisions: ['list', 'body'],
  jobs: ['id', 'kind', 'body'],
} as const;

export type FormerRows = readonly [table: keyof typeof formerTables, rows: readonly Row[]];

export interface FormerGraph {
  readonly location: string;
  /** null once the graph is gone. `savedIn`: the id of the library that has its contents, if their removal has begun. */
  state(): Promise<{ readonly version: number; readonly savedIn: string | null } | null>;
  rows(): AsyncIterable<FormerRows>;
  /** @throws StemmaError `store-busy`, and removes nothing, if the graph has changed since `version` */
  remove(saved: { readonly version: number; readonly savedIn: string }): Promise<void>;
}

/** What may happen to a graph of another version. Without either, it is refused. */
export interface UpgradeOptions {
  /** Saves a graph of version 0.1 in a library, then removes it. */
  readonly migrate?: ((graph: FormerGraph) => Promise<void>) | undefined;
  /** Deletes what cannot be migrated, too. */
  readonly replace?: boolean | undefined;
}
