/** The library's works and who cites whom, by row number: for questions on all of them. */

import type { Connection } from '../../../graph/sqlite/connection.ts';
import { fieldOf } from '../../../graph/sqlite/packed.ts';

export type WorkCitation = readonly [citing: number, cited: number];

export interface OutlinedWork {
  readonly id: string;
  readonly title: string;
  readonly year: number | null;
  readonly isStub: boolean;
}

export class WorkGraph {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  works(): OutlinedWork[] {
    return this.#connection
      .all<[string, string, number | null, number]>(
        `SELECT id, ${fieldOf('body', 'title')}, ${fieldOf('body', 'year')}, stub FROM works ORDER BY id`,
      )
      .map(([id, title, year, stub]) => ({ id, title, year, isStub: stub === 1 }));
  }

  /** Without those of a work to itself. */
  citations(): WorkCitation[] {
    return this.#connection.all<[number, number]>(
      `SELECT DISTINCT own.work, f.work FROM reference_strings AS s CROSS JOIN forms AS own ON own.record = s.record
         CROSS JOIN forms AS f ON f.n = s.form WHERE own.work <> f.work`,
    );
  }

  /** Works without a record, with or without an identifier, the most cited first. */
  mostCitedStubs(isIdentified: boolean, limit: number): number[] {
    return this.#numbers(
      `SELECT w.n FROM works AS w CROSS JOIN forms AS f ON f.work = w.n CROSS JOIN reference_strings AS s ON s.form = f.n
         WHERE w.stub AND (w.id NOT LIKE 'title:%') = ? GROUP BY w.n ORDER BY count(*) DESC, w.id LIMIT ?`,
      [Number(isIdentified), limit],
    );
  }

  /** Works that lines of lists mean. */
  listed(): number[] {
    return this.#numbers(
      `SELECT w.n FROM line_papers AS p CROSS JOIN works AS w ON w.id = p.paper
       UNION SELECT f.work FROM source_records AS r CROSS JOIN reference_strings AS s ON s.record = r.n
         CROSS JOIN forms AS f ON f.n = s.form WHERE r.body IS NULL
       UNION SELECT f.work FROM source_records AS r CROSS JOIN forms AS f ON f.record = r.n WHERE r.source = 'list'`,
    );
  }

  ofSources(sources: readonly string[]): number[] {
    return this.#numbers(
      `SELECT DISTINCT f.work FROM json_each(?) AS asked CROSS JOIN source_records AS r ON r.source = asked.value
         CROSS JOIN forms AS f ON f.record = r.n`,
      [JSON.stringify(sources)],
    );
  }

  /** Works that a ready-made graph has too. */
  imported(): number[] {
    return this.#numbers(
      `SELECT w.n FROM imported_papers AS i CROSS JOIN works AS w ON w.id = i.id
       UNION SELECT a.work FROM imported_papers AS i CROSS JOIN work_aliases AS a ON a.alias = i.id`,
    );
  }

  /** Keys of the records of all other works. */
  recordsBeyond(works: ReadonlySet<number>): string[] {
    const rows = this.#connection.all<[string, number]>(
      'SELECT r.key, f.work FROM source_records AS r CROSS JOIN forms AS f ON f.record = r.n ORDER BY r.key',
    );
    return rows.filter(([, work]) => !works.has(work)).map(([key]) => key);
  }

  #numbers(sql: string, parameters: readonly (string | number)[] = []): number[] {
    return this.#connection.all<[number]>(sql, parameters).map(([n]) => n);
  }
}
