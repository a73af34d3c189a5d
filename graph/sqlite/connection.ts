/// <reference lib="es2024.string" />
/**
 * A thin wrapper over the synchronous `libsql` driver, and the only file that calls it. It exists because the driver
 * ends the whole process when it is handed a parameter that it does not know, or reads text that is not UTF-8: here
 * parameters are checked before they reach it, always go as one array, and rows come back as arrays, read from bytes.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type Database from 'libsql';
import { StemmaError } from '../model/errors.ts';
import { sqliteDriver } from './driver.ts';
import { asBytes, decodeRows, isQuery, type Row, type SqlValue } from './rows-as-bytes.ts';
import { isBusy, translateError } from './sqlite-errors.ts';

export type { Row, SqlValue } from './rows-as-bytes.ts';

/** How long a call waits for another writer, in milliseconds: an ingest of a large graph may write for minutes. */
const defaultPatience = 600_000;
/** How long it waits without saying so, in milliseconds. */
const silentWait = 3_000;
/** How long SQLite itself may block on its short internal locks, in milliseconds. */
const shortLockWait = 2_000;

export class Connection {
  readonly location: string;
  /** Told, in words for people, of each text that is read and damaged, and of a long wait for another writer. */
  onWarning: (message: string) => void = () => {};
  readonly #database: Database.Database;
  readonly #statements = new Map<string, Database.Statement>();
  readonly #queries = new Map<string, Database.Statement>();

  /** @throws StemmaError `store-unavailable`, `store-busy` or `store-damaged` */
  constructor(location: string) {
    this.location = location;
    try {
      this.#database = new (sqliteDriver())(location);
    } catch (error) {
      throw translateError(error, location);
    }
    this.#protect(() => this.#setBusyTimeout(shortLockWait));
  }

  all<T extends Row>(sql: string, parameters: readonly SqlValue[] = []): T[] {
    return this.#protect(() => {
      if (!isQuery(sql)) return this.#rows(sql).all(storable(parameters)) as T[];
      const [bytes] = this.#wrapped(sql).get(storable(parameters)) as [Buffer];
      return decodeRows(bytes, (row) => this.onWarning(describeDamage(row, this.location))) as T[];
    });
  }

  /** The first row; a query is run to its end for it. */
  get<T extends Row>(sql: string, parameters: readonly SqlValue[] = []): T | undefined {
    return this.all<T>(sql, parameters)[0];
  }

  /** @returns how many rows were inserted, updated or deleted, and the row number of the last one inserted */
  run(sql: string, parameters: readonly SqlValue[] = []): { changes: number; rowNumber: number } {
    const { changes, lastInsertRowid } = this.#protect(() => this.#prepared(sql).run(storable(parameters)));
    return { changes, rowNumber: Number(lastInsertRowid) };
  }

  /** Several statements without parameters. */
  exec(sql: string): void {
    this.#protect(() => this.#database.exec(sql));
  }

  /**
   * One write transaction around a synchronous function. Waits for another writer without blocking the process.
   * @throws StemmaError `store-busy` when the other writer takes longer than `patience` milliseconds
   */
  write<T>(change: () => T, patience?: number): Promise<T> {
    return this.#onceBegun(() => this.#finish(change), patience);
  }

  /** The same around an asynchronous function. Nothing else may use this connection until it has ended. */
  writeAlone<T>(change: () => Promise<T>, patience?: number): Promise<T> {
    return this.#onceBegun(async () => {
      try {
        const result = await change();
        this.exec('COMMIT');
        return result;
      } catch (error) {
        this.endTransaction();
        throw error;
      }
    }, patience);
  }

  /** The same at once, blocking while SQLite waits for a short time; for opening. */
  writeNow<T>(change: () => T): T {
    this.exec('BEGIN IMMEDIATE');
    return this.#finish(change);
  }

  /** Ends a read transaction, or undoes a write transaction; a full disk or a failed write has ended it already. */
  endTransaction(): void {
    if (this.#database.open && this.#database.inTransaction) this.#database.exec('ROLLBACK');
  }

  /** Brings what the write-ahead log holds into the file itself, unless someone else is reading or writing. */
  settle(): void {
    try {
      this.#setBusyTimeout(0);
      this.#rows('PRAGMA wal_checkpoint(TRUNCATE)').get([]);
    } catch {
      // The log is complete without it.
    }
  }

  close(): void {
    if (!this.#database.open) return;
    // The driver lets go of the file only when its statements are collected; a transaction would last as long.
    this.endTransaction();
    this.#statements.clear();
    this.#queries.clear();
    this.#database.close();
  }

  get isOpen(): boolean {
    return this.#database.open;
  }

  /** @throws StemmaError `store-unavailable` when it was closed */
  assertOpen(): void {
    if (this.#database.open) return;
    throw new StemmaError('store-unavailable', `The store ${this.location} is closed.`, {
      hint: 'Open it again.',
    });
  }

  /** Runs `work` in the same turn in which the transaction began, so that no other call comes between. */
  async #onceBegun<T>(work: () => T | Promise<T>, patience = defaultPatience): Promise<T> {
    const start = Date.now();
    while (!this.#tryToBegin()) {
      const waited = Date.now() - start;
      if (waited >= patience) throw writerBusy(this.location, patience);
      if (waited >= silentWait) this.onWarning(`Waiting for another process that is writing to ${this.location}.`);
      await sleep(5 + Math.random() * 20);
    }
    return work();
  }

  #tryToBegin(): boolean {
    this.#protect(() => this.#setBusyTimeout(0));
    try {
      this.#database.exec('BEGIN IMMEDIATE');
      return true;
    } catch (error) {
      if (isBusy(error)) return false;
      throw translateError(error, this.location);
    } finally {
      this.#setBusyTimeout(shortLockWait);
    }
  }

  #finish<T>(change: () => T): T {
    try {
      const result = change();
      this.exec('COMMIT');
      return result;
    } catch (error) {
      this.endTransaction();
      throw error;
    }
  }

  #setBusyTimeout(milliseconds: number): void {
    this.#rows(`PRAGMA busy_timeout = ${milliseconds}`).get([]);
  }

  #rows(sql: string): Database.Statement {
    return this.#prepared(sql).raw();
  }

  #wrapped(sql: string): Database.Statement {
    let statement = this.#queries.get(sql);
    if (statement === undefined) {
      const columns = this.#database.prepare(sql).columns().length;
      statement = this.#database.prepare(asBytes(sql, columns)).raw();
      this.#queries.set(sql, statement);
    }
    return statement;
  }

  #prepared(sql: string): Database.Statement {
    let statement = this.#statements.get(sql);
    if (statement === undefined) {
      statement = this.#database.prepare(sql);
      this.#statements.set(sql, statement);
    }
    return statement;
  }

  #protect<T>(use: () => T): T {
    this.assertOpen();
    try {
      return use();
    } catch (error) {
      throw translateError(error, this.location);
    }
  }
}

/** Whether a text can be stored outside of JSON: SQLite's text ends at a NUL and is UTF-8. */
export function isStorable(text: string): boolean {
  return text.isWellFormed() && !text.includes('\0');
}

/** @throws StemmaError `bad-input` naming the first value that SQLite cannot keep as it is */
export function storable(parameters: readonly SqlValue[]): SqlValue[] {
  return parameters.map((value) => {
    if (value === null) return null;
    if (typeof value === 'string') {
      if (isStorable(value)) return value;
      const shown = JSON.stringify(value.slice(0, 80));
      throw new StemmaError('bad-input', `A NUL character or half a surrogate pair cannot stand in a key: ${shown}.`);
    }
    if (typeof value === 'number' && Number.isFinite(value)) return value;
    throw new StemmaError('bad-input', `Only text, finite numbers and null can be stored, not ${String(value)}.`);
  });
}

/** Names the row by its damaged text, since any of its keys may be what is damaged. */
function describeDamage(row: Row, location: string): string {
  const text = row.find((value) => typeof value === 'string' && value.includes('\ufffd')) as string;
  const at = text.indexOf('\ufffd');
  return `${location}: damaged text, read as far as possible: …${text.slice(Math.max(0, at - 40), at + 40)}…`;
}

function writerBusy(location: string, patience: number): StemmaError {
  return new StemmaError(
    'store-busy',
    `Another process is writing to ${location}; gave up after ${patience / 1000} s.`,
    {
      hint: 'Wait until the other command has finished, then try again.',
    },
  );
}
