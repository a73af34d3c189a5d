/** Finds the papers that reading lists name, once for each loaded graph and state of the lists. */
import type { Plan } from '../../answers/study.ts';
import { distinctBy } from '../../model/arrays.ts';
import { groupBy } from '../../model/group-by.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import type { LoadedGraph } from '../memory/loaded-graph.ts';
import { nextTurn } from '../memory/next-turn.ts';

type Companion = Plan['stages'][number]['papers'][number]['companions'][number];

interface Listed {
  /** A change of lists alone leaves the loaded graph as it is, but counts in the library. */
  readonly change: number | undefined;
  readonly papers: ReadonlySet<number>;
  readonly companions: ReadonlyMap<number, readonly Companion[]>;
}

const cache = new WeakMap<LoadedGraph, Listed>();

export async function listedPapers(store: GraphStore, loaded: LoadedGraph): Promise<ReadonlySet<number>> {
  return (await readListed(store, loaded)).papers;
}

/** Returns the links that appear under a paper in the reading lists: the easier article, the talk. */
export async function companionsOf(store: GraphStore, loaded: LoadedGraph, paper: number): Promise<Companion[]> {
  const links = (await readListed(store, loaded)).companions.get(paper) ?? [];
  return distinctBy(links, ({ url }) => url);
}

async function readListed(store: GraphStore, loaded: LoadedGraph): Promise<Listed> {
  const cached = cache.get(loaded);
  const change = (await store.origin())?.change;
  if (cached !== undefined && cached.change === change) return cached;
  const listed = { change, papers: new Set<number>(), companions: new Map<number, readonly Companion[]>() };
  for (const { id } of await store.lists()) {
    await nextTurn();
    const entries = (await store.list(id))?.entries ?? [];
    const under = groupBy(
      entries.filter(({ papers }) => papers.length === 0),
      ({ parent }) => parent,
    );
    // Entries may name papers by former ids.
    const ids = await store.resolve(entries.flatMap(({ papers }) => papers));
    for (const { key, papers } of entries) {
      const links = (under.get(key) ?? []).flatMap(({ kind, links }) =>
        links.map(({ url, text }) => ({ url, text, kind })),
      );
      for (const paper of papers.flatMap((each) => loaded.graph.ids.numberOf(ids.get(each) ?? '') ?? [])) {
        listed.papers.add(paper);
        if (links.length > 0) listed.companions.set(paper, [...(listed.companions.get(paper) ?? []), ...links]);
      }
    }
  }
  cache.set(loaded, listed);
  return listed;
}
