/** Statements of one write transaction, in batches that a message can carry, and whether anything has changed. */
import type { ManagedTransaction, Record as Row } from 'neo4j-driver';
import { chunks } from '../../model/arrays.ts';
import type { Properties } from './properties.ts';

/** Rows in one statement. */
export const chunkSize = 5_000;

export class Writing {
  /** Whether papers, their names or citations differ from what they were when the transaction began. */
  changed = false;
  /** The graph follows no library yet: what is drawn from all papers comes at the end. */
  readonly isFilling: boolean;
  readonly #transaction: ManagedTransaction;

  constructor(transaction: ManagedTransaction, isFilling: boolean) {
    this.#transaction = transaction;
    this.isFilling = isFilling;
  }

  async run(statement: string, parameters: Properties = {}): Promise<Row[]> {
    return (await this.#transaction.run(statement, parameters)).records;
  }

  /** Runs the statement once for each part of `$rows`; not at all for none. */
  async each(statement: string, rows: readonly unknown[]): Promise<Row[]> {
    const found: Row[] = [];
    for (const part of chunks(rows, chunkSize))
      for (const row of await this.run(statement, { rows: part })) found.push(row);
    return found;
  }

  /** Those of the ids that papers have. */
  async existing(ids: Iterable<string>): Promise<Set<string>> {
    const statement = 'UNWIND $rows AS id MATCH (p:Paper {id: id}) RETURN id';
    return new Set((await this.each(statement, [...new Set(ids)])).map((row) => row.get('id')));
  }

  /** As `each`, for statements that return how many they `removed`. */
  async remove(statement: string, rows: readonly unknown[]): Promise<number> {
    const removed = (await this.each(statement, rows)).reduce((sum, row) => sum + row.get('removed'), 0);
    if (removed > 0) this.changed = true;
    return removed;
  }
}
