/**
 * Stores the keys that releases without stored keys printed, so that documents which cite them keep working. Those releases
 * printed the base key for a paper by itself, and added `a`, `b`, `c` by id where papers of one export shared it.
 */
import { groupBy } from '../../../graph/model/group-by.ts';
import { parseNames } from '../../../graph/model/name-parts.ts';
import type { StoredPaper } from '../../../graph/model/paper.ts';
import { keyFromParts, TakenKeys } from '../../../graph/names/citation-keys.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { parsedBodies } from '../../../graph/sqlite/documents.ts';
import { ChangeNotes } from '../change-notes.ts';
import { KeyRows } from './key-rows.ts';

type KeyedPaper = Pick<StoredPaper, 'id' | 'title' | 'authors' | 'year' | 'status'>;

/**
 * Of papers that share a base key, the one that exports most likely had by itself keeps it: the only listed one, else the only
 * one with a record. The others get their letters. Call this before the papers are merged again.
 * @param papers as the release stored them; of several with one id the first counts
 * @returns their ids
 */
export function keepReleasedKeys(
  connection: Connection,
  papers: Iterable<KeyedPaper>,
  listed: ReadonlySet<string>,
): string[] {
  const byId = new Map<string, { id: string; base: string; rank: number }>();
  for (const { id, authors, year, title, status } of papers) {
    const rank = listed.has(id) ? 2 : Number(status === 'full');
    if (!byId.has(id)) byId.set(id, { id, rank, base: keyFromParts(parseNames(authors)[0], year, title) });
  }
  const groups = groupBy(byId.values(), ({ base }) => base);
  const taken = new TakenKeys();
  for (const base of groups.keys()) taken.take(base);
  const keys = [...groups.keys()].sort().flatMap((base) => {
    const group = groups.get(base)!.sort((a, b) => (a.id < b.id ? -1 : 1));
    const [first, second] = group.toSorted((a, b) => b.rank - a.rank);
    const lettered = group.map((paper) => ({ ...paper, key: second === undefined ? base : taken.takeNext(base) }));
    return lettered.map((paper) =>
      paper.id === first!.id && paper.rank !== second?.rank ? { ...paper, key: base } : paper,
    );
  });
  // A merge keeps the older key, so the keys most likely in use come first.
  new KeyRows(connection).add(keys.sort((a, b) => b.rank - a.rank).map(({ id, key }) => [id, key]));
  return [...byId.keys()];
}

/** The migration of a library that has papers and no keys. */
export function keepKeysOfLibrary(connection: Connection): void {
  const listed = connection.all<[string]>('SELECT DISTINCT paper FROM line_papers').map(([id]) => id);
  new ChangeNotes(connection).note({ papers: keepReleasedKeys(connection, papersOf(connection), new Set(listed)) });
}

function* papersOf(connection: Connection): Generator<KeyedPaper> {
  const imported = "imported_papers WHERE id NOT IN (SELECT alias FROM work_aliases) AND body ->> 'status'";
  for (const rows of ['works WHERE true', `${imported} = 'full'`, `${imported} = 'stub'`]) {
    const after = (n: number) =>
      connection.all<[number, string]>(`SELECT n, body FROM ${rows} AND n > ? ORDER BY n LIMIT 5000`, [n]);
    for (let part = after(0); part.length > 0; part = after(part.at(-1)![0]))
      yield* parsedBodies<KeyedPaper>(
        connection,
        part.map(([, body]) => body),
      );
  }
}
