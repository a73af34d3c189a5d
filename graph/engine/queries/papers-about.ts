/** Narrows a tree or a lineage by words: which of its papers are about them, and which systems. */
import type { Lineage, LineageQuery } from '../../answers/lineage.ts';
import { findName, papersOfName } from '../../lineage/facts/name-index.ts';
import type { Traversal } from '../../lineage/paths/traversal.ts';
import { papersWithAllWords } from '../../lineage/topics/match-words.ts';
import type { System } from '../../model/system.ts';
import { distinctWords } from '../../model/words.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import type { LoadedGraph } from '../memory/loaded-graph.ts';
import { AuthorNames } from '../names/author-names.ts';
import { systemsBuiltOn } from './systems.ts';

/** On a scope, the texts of so many of the nearest papers are read. */
const maxRead = 20_000;

export type KnownSystems = () => Promise<readonly System[]>;

export interface About {
  readonly papers: ReadonlySet<number>;
  readonly systems: NonNullable<Lineage['systems']>;
}

/**
 * A paper is about the words if its title, keywords and abstract have them all, if they are its topic or author, or if it describes such a system.
 * Returns null for a question without words.
 */
export async function papersAbout(
  store: GraphStore,
  loaded: LoadedGraph,
  { about: words, direction }: LineageQuery,
  { roots, walk }: { readonly roots: readonly number[]; readonly walk: Traversal },
  knownSystems: KnownSystems,
): Promise<About | null> {
  if (words === undefined) return null;
  const builtOn = direction === 'descendants' ? roots.map((root) => loaded.graph.ids.at(root)) : [];
  const facts = await loaded.facts([...walk.papers.subarray(0, maxRead)]);
  const built = await systemsBuiltOn(store, await knownSystems(), { text: words, kind: 'paper', papers: builtOn });
  const systems = systemsAbout(built.items, words);
  const authors = await new AuthorNames(store).called(words);
  const ids = [
    ...authors.flatMap(({ papers }) => papers.map(({ id }) => id)),
    ...systems.flatMap(({ paper }) => paper ?? []),
  ];
  const papers = new Set([
    ...papersWithAllWords(facts.texts, words),
    ...findName(facts.topics, words).flatMap((topic) => [...papersOfName(facts.topics, topic)]),
    ...ids.flatMap((id) => loaded.graph.ids.numberOf(id) ?? []),
  ]);
  return { papers, systems: systems.map(({ id, name, year, what }) => ({ id, name, year, what })) };
}

/**
 * A system has one sentence, which seldom has all words. The last word says what kind of thing is meant, and systems of one kind
 * go together: if one key-value store calls itself a database, all are "distributed databases".
 */
function systemsAbout(systems: readonly System[], words: string): System[] {
  const head = distinctWords(words).at(-1) ?? '';
  const described = systems.filter(({ kind, what }) => distinctWords(`${kind} ${what}`).includes(head));
  const kinds = new Set(described.map(({ kind }) => kind));
  return systems.filter(({ kind, name }) => kinds.has(kind) || distinctWords(name).includes(head));
}
