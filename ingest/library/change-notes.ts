/** Which papers and lists changed, noted in the transaction that changed them, until a graph has followed. */
import type { Connection } from '../../graph/sqlite/connection.ts';
import type { GraphOrigin } from '../../graph/store/graph-store.ts';

export interface Changes {
  /** In the order in which they happened. */
  readonly moves: readonly { readonly from: string; readonly to: string }[];
  readonly papers: readonly string[];
  readonly lists: readonly string[];
  /** Single lines that mean something else now, in lists that are otherwise as they were. */
  readonly lines: readonly { readonly list: string; readonly position: number }[];
}

export class ChangeNotes {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  note({ moves = [], papers = [], lists = [], lines = [] }: Partial<Changes>): void {
    if (moves.length + papers.length + lists.length + lines.length === 0) return;
    this.#connection.run('UPDATE library_state SET change = change + 1');
    const { change } = this.state();
    for (const { from, to } of moves) {
      this.#connection.run('INSERT INTO moved_papers (former, now, change) VALUES (?, ?, ?)', [from, to, change]);
    }
    for (const [table, ids] of [
      ['changed_papers', papers],
      ['changed_lists', lists],
    ] as const) {
      this.#connection.run(`INSERT OR REPLACE INTO ${table} (id, change) SELECT value, ? FROM json_each(?)`, [
        change,
        JSON.stringify(ids),
      ]);
    }
    // Earlier schema steps note papers before this table is there.
    if (lines.length === 0) return;
    this.#connection.run(
      "INSERT OR REPLACE INTO changed_lines SELECT value ->> 'list', value ->> 'position', ? FROM json_each(?)",
      [change, JSON.stringify(lines)],
    );
  }

  /** The library's id, and the number of its last change. */
  state(): GraphOrigin {
    const [library, change] = this.#connection.get<[string, number]>('SELECT id, change FROM library_state')!;
    return { library, change };
  }

  /** What happened after a change; null when the notes do not reach back so far. */
  since(change: number): Changes | null {
    const [forgotten] = this.#connection.get<[number]>('SELECT forgotten FROM library_state')!;
    if (change < forgotten) return null;
    const ids = (table: string) =>
      this.#connection
        .all<[string]>(`SELECT id FROM ${table} WHERE change > ? ORDER BY id`, [change])
        .map(([id]) => id);
    const moves = this.#connection.all<[string, string]>(
      'SELECT former, now FROM moved_papers WHERE change > ? ORDER BY n',
      [change],
    );
    const lines = this.#connection.all<[string, number]>(
      'SELECT list, position FROM changed_lines WHERE change > ? ORDER BY list, position',
      [change],
    );
    return {
      moves: moves.map(([from, to]) => ({ from, to })),
      papers: ids('changed_papers'),
      lists: ids('changed_lists'),
      lines: lines.map(([list, position]) => ({ list, position })),
    };
  }

  /** The graph has everything up to this change. */
  forget(change: number): void {
    for (const table of ['changed_papers', 'changed_lists', 'changed_lines', 'moved_papers'])
      this.#connection.run(`DELETE FROM ${table} WHERE change <= ?`, [change]);
    this.#connection.run('UPDATE library_state SET forgotten = max(forgotten, ?)', [change]);
  }
}
