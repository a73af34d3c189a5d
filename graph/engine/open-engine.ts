/** Opens the engine: it owns the store, the arrays and the cache files beside them. */

import type { System } from '../model/system.ts';
import { understand } from '../questions/understand.ts';
import { clusterTurns } from './cluster-turns.ts';
import type { Engine, EngineOptions, QueryContext } from './engine.ts';
import { openCacheFiles } from './memory/cache-files.ts';
import { GraphHolder } from './memory/graph-holder.ts';
import type { LoadedGraph } from './memory/loaded-graph.ts';
import { defaultMaxCitations, defaultScopeLimits } from './memory/scope.ts';
import { VersionCache } from './memory/version-cache.ts';
import { findPapers } from './names/find-papers.ts';
import { findMeanings, findSubjects } from './names/find-subjects.ts';
import { GraphNames } from './names/graph-names.ts';
import { KnownConcepts } from './names/known-concepts.ts';
import { knownSystems } from './names/known-systems.ts';
import { NamedThings } from './names/named-things.ts';
import { searchPapers } from './names/search.ts';
import { storedModel } from './names/stored-model.ts';
import { fullTextIndex, type OnWholeGraph, titleIndex } from './names/title-index.ts';
import { toPaper } from './papers/to-paper.ts';
import { compareLists } from './queries/compare/compare-lists.ts';
import { allLists, listWithEntries } from './queries/lists.ts';
import { neighboursOf } from './queries/neighbours.ts';
import { openingOf } from './queries/opening.ts';
import { paperDetails } from './queries/paper.ts';
import { statsOf } from './queries/stats.ts';
import { subgraphOf } from './queries/subgraph.ts';

/** For whoever changes the store while others ask. */
export type ChangingEngine = Engine & Pick<GraphHolder, 'whileChanging'>;

export function openEngine({
  store,
  snapshotDir,
  onWarning = () => {},
  maxCitations = defaultMaxCitations,
  scopeLimits = defaultScopeLimits,
  systems = [],
  concepts = [],
  topicQuestions,
  clusterElsewhere,
  library,
}: EngineOptions): ChangingEngine {
  const cache = snapshotDir === undefined ? undefined : openCacheFiles(store, snapshotDir, onWarning);
  const holder = new GraphHolder(store, cache, { maxCitations, scopeLimits });
  const answers = new VersionCache<unknown>(8);
  const systemsByVersion = new VersionCache<readonly System[]>(1);
  const systemsIn = ({ version }: Pick<LoadedGraph, 'version'>) =>
    systemsByVersion.get(version, '', () => knownSystems(store, systems, holder.wordsAt(version)));
  const conceptsByVersion = new VersionCache<KnownConcepts>(1);
  const knownConcepts = async () =>
    conceptsByVersion.get(await store.version(), '', async () => new KnownConcepts(store, concepts));
  const withOpening: Engine['withOpening'] = async (answer, subjects) => {
    const opening = await openingOf(store, await knownConcepts(), subjects);
    return opening.length === 0 ? answer : { ...answer, opening };
  };
  const things = new VersionCache<NamedThings>(1);
  const namesOfGraph = async (signal: AbortSignal | undefined): Promise<GraphNames> => {
    const version = await holder.version();
    const named = await things.get(version, '', async () => {
      const names = await holder.names();
      return NamedThings.of(store, await systemsIn({ version }), names);
    });
    const onWhole: OnWholeGraph = (answer) =>
      holder.consistently({ whole: 'A topic is found by the words of all titles.' }, answer, signal);
    const index = (await holder.isHeld()) ? titleIndex(onWhole, library) : fullTextIndex(store);
    return new GraphNames(store, named, index, await knownConcepts());
  };
  const clusters = clusterTurns(store, cache, clusterElsewhere, () => holder.save());
  const contextOf = (loaded: LoadedGraph, signal: AbortSignal | undefined): QueryContext => ({
    signal,
    topicQuestions,
    withOpening,
    clusters,
    systems: () => systemsIn(loaded),
    concepts: knownConcepts,
    cached: <A>(key: object, make: (abandoned: AbortSignal) => Promise<A>) =>
      answers.get(loaded.version, JSON.stringify(key), make, signal) as Promise<A>,
  });
  const named = (text: string) => library?.withReferenceAsId?.(text) ?? text;
  return {
    store,
    paper: async (id) => {
      const details = await paperDetails(store, id, library);
      return withOpening(details, [{ text: details.shortName ?? '', kind: 'paper', papers: [details.id] }]);
    },
    storedPapers: (ids) => findPapers(store, ids),
    search: async (query, limit) =>
      (await searchPapers(store, query, limit)).map((paper) => toPaper(paper, paper.counts)),
    neighbours: (id, direction, options) => neighboursOf(store, id, direction, options),
    subgraph: (ids) => subgraphOf(store, ids),
    subjects: async (text, signal) => findSubjects(await namesOfGraph(signal), named(text)),
    meanings: async (text) => findMeanings(await namesOfGraph(undefined), named(text)),
    understand: async (text, options, signal) =>
      understand(named(text), await namesOfGraph(signal), storedModel(), options),
    onGraph: (need, answer, signal) =>
      holder.consistently(need, (loaded) => answer(loaded, contextOf(loaded, signal)), signal),
    withOpening,
    lists: () => allLists(store, library),
    compareLists: (query) => compareLists(store, { limit: 20, ...query }, library),
    versionEvidence: (ids) => library?.versionEvidence(ids) ?? new Map(),
    keys: library?.keys,
    bibliography: (list) => library?.bibliography(list) ?? null,
    list: (id) => listWithEntries(store, id, library),
    stats: () => statsOf(store),
    warmUp: () => holder.warmUp(),
    whileChanging: (change) => holder.whileChanging(change),
    close: async () => {
      await holder.close();
      await store.close();
    },
  };
}
