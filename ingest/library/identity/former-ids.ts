/**
 * Ids and aliases that no evidence gives any more, such as the `title:` id of a misread reference. Links, read marks and
 * decisions use them, so each leads to a present id or alias. An id that evidence gives again means what that evidence says.
 */
import type { Alias } from '../../../graph/model/paper.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { idList, runForAll } from '../../../graph/sqlite/documents.ts';
import type { Decided } from '../../works/merge/clusters.ts';

export class FormerIds {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** The id or alias to which each of these leads; other ids are absent. */
  present(ids: readonly string[]): Map<string, string> {
    if (ids.length === 0) return new Map();
    const sql = 'SELECT f.id, f.now FROM json_each(?) AS asked CROSS JOIN former_ids AS f ON f.id = asked.value';
    return new Map(this.#connection.all<[string, string]>(sql, [idList(ids)]));
  }

  /** @param owners paper ids by present id or alias */
  aliasesOf(owners: ReadonlyMap<string, string>): Alias[] {
    if (this.#isEmpty()) return [];
    const rows = this.#connection.all<[string, string]>(
      `SELECT f.id, f.now FROM json_each(?) AS asked CROSS JOIN former_ids AS f ON f.now = asked.value
         WHERE NOT EXISTS (SELECT 1 FROM imported_papers WHERE id = f.id) ORDER BY f.id`,
      [idList([...owners.keys()])],
    );
    return rows.map(([alias, now]) => ({ alias, paper: owners.get(now)! }));
  }

  /** Makes each id lead to its successor, and with it the former ids that led to it. */
  add(successors: ReadonlyMap<string, string>): void {
    const pairs = [...successors];
    runForAll(
      this.#connection,
      (rows) => `INSERT OR REPLACE INTO former_ids (id, now)
        SELECT f.id, row.value ->> 1 FROM ${rows} CROSS JOIN former_ids AS f ON f.now = row.value ->> 0`,
      pairs,
    );
    runForAll(
      this.#connection,
      (rows) => `INSERT OR REPLACE INTO former_ids (id, now) SELECT row.value ->> 0, row.value ->> 1 FROM ${rows}`,
      pairs,
    );
  }

  /** Forgets ids that evidence gives again. */
  remove(ids: readonly string[]): void {
    if (this.#isEmpty()) return;
    this.#connection.run('DELETE FROM former_ids WHERE id IN (SELECT value FROM json_each(?))', [idList(ids)]);
  }

  /** The decisions with present ids in the place of former ones. */
  inDecisions({ same, different }: Decided): Decided {
    const present = this.present([...same, ...different].flat());
    const renamed = (pairs: Decided['same']) =>
      pairs.map(([a, b]) => [present.get(a) ?? a, present.get(b) ?? b] as const).filter(([a, b]) => a !== b);
    return present.size === 0 ? { same, different } : { same: renamed(same), different: renamed(different) };
  }

  #isEmpty(): boolean {
    return this.#connection.get('SELECT 1 FROM former_ids LIMIT 1') === undefined;
  }
}
