/** Finds the papers that reading lists name, once for each loaded graph. */
import type { GraphStore } from '../../store/graph-store.ts';
import type { LoadedGraph } from '../memory/loaded-graph.ts';
import { nextTurn } from '../memory/next-turn.ts';

const cache = new WeakMap<LoadedGraph, ReadonlySet<number>>();

export async function listedPapers(store: GraphStore, loaded: LoadedGraph): Promise<ReadonlySet<number>> {
  const cached = cache.get(loaded);
  if (cached !== undefined) return cached;
  const listed = new Set<number>();
  for (const { id } of await store.lists()) {
    await nextTurn();
    const ids = (await store.list(id))?.entries.flatMap(({ papers }) => papers) ?? [];
    // Entries may name papers by former ids.
    for (const paper of (await store.resolve(ids)).values()) {
      const number = loaded.graph.ids.numberOf(paper);
      if (number !== undefined) listed.add(number);
    }
  }
  cache.set(loaded, listed);
  return listed;
}
