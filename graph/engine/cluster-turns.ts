/** Divides papers into subjects one question at a time, in another process where there is one, and keeps the answers. */
import PQueue from 'p-queue';
import type { ClustersAnswer, ClustersQuery } from '../answers/clusters.ts';
import { isStub } from '../lineage/arrays/citation-graph.ts';
import type { GraphStore } from '../store/graph-store.ts';
import type { EngineOptions } from './engine.ts';
import type { CacheFiles } from './memory/cache-files.ts';
import type { LoadedGraph } from './memory/loaded-graph.ts';
import { VersionCache } from './memory/version-cache.ts';
import { listedPapers } from './papers/listed-papers.ts';
import { clustersOf } from './queries/clusters/clusters.ts';
import { mostDivided } from './queries/clusters/divided-graph.ts';
import { subjectsOf } from './queries/clusters/subjects-of.ts';

/** @param saveSnapshot lets the other process open the graph without reading the whole store */
export function clusterTurns(
  store: GraphStore,
  cache: CacheFiles | undefined,
  elsewhere: EngineOptions['clusterElsewhere'],
  saveSnapshot: () => Promise<void>,
) {
  const [ofGraph, ofSubjects] = [new VersionCache<ClustersAnswer>(8), new VersionCache<ClustersAnswer>(8)];
  const turns = new PQueue({ concurrency: 1 });

  const here = (loaded: LoadedGraph, { of, ...query }: ClustersQuery) =>
    of === undefined ? clustersOf(store, loaded, query) : subjectsOf(store, loaded, { ...query, of });

  function inTurn(loaded: LoadedGraph, query: ClustersQuery, signal: AbortSignal): Promise<ClustersAnswer> {
    const divide = async () => {
      if (elsewhere !== undefined) await saveSnapshot();
      signal.throwIfAborted();
      // Starting a process may throw at once, as when memory is short.
      const there = async () => elsewhere?.(query, signal);
      const answer = await there().catch(() => undefined);
      signal.throwIfAborted();
      return answer ?? here(loaded, query);
    };
    return turns.add(divide, { signal });
  }

  /** All that clusters depend on beside the question. Null: the store has changed since the graph was loaded, or cannot tell. */
  async function dataOf(loaded: LoadedGraph): Promise<string | null> {
    const { version, graph } = loaded;
    const mark = (await store.version()) === version ? await store.markOf(version) : null;
    const listed = graph.paperCount > mostDivided ? [...(await listedPapers(store, loaded))] : [];
    return mark === null ? null : JSON.stringify([mark, graph.paperCount, graph.citationCount, listed]);
  }

  async function ofWholeGraph(loaded: LoadedGraph, query: ClustersQuery, left: AbortSignal | undefined) {
    const data = await dataOf(loaded);
    const question = JSON.stringify(Object.entries(query).sort());
    const make = async (signal: AbortSignal): Promise<ClustersAnswer> => {
      if (data === null) return inTurn(loaded, query, signal);
      const entry = { kind: 'clusters', question, data } as const;
      const kept = await cache?.read<ClustersAnswer>(entry);
      const answer = kept ?? (await inTurn(loaded, query, signal));
      if (kept === undefined && (await dataOf(loaded)) === data) cache?.write(entry, answer);
      return answer;
    };
    return ofGraph.get(loaded.version, question + data, make, left);
  }

  return async (loaded: LoadedGraph, query: ClustersQuery, left: AbortSignal | undefined): Promise<ClustersAnswer> => {
    if (query.of === undefined) {
      const answer = await ofWholeGraph(loaded, { ...query, stubs: true }, left);
      return query.stubs ? answer : withoutStubs(loaded, answer);
    }
    // Starting a process would take longer.
    if (loaded.graph.paperCount <= mostDivided) return here(loaded, query);
    return ofSubjects.get(loaded.version, JSON.stringify(query), (signal) => inTurn(loaded, query, signal), left);
  };
}

function withoutStubs({ graph }: LoadedGraph, answer: ClustersAnswer): ClustersAnswer {
  const hasRecord = (id: string): boolean => !isStub(graph, graph.ids.numberOf(id) ?? -1);
  const clusters = answer.clusters.map((cluster) => ({
    ...cluster,
    members: cluster.members.filter(hasRecord),
    between: cluster.between.filter(hasRecord),
  }));
  return { ...answer, query: { ...answer.query, stubs: false }, clusters };
}
