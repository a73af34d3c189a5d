/**
 * Opens a Stemma store. Only SQLite may open the file: on POSIX, closing any other descriptor of it drops every lock that
 * this process holds, and another process then deletes the write-ahead log under a running server.
 */
import { mkdirSync, type Stats, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { StemmaError } from '../model/errors.ts';
import { Connection } from './connection.ts';
import { migrate, type SchemaPart } from './migrations.ts';

export interface OpenFileOptions {
  /** Whether a missing file is made, with its folder. */
  readonly create: boolean;
  /** The tables that the opener owns. */
  readonly part: SchemaPart;
  /** Called before the part is brought up to date. */
  readonly before?: (connection: Connection) => void;
}

/** @throws StemmaError `not-found`, `store-unavailable`, `store-damaged`, `store-newer`, `store-busy` or `not-supported` */
export function openStoreFile(path: string, { create, part, before }: OpenFileOptions): Connection {
  const location = resolve(path);
  const stats = statOf(location);
  if (stats === undefined && !create) {
    throw new StemmaError('not-found', `No store found at ${location}.`, {
      hint: 'Check the path, or run `stemma ingest` to create one: with a file, a DOI or "topic: WORDS".',
    });
  }
  if (stats === undefined) makeFolder(dirname(location));
  else if (!stats.isFile()) throw unavailable(`${location} is not a file.`);
  const connection = new Connection(location);
  try {
    // Reads the header, so SQLite itself refuses a foreign or cut-off file before anything is written.
    connection.get('PRAGMA schema_version');
    if (stats !== undefined && isCutOff(connection, stats.size)) throw cutOff(location);
    before?.(connection);
    migrate(connection, part);
    configure(connection);
    return connection;
  } catch (error) {
    connection.close();
    throw error;
  }
}

/** SQLite itself sees it only when it reads what is missing. Pages may lie in the write-ahead log instead. */
function isCutOff(connection: Connection, size: number): boolean {
  const log = statSync(`${connection.location}-wal`, { throwIfNoEntry: false });
  if (log !== undefined && log.size > 0) return false;
  const [pages, pageSize] = connection.get<[number, number]>(
    'SELECT page_count, page_size FROM pragma_page_count, pragma_page_size',
  )!;
  return size < pages * pageSize;
}

function cutOff(location: string): StemmaError {
  return new StemmaError(
    'store-damaged',
    `The file ${location} is damaged or not a Stemma store: its end is missing. It was left as it is.`,
    {
      hint: 'stemma restore FILE replaces a damaged library with a backup. Without one, set STEMMA_HOME to a new folder and ingest the lists again.',
    },
  );
}

const mostWarnings = 20;

/** Each warning once, and no more than a person can read. */
export function warnOnce(connection: Connection, onWarning: (message: string) => void): void {
  const told = new Set<string>();
  connection.onWarning = (message) => {
    if (told.has(message) || told.size === mostWarnings) return;
    told.add(message);
    onWarning(message);
  };
}

/** Another connection to a store that is open already, for a reader with a snapshot of its own. */
export function openReader(store: Connection): Connection {
  const connection = another(store);
  connection.exec('PRAGMA query_only = ON; PRAGMA cache_size = -16000');
  return connection;
}

/** Another connection to a store that is open already, for a writer who reads as it goes. */
export function openWriter(store: Connection): Connection {
  const connection = another(store);
  configure(connection);
  return connection;
}

function another(store: Connection): Connection {
  const connection = new Connection(store.location);
  connection.onWarning = store.onWarning;
  return connection;
}

/** NORMAL: after the end of the process nothing is lost; after a power failure at most the last calls are. */
function configure(connection: Connection): void {
  connection.get('PRAGMA journal_mode = WAL');
  connection.exec('PRAGMA synchronous = NORMAL; PRAGMA foreign_keys = ON; PRAGMA cache_size = -32000');
  connection.get('PRAGMA journal_size_limit = 67108864');
}

function statOf(location: string): Stats | undefined {
  try {
    return statSync(location);
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return undefined;
    throw unavailable(`The store ${location} cannot be reached (${codeOf(error)}).`, error);
  }
}

function makeFolder(folder: string): void {
  try {
    mkdirSync(folder, { recursive: true });
  } catch (error) {
    throw unavailable(`The folder ${folder} cannot be created (${codeOf(error)}).`, error);
  }
}

function unavailable(message: string, cause?: unknown): StemmaError {
  return new StemmaError('store-unavailable', message, {
    hint: 'Set STEMMA_HOME to a folder that exists and may be written.',
    cause,
  });
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : 'unknown';
}
