/**
 * What a reader keeps: collections, notes, and choices for plans. The graph never gets them, so they change no answer. A paper
 * is stored by the id that it had then, and found through aliases and former ids, so it follows every merge.
 */
import type { SavedCollection } from '../../graph/engine/library-view.ts';
import { StemmaError } from '../../graph/model/errors.ts';
import { shorten } from '../../graph/model/shorten.ts';
import type { Connection } from '../../graph/sqlite/connection.ts';
import { slug } from './lists/list-ids.ts';

interface Saved {
  /** By its id as a list. */
  readonly collection: SavedCollection;
  /** By the id of the paper. */
  readonly note: string;
  /** By subject. */
  readonly plan: { readonly skip: readonly string[]; readonly include: readonly string[] };
}

/** @param name a collection's name, slug or id */
export function collectionId(name: string): string {
  return `saved:${slug(name.replace(/^saved:/, ''))}`;
}

export class SavedRows {
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** In the order of the keys. */
  all<K extends keyof Saved>(kind: K): Map<string, Saved[K]> {
    const rows = this.#connection.all<[string, string]>('SELECT key, body FROM saved WHERE kind = ? ORDER BY key', [
      kind,
    ]);
    return new Map(rows.map(([key, body]) => [key, JSON.parse(body)]));
  }

  get<K extends keyof Saved>(kind: K, key: string): Saved[K] | undefined {
    const row = this.#connection.get<[string]>('SELECT body FROM saved WHERE kind = ? AND key = ?', [kind, key]);
    return row && JSON.parse(row[0]);
  }

  /** @param value null deletes it */
  set<K extends keyof Saved>(kind: K, key: string, value: Saved[K] | null): void {
    if (value === null) this.#connection.run('DELETE FROM saved WHERE kind = ? AND key = ?', [kind, key]);
    else this.#connection.run('INSERT OR REPLACE INTO saved VALUES (?, ?, ?)', [kind, key, JSON.stringify(value)]);
  }

  /**
   * Stores a collection under the id that its name gives, and returns it.
   * @param former its id so far
   * @throws StemmaError `bad-input` for a name without letters or digits, or that of another collection
   */
  putCollection(former: string, name: string, papers: SavedCollection['papers']): SavedCollection {
    const id = collectionId(name);
    if (id === collectionId(''))
      throw new StemmaError('bad-input', 'The name of a collection needs a letter or digit.');
    if (id !== former && this.get('collection', id) !== undefined)
      throw new StemmaError('bad-input', `There is already a collection "${shorten(name)}".`);
    const collection = { id, name: name.replace(/^saved:/, ''), papers };
    this.set('collection', former, null);
    this.set('collection', id, collection);
    return collection;
  }

  /** The ids of all papers that a reader saved, noted or added to a plan. */
  papers(): string[] {
    return [
      ...[...this.all('collection').values()].flatMap(({ papers }) => papers.map(({ id }) => id)),
      ...this.all('note').keys(),
      ...[...this.all('plan').values()].flatMap(({ include }) => include),
    ];
  }
}
