/** The embedded store: one SQLite file. What it promises stands in `../graph-store.ts`. */
import type { NeighbourDirection } from '../../model/citation.ts';
import type { Connection } from '../../sqlite/connection.ts';
import { openReader, openStoreFile, warnOnce } from '../../sqlite/open-file.ts';
import type { ApplyResult, GraphChanges, GraphStore } from '../graph-store.ts';
import { applyChanges, readOrigin, readVersion } from './apply.ts';
import { readEntriesFor, readList, readLists, readSystems } from './read-lists.ts';
import {
  expandFrom,
  readAliasesOf,
  readCitationsAmong,
  readNeighbours,
  readNotableNeighbours,
  readOutlines,
  readPapers,
  readSize,
  readStats,
  resolvePapers,
} from './read-papers.ts';
import { readChangedSince, readMark } from './recent-changes.ts';
import { graphPart } from './schema.ts';
import { findCandidates, openWords } from './search-words.ts';
import { citationStream, influenceStream, paperStream, type StreamKind, stream, topologyStream } from './streams.ts';

export interface SqliteOptions {
  /** The file; a relative path is taken from the working folder. */
  readonly path: string;
  /** Whether a missing file is made, with its folder; default true. */
  readonly create?: boolean;
  /** How long a call waits for another writer before it is `store-busy`, in milliseconds; default ten minutes. */
  readonly patience?: number;
  /** Told, once each, of damaged text, which is read as far as possible, and of a long wait for another writer. */
  readonly onWarning?: (message: string) => void;
}

/**
 * Opens the file, makes it when it is missing, and brings an older one up to date.
 * @throws StemmaError `not-found` (with `create: false`), `store-unavailable`, `store-damaged`, `store-newer`, `store-busy`
 */
export async function openSqliteStore(options: SqliteOptions): Promise<GraphStore> {
  const { path, create = true, patience, onWarning = () => {} } = options;
  const connection = openStoreFile(path, { create, part: graphPart });
  warnOnce(connection, onWarning);
  return new SqliteStore(connection, patience);
}

/** Questions read scattered pages, so a larger cache hardly speeds them up. Writing comes back to the same pages of its indexes. */
const readingCache = 'PRAGMA cache_size = -4000';
const writingCache = 'PRAGMA cache_size = -32000';

class SqliteStore implements GraphStore {
  readonly kind = 'sqlite';
  readonly location: string;
  readonly #connection: Connection;
  readonly #patience: number | undefined;
  /** Connections for streams: those in use, and those that wait for the next stream. */
  readonly #readers = new Set<Connection>();
  readonly #idleReaders: Connection[] = [];

  constructor(connection: Connection, patience: number | undefined) {
    this.#connection = connection;
    this.#patience = patience;
    this.location = connection.location;
    connection.exec(openWords);
    connection.exec(readingCache);
  }

  async apply(changes: GraphChanges): Promise<ApplyResult> {
    this.#connection.exec(writingCache);
    return this.#connection.write(() => applyChanges(this.#connection, changes), this.#patience);
  }

  async version() {
    return readVersion(this.#connection);
  }

  async changedSince(version: number) {
    return readChangedSince(this.#connection, version, readVersion(this.#connection));
  }

  async markOf(version: number) {
    return readMark(this.#connection, version);
  }

  async stats() {
    return readStats(this.#connection);
  }

  async size() {
    return readSize(this.#connection);
  }

  async papers(ids: readonly string[]) {
    return readPapers(this.#connection, ids);
  }

  async resolve(ids: readonly string[]) {
    return resolvePapers(this.#connection, ids);
  }

  async aliasesOf(paper: string) {
    return readAliasesOf(this.#connection, paper);
  }

  async outlines(ids: readonly string[]) {
    return readOutlines(this.#connection, ids);
  }

  async searchCandidates(words: readonly string[], options: { mode: 'all' | 'any'; limit: number }) {
    return findCandidates(this.#connection, words, options);
  }

  async neighbours(paper: string, direction: NeighbourDirection, options: { limit: number; cursor?: string }) {
    return readNeighbours(this.#connection, paper, { direction, limit: options.limit, cursor: options.cursor });
  }

  async notableNeighbours(paper: string, direction: NeighbourDirection, limit: number) {
    return readNotableNeighbours(this.#connection, paper, direction, limit);
  }

  async citationsAmong(ids: readonly string[]) {
    return readCitationsAmong(this.#connection, ids);
  }

  async expand(frontier: readonly string[], direction: NeighbourDirection, { limit }: { limit: number }) {
    return expandFrom(this.#connection, frontier, { direction, limit });
  }

  topology() {
    return this.#stream(topologyStream);
  }

  allPapers() {
    return this.#stream(paperStream);
  }

  allCitations() {
    return this.#stream(citationStream);
  }

  influences() {
    return this.#stream(influenceStream);
  }

  async lists() {
    return readLists(this.#connection);
  }

  async list(id: string) {
    return readList(this.#connection, id);
  }

  async entriesFor(paper: string) {
    return readEntriesFor(this.#connection, paper);
  }

  async systems() {
    return readSystems(this.#connection);
  }

  async passedOver() {
    return [];
  }

  async origin() {
    return readOrigin(this.#connection);
  }

  async close() {
    if (!this.#connection.isOpen) return;
    for (const reader of this.#readers) reader.close();
    this.#connection.settle();
    this.#connection.close();
  }

  /** A connection of its own for each stream, so that it shows one moment whatever is written meanwhile. */
  #stream<T, Position>(kind: StreamKind<T, Position>) {
    const take = () => {
      this.#connection.assertOpen();
      const reader = this.#idleReaders.pop() ?? openReader(this.#connection);
      this.#readers.add(reader);
      reader.exec('BEGIN');
      return reader;
    };
    return stream(kind, take, (reader) => {
      reader.endTransaction();
      if (reader.isOpen) this.#idleReaders.push(reader);
    });
  }
}
