import { addTo } from '../../../graph/model/group-by.ts';
import { asArray, asObject } from '../../../graph/model/objects.ts';

/** Zotero's collections: which an item is in, each with those around it. */
export interface ZoteroCollection {
  readonly key: string;
  readonly name: string;
  /** Keys of the collections in it. */
  readonly collections: readonly string[];
  /** Keys of its items. */
  readonly items: readonly string[];
}

/** Paths of names by an item's key, in the order of the collections. */
export type CollectionPaths = ReadonlyMap<string, readonly (readonly string[])[]>;

export function collectionPaths(collections: readonly ZoteroCollection[]): CollectionPaths {
  const byKey = new Map(collections.map((collection) => [collection.key, collection]));
  const inner = new Set(collections.flatMap((collection) => collection.collections));
  const paths = new Map<string, (readonly string[])[]>();
  const seen = new Set<string>();
  const visit = ({ key, name, collections: below, items }: ZoteroCollection, above: readonly string[]) => {
    if (seen.has(key)) return;
    seen.add(key);
    const path = [...above, name];
    for (const item of items) addTo(paths, item, path);
    for (const child of below) if (byKey.has(child)) visit(byKey.get(child)!, path);
  };
  for (const collection of collections) if (!inner.has(collection.key)) visit(collection, []);
  return paths;
}

/** Those that stand beside the items of "Better BibTeX JSON"; none in a file that is no whole JSON. */
export function collectionsInJson(text: string): CollectionPaths {
  if (!/^\s*\{/.test(text) || !text.includes('"collections"')) return new Map();
  try {
    const { collections } = JSON.parse(text) as { readonly collections?: Readonly<Record<string, unknown>> };
    return collectionPaths(Object.entries(collections ?? {}).flatMap(([key, value]) => toCollection(key, value)));
  } catch {
    return new Map();
  }
}

function toCollection(key: string, value: unknown): ZoteroCollection[] {
  const { name, collections, items } = asObject(value);
  const keys = (list: unknown) => asArray(list).map(String);
  return typeof name === 'string' ? [{ key, name, collections: keys(collections), items: keys(items) }] : [];
}
