/** Divides papers into subjects one question at a time, in another process where there is one, and keeps the answers. */
import PQueue from 'p-queue';
import type { ClustersAnswer, ClustersQuery } from '../answers/clusters.ts';
import type { GraphStore } from '../store/graph-store.ts';
import type { EngineOptions } from './engine.ts';
import type { LoadedGraph } from './memory/loaded-graph.ts';
import { VersionCache } from './memory/version-cache.ts';
import { clustersOf } from './queries/clusters/clusters.ts';
import { mostDivided } from './queries/clusters/divided-graph.ts';
import { subjectsOf } from './queries/clusters/subjects-of.ts';

/** @param saveSnapshot lets the other process open the graph without reading the whole store */
export function clusterTurns(
  store: GraphStore,
  elsewhere: EngineOptions['clusterElsewhere'],
  saveSnapshot: () => Promise<void>,
) {
  const [ofGraph, ofSubjects] = [new VersionCache<ClustersAnswer>(8), new VersionCache<ClustersAnswer>(8)];
  const turns = new PQueue({ concurrency: 1 });
  return (loaded: LoadedGraph, query: ClustersQuery, left: AbortSignal | undefined): Promise<ClustersAnswer> => {
    const { of } = query;
    const here = () =>
      of === undefined ? clustersOf(store, loaded, query) : subjectsOf(store, loaded, { ...query, of });
    // Starting a process would take longer.
    if (of !== undefined && loaded.graph.paperCount <= mostDivided) return here();
    const divide = async (signal: AbortSignal) => {
      if (elsewhere !== undefined) await saveSnapshot();
      signal.throwIfAborted();
      // Starting a process may throw at once, as when memory is short.
      const there = async () => elsewhere?.(query, signal);
      const answer = await there().catch(() => undefined);
      signal.throwIfAborted();
      return answer ?? here();
    };
    const inTurn = (signal: AbortSignal) => turns.add(() => divide(signal), { signal });
    return (of === undefined ? ofGraph : ofSubjects).get(loaded.version, JSON.stringify(query), inTurn, left);
  };
}
