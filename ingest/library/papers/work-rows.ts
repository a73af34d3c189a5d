/** Works as rows of the library: what followed from the evidence when it was merged last. */

import { groupPairs } from '../../../graph/model/group-by.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { idList, insertAll } from '../../../graph/sqlite/documents.ts';
import { packPaper, unpackPaper } from '../../../graph/sqlite/packed.ts';
import type { MergedForms } from '../../works/merge/merge-forms.ts';

/** Works that a merge replaced, and those in their place. */
export interface ReplacedWorks {
  /** Row numbers of the present works by id. */
  readonly rows: ReadonlyMap<string, number>;
  /** Ids of the present works that are new, or differ from before in themselves or their aliases. */
  readonly changed: ReadonlySet<string>;
  /** Ids that are gone, each with the work to which it leads now; null: to none. */
  readonly gone: ReadonlyMap<string, string | null>;
  /** Ids that were there before. */
  readonly before: ReadonlySet<string>;
  /** The aliases that were there before, each with its work's former id. */
  readonly aliasesBefore: ReadonlyMap<string, string>;
  /** The present aliases, each with its work's id. */
  readonly aliases: ReadonlyMap<string, string>;
}

export interface EvidenceCounts {
  readonly records: number;
  readonly references: number;
  readonly works: number;
  readonly stubs: number;
  /** References to the citing work itself; they make no citation. */
  readonly selfCitations: number;
  /** References by the rule that matched them to a work. */
  readonly byRule: Readonly<Record<string, number>>;
}

export class WorkRows {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** Puts the works of a merge in the place of these rows. What is as it was is not written. */
  replace(former: readonly number[], { works, aliases }: Pick<MergedForms, 'works' | 'aliases'>): ReplacedWorks {
    const list = JSON.stringify(former);
    const known = new Map(
      this.#connection
        .all<[string, number, string]>(
          'SELECT w.id, w.n, w.body FROM json_each(?) AS asked CROSS JOIN works AS w ON w.n = asked.value',
          [list],
        )
        .map(([id, n, body]) => [id, { n, body }]),
    );
    const aliasesBefore = new Map(
      this.#connection.all<[string, string]>(
        `SELECT a.alias, w.id FROM json_each(?) AS asked CROSS JOIN work_aliases AS a ON a.work = asked.value
           CROSS JOIN works AS w ON w.n = a.work`,
        [list],
      ),
    );
    const bodies = new Map(works.map(({ paper }) => [paper.id, toBody(paper)]));
    const owners = new Map(aliases.map(({ alias, paper }) => [alias, paper]));
    const leaving = [...known.keys()].filter((id) => !bodies.has(id));
    const changed = new Set([
      ...[...bodies].filter(([id, body]) => !isSameBody(id, known.get(id)?.body, body)).map(([id]) => id),
      ...[...owners].filter(([alias, id]) => aliasesBefore.get(alias) !== id).map(([, id]) => id),
      ...[...aliasesBefore].filter(([alias, id]) => owners.get(alias) !== id && bodies.has(id)).map(([, id]) => id),
    ]);
    const rowsOf = (ids: Iterable<string>) => JSON.stringify([...ids].flatMap((id) => known.get(id)?.n ?? []));
    this.#connection.run('DELETE FROM work_aliases WHERE work IN (SELECT value FROM json_each(?))', [
      rowsOf([...leaving, ...changed]),
    ]);
    this.#connection.run('DELETE FROM works WHERE n IN (SELECT value FROM json_each(?))', [rowsOf(leaving)]);
    let [next] = this.#connection.get<[number]>('SELECT coalesce(max(n), 0) + 1 FROM works')!;
    const rows = new Map(works.map(({ paper: { id } }) => [id, known.get(id)?.n ?? next++]));
    insertAll(
      this.#connection,
      'INSERT OR REPLACE INTO works (n, id, stub, body)',
      works
        .filter(({ paper }) => changed.has(paper.id))
        .map(({ paper: { id, status } }) => [rows.get(id)!, id, Number(status === 'stub'), bodies.get(id)!]),
    );
    insertAll(
      this.#connection,
      'INSERT OR REPLACE INTO work_aliases (alias, work)',
      [...owners].filter(([, id]) => changed.has(id)).map(([alias, id]) => [alias, rows.get(id)!]),
    );
    return {
      rows,
      changed,
      gone: new Map(leaving.map((id) => [id, owners.get(id) ?? null])),
      before: new Set(known.keys()),
      aliasesBefore,
      aliases: owners,
    };
  }

  /** Ids by row number. */
  ids(numbers: Iterable<number>): Map<number, string> {
    return new Map(
      this.#connection.all<[number, string]>(
        'SELECT w.n, w.id FROM json_each(?) AS asked CROSS JOIN works AS w ON w.n = asked.value',
        [JSON.stringify([...numbers])],
      ),
    );
  }

  /** By id or alias; keys of the answer are the ids that were asked, unknown ones are absent. */
  find(ids: readonly string[]): Map<string, { readonly n: number; readonly paper: StoredPaper }> {
    const rows = this.#connection.all<[string, number, string, string]>(
      `SELECT asked.value, w.n, w.id, w.body FROM json_each(?) AS asked CROSS JOIN works AS w ON w.n = coalesce(
         (SELECT work FROM work_aliases WHERE alias = asked.value), (SELECT n FROM works WHERE id = asked.value))`,
      [idList(ids)],
    );
    return new Map(rows.map(([asked, n, id, body]) => [asked, { n, paper: unpackPaper(id, JSON.parse(body)) }]));
  }

  /** By row number. */
  numbered(numbers: readonly number[]): Map<number, StoredPaper> {
    const rows = this.#connection.all<[number, string, string]>(
      'SELECT w.n, w.id, w.body FROM json_each(?) AS asked CROSS JOIN works AS w ON w.n = asked.value',
      [JSON.stringify(numbers)],
    );
    return new Map(rows.map(([n, id, body]) => [n, unpackPaper(id, JSON.parse(body))]));
  }

  /** Of these works, by id. */
  aliasesOf(ids: readonly string[]): Map<string, string[]> {
    const rows = this.#connection.all<[string, string]>(
      `SELECT w.id, a.alias FROM json_each(?) AS asked CROSS JOIN works AS w ON w.id = asked.value
         CROSS JOIN work_aliases AS a ON a.work = w.n ORDER BY a.alias`,
      [idList(ids)],
    );
    return groupPairs(rows);
  }

  /** Totals of the whole library, without imported graphs. Reads an index of all references. */
  evidenceCounts(): EvidenceCounts {
    const [records] = this.#connection.get<[number]>('SELECT count(record) FROM forms')!;
    const rules = this.#connection.all<[string, number]>(
      `SELECT iif(cited.work = citing.work, 'self-citation', coalesce(cited.rule, 'no-title')), count(*)
         FROM reference_strings AS s LEFT JOIN forms AS cited ON cited.n = s.form
         LEFT JOIN forms AS citing ON citing.record = s.record GROUP BY 1 ORDER BY 1`,
    );
    const byRule = Object.fromEntries(rules);
    const references = rules.reduce((sum, [, count]) => sum + count, 0);
    return { records, references, ...this.counts(), selfCitations: byRule['self-citation'] ?? 0, byRule };
  }

  counts(): { readonly works: number; readonly stubs: number } {
    const [works, stubs] = this.#connection.get<[number, number]>(
      'SELECT count(*), coalesce(sum(stub), 0) FROM works',
    )!;
    return { works, stubs };
  }
}

function toBody(paper: StoredPaper): string {
  return paper.status === 'stub' ? packPaper(paper) : JSON.stringify(paper);
}

/** Earlier releases did not pack stubs. */
function isSameBody(id: string, stored: string | undefined, body: string): boolean {
  if (stored === undefined || stored === body) return stored === body;
  return stored.includes('"status":"stub"') && toBody(unpackPaper(id, JSON.parse(stored))) === body;
}
