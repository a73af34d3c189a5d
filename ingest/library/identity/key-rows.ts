/**
 * Citation keys. A key is assigned once and its row stays, also when its paper is merged or removed, so that a `\cite` never
 * comes to mean another paper. Of a paper's rows the first by rank, then by age, is its key; the others are its
 * former keys.
 */
import { groupBy } from '../../../graph/model/group-by.ts';
import { numberedKey } from '../../../graph/names/citation-keys.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { idList, insertAll } from '../../../graph/sqlite/documents.ts';

/** `own`: a bibliography of the user has the key. `formerlyOwn`: none has it any more, and none has another for the paper. */
const ranks = { made: 0, formerlyOwn: 1, own: 2 } as const;

type KeyRow = readonly [paper: string, key: string, rank: number, n: number];

export interface ChangedKey {
  readonly paper: string;
  readonly from: string;
  readonly to: string;
}

/** Methods that write return the ids of papers whose key may have changed. */
export class KeyRows {
  readonly #connection: Connection;
  /** While changes are watched: the last row number at the start, and the papers of the keys that exports had then. */
  #watched: { readonly last: number; readonly papers: Map<string, string>; readonly seen: Set<string> } | null = null;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** By paper id; aliases are not followed. */
  of(ids: readonly string[]): Map<string, string> {
    return new Map([...this.#rows(ids)].map(([id, [first]]) => [id, first![1]]));
  }

  /** Of the papers that have a key: whether one of theirs is, or was, the user's own. */
  haveOwn(ids: readonly string[]): Map<string, boolean> {
    return new Map([...this.#rows(ids)].map(([id, [first]]) => [id, first![2] !== ranks.made]));
  }

  /** The keys that each paper had before its present one, by paper id. */
  formerOf(ids: readonly string[]): Map<string, string[]> {
    return new Map([...this.#rows(ids)].map(([id, rows]) => [id, rows.slice(1).map(([, key]) => key)]));
  }

  /** Paper ids by present or former key. Case counts in a key without a digit, which may also be a paper's name. */
  papersWith(keys: readonly string[]): Map<string, string> {
    const holders = this.#holders(keys);
    return new Map(
      keys.flatMap((key) => {
        const [paper, stored] = holders.get(key.toLowerCase()) ?? [];
        return paper !== undefined && (stored === key || /\d/.test(key)) ? [[key, paper] as const] : [];
      }),
    );
  }

  /** @returns a function that ends the watch, and tells which keys were replaced meanwhile */
  watch(): () => ChangedKey[] {
    const last = this.#lastRow();
    const papers = new Map<string, string>();
    this.#watched = { last, papers, seen: new Set() };
    return () => {
      this.#watched = null;
      const now = this.of([...papers.values()]);
      const all = [...papers].map(([from, paper]) => ({ paper, from, to: now.get(paper) ?? from }));
      return all.filter(({ from, to }) => from !== to).sort((a, b) => (a.from < b.from ? -1 : 1));
    };
  }

  /** Stores keys by paper id, except those that are taken. */
  add(keys: Iterable<readonly [paper: string, key: string]>): void {
    insertAll(this.#connection, 'INSERT OR IGNORE INTO citation_keys (paper, key)', [...keys]);
  }

  /**
   * Gives a key to each of these papers that has none. Of papers with one base key, the first gets it without a letter.
   * @param mayHaveOne ids of those that may have a key already
   */
  assign(
    papers: readonly { readonly id: string; readonly base: string }[],
    mayHaveOne = papers.map(({ id }) => id),
  ): string[] {
    const known = this.#rows(mayHaveOne);
    const bases = new Map(papers.filter(({ id }) => !known.has(id)).map(({ id, base }) => [id, base]));
    const before = this.#lastRow();
    this.add(bases);
    const added = new Set(
      this.#connection.all<[string]>('SELECT paper FROM citation_keys WHERE n > ?', [before]).map(([id]) => id),
    );
    const left = [...bases].filter(([id]) => !added.has(id));
    const taken = this.#beginningWith(left.map(([, base]) => base));
    const last = new Map<string, number>();
    this.add(
      left.map(([id, base]) => {
        last.set(base, freeNumber(taken, base, last.get(base) ?? 0));
        const key = numberedKey(base, last.get(base)!);
        taken.add(key);
        return [id, key];
      }),
    );
    return [...bases.keys()];
  }

  /** Hands all keys of some ids to other ids, all at once. */
  move(moves: ReadonlyMap<string, string>): string[] {
    const rows = [...this.#rows([...moves.keys()]).values()].flat();
    this.#noteKeys(rows.flatMap(([paper]) => [paper, moves.get(paper)!]));
    for (const [paper, key] of rows) this.#hand(key, moves.get(paper)!);
    return rows.map(([paper]) => moves.get(paper)!);
  }

  /**
   * Returns keys to the papers that had them first, when a merge is undone or a removed paper comes back.
   * @param papers those without a key, each with its aliases
   */
  giveBack(
    papers: readonly { readonly paper: { readonly id: string }; readonly aliases: readonly string[] }[],
  ): string[] {
    const names: string[] = [];
    for (const { paper, aliases } of papers) names.push(paper.id, ...aliases);
    const rows = this.#connection.all<[string, string, string, number]>(
      `SELECT k.key, k.first_paper, k.paper, EXISTS (SELECT 1 FROM works WHERE id = k.paper)
           OR EXISTS (SELECT 1 FROM imported_papers WHERE id = k.paper)
         FROM json_each(?) AS asked CROSS JOIN citation_keys AS k ON k.first_paper = asked.value
       WHERE k.rank = ${ranks.made} ORDER BY k.n`,
      [idList(names)],
    );
    if (rows.length === 0) return [];
    const owners = new Map(papers.flatMap(({ paper: { id }, aliases }) => [id, ...aliases].map((name) => [name, id])));
    return rows.flatMap(([key, first, holder, exists]) => {
      if (exists === 1 && this.#rows([holder]).get(holder)!.length === 1) return [];
      this.#hand(key, owners.get(first)!);
      return [holder, owners.get(first)!];
    });
  }

  /**
   * Records the keys that the user's bibliographies have for these papers now. Such a key is taken from another paper, unless
   * a bibliography has it for that paper too, which still exists.
   */
  setOwn(own: ReadonlyMap<string, readonly string[]>): string[] {
    const before = this.#rows([...own.keys()]);
    const dropped = [...before.values()]
      .flat()
      .filter(([paper, key, rank]) => rank === ranks.own && !own.get(paper)!.includes(key));
    this.#noteKeys(dropped.map(([paper]) => paper));
    for (const [paper, key] of dropped) {
      const isCurrent = before.get(paper)![0]![1] === key;
      this.#rank(key, isCurrent ? ranks.formerlyOwn : ranks.made);
    }
    const holders = this.#holders([...own.values()].flat());
    const claims = [...own].flatMap(([paper, keys]) => keys.map((key) => [paper, key] as const));
    const granted: (readonly [string, string])[] = [];
    const changed = dropped.map(([paper]) => paper);
    for (const [paper, key] of claims) {
      const [holder = paper, , rank] = holders.get(key.toLowerCase()) ?? [];
      if (rank === ranks.own && (own.has(holder) || this.#exists(holder))) continue;
      holders.set(key.toLowerCase(), [paper, key, ranks.own, 0]);
      granted.push([paper, key]);
      changed.push(paper, holder);
    }
    this.#noteKeys(changed);
    insertAll(
      this.#connection,
      'INSERT OR REPLACE INTO citation_keys (paper, key, rank)',
      granted.map((row) => [...row, ranks.own]),
    );
    for (const [, ...reserved] of this.#rows([...before.keys()]).values()) {
      for (const [, key, rank] of reserved) if (rank === ranks.formerlyOwn) this.#rank(key, ranks.made);
    }
    return changed;
  }

  /** Notes the keys of papers before their first change. */
  #noteKeys(ids: readonly string[]): void {
    if (this.#watched === null) return;
    const { last, papers, seen } = this.#watched;
    for (const [paper, [first]] of this.#rows(ids.filter((id) => !seen.has(id))))
      if (first![3] <= last) papers.set(first![1], paper);
    for (const id of ids) seen.add(id);
  }

  #exists(paper: string): boolean {
    return this.#connection.get('SELECT 1 FROM works WHERE id = ?', [paper]) !== undefined;
  }

  #lastRow(): number {
    return this.#connection.get<[number]>('SELECT coalesce(max(n), 0) FROM citation_keys')![0];
  }

  /** By paper, its key first. */
  #rows(ids: readonly string[]): Map<string, KeyRow[]> {
    return groupBy(this.#select('paper', ids), ([paper]) => paper);
  }

  #holders(keys: readonly string[]): Map<string, KeyRow> {
    return new Map(this.#select('key', keys).map((row) => [row[1].toLowerCase(), row]));
  }

  #select(column: 'paper' | 'key', values: readonly string[]): KeyRow[] {
    if (values.length === 0) return [];
    return this.#connection.all<KeyRow>(
      `SELECT k.paper, k.key, k.rank, k.n FROM json_each(?) AS asked CROSS JOIN citation_keys AS k ON k.${column} = asked.value
         ORDER BY k.rank DESC, k.n`,
      [idList(values)],
    );
  }

  #hand(key: string, paper: string): void {
    const sql = 'UPDATE citation_keys SET first_paper = coalesce(first_paper, paper), paper = ? WHERE key = ?';
    this.#connection.run(sql, [paper, key]);
    if (this.#watched?.papers.has(key)) this.#watched.papers.set(key, paper);
  }

  #rank(key: string, rank: number): void {
    this.#connection.run('UPDATE citation_keys SET rank = ? WHERE key = ?', [rank, key]);
  }

  /** The stored keys that begin with one of these bases and are longer, in lower case. */
  #beginningWith(bases: readonly string[]): Set<string> {
    if (bases.length === 0) return new Set();
    const sql = `SELECT lower(k.key) FROM json_each(?) AS base
      CROSS JOIN citation_keys AS k ON k.key > base.value AND k.key < base.value || '{'`;
    return new Set(this.#connection.all<[string]>(sql, [idList(bases)]).flat());
  }
}

/** Exponential search from a number that is taken: thousands of papers may share a base key. */
function freeNumber(keys: ReadonlySet<string>, base: string, taken: number): number {
  let step = 1;
  while (keys.has(numberedKey(base, taken + step))) step *= 2;
  return step === 1 ? taken + 1 : freeNumber(keys, base, taken + step / 2);
}
