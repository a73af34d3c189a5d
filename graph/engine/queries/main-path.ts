/**
 * The main path of a collection, oldest first: the chain of citations that most search paths run through, the other heavy
 * routes beside it, and the papers on a longest chain. It says what the collection holds, so the answer says how large that
 * is.
 */
import type { MainPathAnswer, MainPathQuery, WeighedCitation } from '../../answers/paths.ts';
import { recordedPapers } from '../../lineage/arrays/citation-graph.ts';
import { lineageAmong, lineageDag } from '../../lineage/arrays/lineage-dag.ts';
import { type MainPathCitation, mainPaths } from '../../lineage/main-path/main-paths.ts';
import type { Collection } from '../../lineage/main-path/search-path-count.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { type LoadedGraph, numberOf, scopeOf } from '../memory/loaded-graph.ts';
import { inTurns } from '../memory/next-turn.ts';
import { findPaper, findPapers } from '../names/find-papers.ts';
import { completenessOf } from '../papers/completeness.ts';
import { NumberedPapers } from '../papers/numbered-papers.ts';

/** More papers on longest chains than this are not named: then the chain says nothing. */
const criticalShown = 500;

/** @throws StemmaError `not-found` */
export async function mainPathOf(
  store: GraphStore,
  loaded: LoadedGraph,
  query: MainPathQuery,
  signal: AbortSignal | undefined,
): Promise<MainPathAnswer> {
  const { main, routes, citations, critical, collection } = await inTurns(
    mainPaths(await collectionOf(store, loaded, query), query.weights, query.routes),
    signal,
  );
  const onLongest = critical.papers.slice(0, criticalShown);
  const papers = await NumberedPapers.fetch(store, loaded, [
    ...main,
    ...routes.flatMap((route) => route.papers),
    ...onLongest,
  ]);
  const withIds = ({ citing, cited, share }: MainPathCitation): WeighedCitation => ({
    citing: papers.id(citing),
    cited: papers.id(cited),
    share,
  });
  const all = papers.all();
  return {
    query,
    collection,
    main: papers.ids(main),
    routes: routes.map((route) => ({ key: withIds(route.key), papers: papers.ids(route.papers) })),
    weights: citations.map(withIds),
    critical: { length: critical.length, papers: papers.ids(onLongest) },
    papers: all,
    citations: await store.citationsAmong(all.map(({ id }) => id)),
    completeness: completenessOf(all),
    scope: scopeOf(loaded),
  };
}

async function collectionOf(store: GraphStore, loaded: LoadedGraph, query: MainPathQuery): Promise<Collection> {
  const { graph } = loaded;
  if (query.between !== undefined) {
    const ends = await Promise.all(query.between.map((id) => findPaper(store, id)));
    const [older, newer] = ends.map(({ id }) => numberOf(loaded, id)).sort((a, b) => a - b);
    return { ...lineageDag(graph), between: [older!, newer!] };
  }
  if (query.ids.length === 0) return query.stubs ? lineageDag(graph) : lineageAmong(graph, recordedPapers(graph));
  const named = (await findPapers(store, query.ids)).map(({ id }) => numberOf(loaded, id));
  return lineageAmong(graph, named);
}
