/** Opens the engine: it owns the store, the arrays and the snapshot file beside them. */

import {
  authorsDefaults,
  checkedLineageQuery,
  clustersDefaults,
  compareDefaults,
  fieldDefaults,
  lineageDefaults,
  mainPathDefaults,
  mostCitedDefaults,
  pathsDefaults,
  prerequisitesDefaults,
  similarDefaults,
  stemmaDefaults,
  storyDefaults,
} from '../answers/bounds.ts';
import type { MainPathAnswer } from '../answers/paths.ts';
import type { System } from '../model/system.ts';
import { understand } from '../questions/understand.ts';
import { clusterTurns } from './cluster-turns.ts';
import type { Engine, EngineOptions } from './engine.ts';
import { GraphHolder } from './memory/graph-holder.ts';
import type { LoadedGraph } from './memory/loaded-graph.ts';
import { defaultMaxCitations, defaultScopeLimits, wholeGraphOnly } from './memory/scope.ts';
import { openSnapshotFile } from './memory/snapshot-file.ts';
import { VersionCache } from './memory/version-cache.ts';
import { findPapers } from './names/find-papers.ts';
import { findMeanings, findSubjects } from './names/find-subjects.ts';
import { GraphNames } from './names/graph-names.ts';
import { KnownConcepts } from './names/known-concepts.ts';
import { knownSystems } from './names/known-systems.ts';
import { NamedThings } from './names/named-things.ts';
import { searchPapers } from './names/search.ts';
import { fullTextIndex, type OnWholeGraph, titleIndex } from './names/title-index.ts';
import { aroundNeed, chainNeed, collectionNeed, walkNeed } from './needs.ts';
import { toPaper } from './papers/to-paper.ts';
import { authorsOf } from './queries/authors.ts';
import { compareSubjects } from './queries/compare/compare.ts';
import { compareLists } from './queries/compare/compare-lists.ts';
import { fieldOf } from './queries/field.ts';
import { lineageOf } from './queries/lineage.ts';
import { allLists, listWithEntries } from './queries/lists.ts';
import { mainPathOf } from './queries/main-path.ts';
import { mostCitedOf } from './queries/most-cited.ts';
import { neighboursOf } from './queries/neighbours.ts';
import { openingOf } from './queries/opening.ts';
import { paperDetails } from './queries/paper.ts';
import { pathsBetween } from './queries/paths.ts';
import { readingOrderOf } from './queries/released/reading-order.ts';
import { similarTo } from './queries/similar.ts';
import { statsOf } from './queries/stats.ts';
import { stemmaOf } from './queries/stemma.ts';
import { storyOf } from './queries/story.ts';
import { planFor } from './queries/study/plan.ts';
import { prerequisitesOf } from './queries/study/prerequisites.ts';
import { subgraphOf } from './queries/subgraph.ts';
import { systemsBuiltOn } from './queries/systems.ts';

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
  const snapshot = snapshotDir === undefined ? undefined : openSnapshotFile(store, snapshotDir, onWarning);
  const holder = new GraphHolder(store, snapshot, { maxCitations, scopeLimits });
  /** Of the whole collection. */
  const mainPaths = new VersionCache<MainPathAnswer>(8);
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
    const onWhole: OnWholeGraph = (answer) => holder.consistently({ whole: wholeGraphOnly.subjects }, answer, signal);
    const index = (await holder.isHeld()) ? titleIndex(onWhole) : fullTextIndex(store);
    return new GraphNames(store, named, index, await knownConcepts());
  };
  const clusters = clusterTurns(store, clusterElsewhere, () => holder.save());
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
    lineage: async (query, signal) => {
      const whole = checkedLineageQuery({ ...lineageDefaults, ...query });
      return holder.consistently(
        walkNeed(store, whole),
        (loaded) => lineageOf(store, loaded, whole, () => systemsIn(loaded)),
        signal,
      );
    },
    stemma: async ({ open = [], passing = false, ...query }, signal) => {
      const whole = checkedLineageQuery({ ...stemmaDefaults, ...query });
      return holder.consistently(
        walkNeed(store, whole),
        (loaded) => stemmaOf(store, loaded, { ...whole, open, passing }, () => systemsIn(loaded)),
        signal,
      );
    },
    field: (query, signal) =>
      holder.consistently(
        { whole: wholeGraphOnly.field },
        (loaded) => fieldOf(store, loaded, { ...fieldDefaults, ...query }),
        signal,
      ),
    subgraph: (ids) => subgraphOf(store, ids),
    prerequisites: (query, signal) =>
      holder.consistently(
        aroundNeed(store, [query.of], ['prerequisites']),
        (loaded) => prerequisitesOf(store, loaded, { ...prerequisitesDefaults, ...query }),
        signal,
      ),
    subjects: async (text, signal) => findSubjects(await namesOfGraph(signal), text),
    meanings: async (text) => findMeanings(await namesOfGraph(undefined), text),
    understand: async (text, options, signal) => understand(text, await namesOfGraph(signal), options),
    plan: (query, signal) =>
      holder.consistently(
        aroundNeed(store, [query.of, ...(query.include ?? [])], ['stages', 'basis', 'left']),
        async (loaded) =>
          withOpening(
            await planFor(store, loaded, query, { systems: await systemsIn(loaded), questions: topicQuestions }),
            [query.of],
          ),
        signal,
      ),
    readingOrder: (query, signal) =>
      holder.consistently(
        { whole: wholeGraphOnly.readingOrder },
        (loaded) => readingOrderOf(store, loaded, query),
        signal,
      ),
    compare: (query, signal) =>
      holder.consistently(
        aroundNeed(
          store,
          [query.of, query.and],
          ['common', 'buildOnBoth', 'onlyFirst', 'onlySecond', 'totals', 'toRead'],
        ),
        async (loaded) =>
          withOpening(await compareSubjects(store, loaded, await systemsIn(loaded), { ...compareDefaults, ...query }), [
            query.of,
            query.and,
          ]),
        signal,
      ),
    systems: (of, signal) =>
      holder.consistently(
        aroundNeed(store, [of], []),
        async (loaded) => withOpening(await systemsBuiltOn(store, await systemsIn(loaded), of), [of]),
        signal,
      ),
    authors: (query, signal) =>
      holder.consistently(
        aroundNeed(store, [query.of], ['items']),
        (loaded) => authorsOf(store, loaded, { ...authorsDefaults, ...query }),
        signal,
      ),
    mostCited: (query = {}, signal) =>
      holder.consistently(
        query.of === undefined ? { whole: wholeGraphOnly.mostCited } : aroundNeed(store, [query.of], ['items']),
        (loaded) => mostCitedOf(store, loaded, { ...mostCitedDefaults, ...query }),
        signal,
      ),
    similar: (query, signal) =>
      holder.consistently(
        aroundNeed(store, [query.of], ['papers']),
        (loaded) => similarTo(store, loaded, { ...similarDefaults, ...query }),
        signal,
      ),
    paths: (query, signal) =>
      holder.consistently(
        chainNeed(store, query),
        (loaded) => pathsBetween(store, loaded, { ...pathsDefaults, ...query }),
        signal,
      ),
    story: (query, signal) =>
      holder.consistently(
        aroundNeed(store, [query.of], ['papers', 'main', 'steps']),
        async (loaded) => {
          const landmarks = (await (await knownConcepts()).called(query.of.text))?.ids ?? [];
          return withOpening(await storyOf(store, loaded, { ...storyDefaults, ...query }, landmarks), [query.of]);
        },
        signal,
      ),
    withOpening,
    mainPath: (query, signal) => {
      const whole = { ...mainPathDefaults, ...query };
      const isOfAll = whole.ids.length === 0 && whole.between === undefined;
      const answer = (loaded: LoadedGraph, left = signal) => mainPathOf(store, loaded, whole, left);
      return holder.consistently(
        collectionNeed(store, query),
        (loaded) =>
          isOfAll
            ? mainPaths.get(loaded.version, JSON.stringify(whole), (left) => answer(loaded, left), signal)
            : answer(loaded),
        signal,
      );
    },
    clusters: (query, signal) =>
      holder.consistently(
        { whole: wholeGraphOnly.clusters },
        (loaded) => clusters(loaded, { ...clustersDefaults, ...query }, signal),
        signal,
      ),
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
