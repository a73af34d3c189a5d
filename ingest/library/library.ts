/**
 * The library: one local SQLite file with all that sources, lists and people said. An ingest reads and writes it alone; the
 * graph that answers questions follows its notes. Everything here is synchronous.
 */
import { Connection } from '../../graph/sqlite/connection.ts';
import { copyInto } from '../../graph/sqlite/copy-database.ts';
import { bodies, canonicalJson } from '../../graph/sqlite/documents.ts';
import { openWriter } from '../../graph/sqlite/open-file.ts';
import { ChangeNotes } from './change-notes.ts';
import { EvidenceRows } from './evidence/evidence-rows.ts';
import { PendingReferences } from './evidence/pending-references.ts';
import { FormerIds } from './identity/former-ids.ts';
import { KeyRows } from './identity/key-rows.ts';
import { UpgradedKeys } from './identity/upgraded-keys.ts';
import { ImportRows } from './imports/import-rows.ts';
import { ListRows } from './lists/list-rows.ts';
import { PaperEvidence } from './papers/paper-evidence.ts';
import { WorkGraph } from './papers/work-graph.ts';
import { WorkRows } from './papers/work-rows.ts';
import { WorkSearch } from './papers/work-search.ts';
import { SavedRows } from './saved-rows.ts';
import { tableNames } from './schema.ts';

/** One thing that was asked of Stemma and what became of it: `ingest` runs use it to know what is already in. */
export interface Job {
  readonly id: string;
  readonly kind: string;
  readonly status: 'running' | 'done' | 'failed' | 'cancelled';
  /** ISO times. */
  readonly startedAt: string;
  readonly finishedAt: string | null;
  /** JSON text, owned by whoever runs jobs of this kind. */
  readonly detail: string;
}

const tasks = {
  following: 'brings the graph up to date',
  importing: 'imports a graph',
  migrating: 'migrates a graph',
} as const;

export class Library {
  readonly location: string;
  readonly lists: ListRows;
  readonly works: WorkRows;
  readonly evidence: EvidenceRows;
  readonly papers: PaperEvidence;
  readonly imports: ImportRows;
  readonly keys: KeyRows;
  readonly upgradedKeys: UpgradedKeys;
  readonly formerIds: FormerIds;
  readonly pending: PendingReferences;
  readonly notes: ChangeNotes;
  readonly search: WorkSearch;
  readonly graph: WorkGraph;
  readonly saved: SavedRows;
  readonly #connection: Connection;
  readonly #writers: Connection[] = [];
  readonly #onClose: (() => void) | undefined;

  constructor(connection: Connection, onClose?: () => void) {
    this.#onClose = onClose;
    this.#connection = connection;
    this.location = connection.location;
    this.lists = new ListRows(connection);
    this.works = new WorkRows(connection);
    this.notes = new ChangeNotes(connection);
    this.imports = new ImportRows(connection);
    this.keys = new KeyRows(connection);
    this.upgradedKeys = new UpgradedKeys(connection);
    this.formerIds = new FormerIds(connection);
    this.pending = new PendingReferences(connection);
    this.saved = new SavedRows(connection);
    this.graph = new WorkGraph(connection);
    this.search = new WorkSearch(connection, this.works);
    this.papers = new PaperEvidence(connection, this.works, this.imports);
    this.evidence = new EvidenceRows(connection, this.notes, this.imports, this.papers);
  }

  /**
   * Runs work that reads what it writes by. Nobody else writes from its first read to its end; others go on reading the
   * library as it was before. What it writes is stored together when it ends, or not at all when it throws.
   * @param work gets the library to read from and write to
   * @param patience how long to wait for another writer, in milliseconds
   * @throws StemmaError `store-busy`
   */
  async transaction<T>(work: (library: Library) => Promise<T>, patience?: number): Promise<T> {
    this.#connection.assertOpen();
    const writer = this.#writers.pop() ?? openWriter(this.#connection);
    try {
      return await writer.writeAlone(() => work(new Library(writer)), patience);
    } finally {
      if (this.#connection.isOpen) this.#writers.push(writer);
      else writer.close();
    }
  }

  /**
   * Runs work that no two processes may do at once, such as filling the graph. Others go on reading and writing the library.
   * The lock is on a file of its own, and ends with the process.
   * @throws StemmaError `store-busy` when another process takes longer than `patience` milliseconds
   */
  async alone<T>(task: keyof typeof tasks, work: () => Promise<T>, patience?: number): Promise<T> {
    const lock = new Connection(`${this.location}.${task}`);
    lock.onWarning = () => this.#connection.onWarning(`Waiting for another process that ${tasks[task]}.`);
    try {
      return await lock.writeAlone(work, patience);
    } finally {
      lock.close();
    }
  }

  size(): { readonly works: number; readonly lists: number } {
    const sql = 'SELECT (SELECT count(*) FROM works), (SELECT count(*) FROM read_lists)';
    const [works, lists] = this.#connection.get<[number, number]>(sql)!;
    return { works, lists };
  }

  /** What SQLite finds damaged when it reads the whole file, the graph's tables too if they lie in it. */
  faults(): string[] {
    const found = this.#connection.all<[string]>('PRAGMA integrity_check').map(([fault]) => fault);
    return found.filter((fault) => fault !== 'ok');
  }

  buildIndexesAgain(): void {
    this.#connection.exec('REINDEX');
  }

  /** @throws StemmaError `bad-input` when the file is there already */
  copyInto(file: string, extend?: (connection: Connection) => void): void {
    copyInto(this.#connection, file, extend);
  }

  /** Writes a template: each copy of it gets an id of its own when it is first opened. The graph must be up to date. */
  copyWithoutId(file: string): void {
    this.copyInto(file, (connection) => connection.exec('DELETE FROM copy.library_state'));
  }

  /**
   * Puts another library's rows in the place of all that is here, in one transaction.
   * @param first runs when nobody else can write any more
   */
  async replaceBy<T extends object>(file: string, first: () => T) {
    this.#connection.run('ATTACH ? AS other', [file]);
    return this.#connection.write(() => {
      const result = first();
      const { change } = this.notes.state();
      const tables = this.#connection.all<[string]>(
        "SELECT name FROM other.sqlite_schema WHERE type = 'table' AND name IN (SELECT value FROM json_each(?))",
        [JSON.stringify(tableNames)],
      );
      for (const [table] of tables)
        this.#connection.exec(`DELETE FROM main.${table}; INSERT INTO main.${table} SELECT * FROM other.${table}`);
      // No graph has followed to here, so that each is filled anew.
      // A graph that outlived its library is ahead of both counts, but never of the clock.
      const sql = 'UPDATE library_state SET change = max(change, ?1) + 1, forgotten = max(change, ?1) + 1';
      this.#connection.run(sql, [Math.max(change, Date.now())]);
      return { ...result, now: this.size() };
    });
  }

  /** Where lists came from, including those whose ingest failed and those that were removed. */
  origins(): string[] {
    const sql = "SELECT origin FROM read_lists UNION SELECT substr(id, 8) FROM journal WHERE id GLOB 'ingest:*'";
    return this.#connection.all<[string]>(sql).flat();
  }

  /** By start, then id. */
  jobs(kind?: string): Job[] {
    const sql = `SELECT body FROM journal ${kind === undefined ? '' : 'WHERE kind = ?'} ORDER BY started_at, id`;
    return bodies(this.#connection, sql, kind === undefined ? [] : [kind]);
  }

  async writeJobs(jobs: readonly Job[]): Promise<void> {
    await this.#connection.write(() => this.putJobs(jobs));
  }

  /** The same within a transaction. */
  putJobs(jobs: readonly Job[]): void {
    for (const job of jobs) {
      this.#connection.run('INSERT OR REPLACE INTO journal (id, kind, started_at, body) VALUES (?, ?, ?, ?)', [
        job.id,
        job.kind,
        job.startedAt,
        canonicalJson(job),
      ]);
    }
  }

  /** Safe to call twice. */
  close(): void {
    for (const writer of this.#writers.splice(0)) writer.close();
    if (!this.#connection.isOpen) return;
    this.#connection.settle();
    this.#connection.close();
    this.#onClose?.();
  }
}
