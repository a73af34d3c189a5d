/** Finds the citation keys that an upgrade replaced, by comparing with the keys that exports had before it. */

import { printNumber } from '../../../graph/model/print-number.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import type { ChangedKey } from './key-rows.ts';

/** The key that exports have for the paper of the row `k`. */
const presentKey = '(SELECT key FROM citation_keys WHERE paper = k.paper ORDER BY rank DESC, n LIMIT 1)';

/** The schema step to append before steps that merge or read again. */
export const noteExportedKeys = `INSERT OR IGNORE INTO upgraded_keys (key)
  SELECT key FROM citation_keys AS k WHERE key = ${presentKey}`;

export class UpgradedKeys {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** Whether keys wait to be compared. */
  isPending(): boolean {
    return this.#connection.get('SELECT 1 FROM upgraded_keys WHERE NOT compared LIMIT 1') !== undefined;
  }

  /** Forgets the keys that stayed, and warns of the others. Call it when the upgrade has merged everything. */
  compare(): void {
    if (!this.isPending()) return;
    this.#connection.exec(`DELETE FROM upgraded_keys WHERE key NOT IN (SELECT key FROM citation_keys AS k WHERE key <> ${presentKey});
      UPDATE upgraded_keys SET compared = 1`);
    const { length } = this.changed();
    if (length === 0) return;
    const keys = length === 1 ? 'one citation key' : `${printNumber(length)} citation keys`;
    this.#connection.onWarning(`The upgrade replaced ${keys}. To see which: stemma doctor`);
  }

  changed(): ChangedKey[] {
    const sql = `SELECT k.paper, k.key, ${presentKey} AS now FROM upgraded_keys AS u CROSS JOIN citation_keys AS k ON k.key = u.key
      WHERE u.compared AND k.key <> now ORDER BY k.key`;
    return this.#connection.all<[string, string, string]>(sql).map(([paper, from, to]) => ({ paper, from, to }));
  }

  /** Call it when the user has seen the changes. */
  forget(): void {
    this.#connection.exec('DELETE FROM upgraded_keys WHERE compared');
  }
}
