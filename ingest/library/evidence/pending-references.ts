/**
 * References to records that the library does not have. Papers at the edge of the graph cite mostly such records. Keeping
 * the ids lets a paper that arrives later get its citations without another request.
 */
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { idList, runForAll } from '../../../graph/sqlite/documents.ts';

/** Record keys, and the place in the citing record's reference list. */
export type PendingReference = readonly [cited: string, citing: string, position: number];

export class PendingReferences {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  add(references: readonly PendingReference[]): void {
    runForAll(
      this.#connection,
      (rows) => `INSERT OR REPLACE INTO pending_references (cited, citing, position)
        SELECT row.value ->> 0, row.value ->> 1, row.value ->> 2 FROM ${rows}`,
      references,
    );
  }

  /** Removes and returns the references to these records. */
  take(cited: readonly string[]): PendingReference[] {
    const rows = 'FROM pending_references WHERE cited IN (SELECT value FROM json_each(?))';
    const keys = [idList(cited)];
    const taken = this.#connection.all<[string, string, number]>(`SELECT cited, citing, position ${rows}`, keys);
    this.#connection.run(`DELETE ${rows}`, keys);
    return taken;
  }

  /** Removes the references of these citing records. Reads the whole table. */
  removeOf(citing: readonly string[]): void {
    if (citing.length === 0) return;
    const sql = 'DELETE FROM pending_references WHERE citing IN (SELECT value FROM json_each(?))';
    this.#connection.run(sql, [idList(citing)]);
  }
}
