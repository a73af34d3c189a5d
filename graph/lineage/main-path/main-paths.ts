/** Puts together what readers get as main paths: the global one, the key routes, and the longest chains. Papers are numbered as in the graph. */

import { firstOfEach } from '../../model/arrays.ts';
import { graphNumber } from '../arrays/lineage-dag.ts';
import type { Steps } from '../arrays/steps.ts';
import { criticalPapers } from './criticality.ts';
import { globalMainPath, keyRoutes } from './main-path.ts';
import { log10Of, ratio } from './scaled-numbers.ts';
import { type Collection, type SearchPathMethod, searchPathCounts, searchPathWeight } from './search-path-count.ts';

export interface MainPathCitation {
  readonly citing: number;
  readonly cited: number;
  /** Part of all search paths that run through it, in [0, 1]. */
  readonly share: number;
}

/** Paths are oldest first. Without citations there are none. */
export interface MainPaths {
  readonly main: readonly number[];
  /** Each with the heavy citation that it was grown from. A route found twice is given once, with the heavier key. */
  readonly routes: readonly { readonly key: MainPathCitation; readonly papers: readonly number[] }[];
  /** Those of the main path, then the others of the routes, by citing and cited paper. */
  readonly citations: readonly MainPathCitation[];
  readonly critical: { readonly length: number; readonly papers: readonly number[] };
  /** `log10Paths`: the decimal logarithm of how many search paths there are; 0 also for none. */
  readonly collection: { readonly papers: number; readonly citations: number; readonly log10Paths: number };
}

/** @param routeCount how many of the heaviest citations to extend */
export function* mainPaths(dag: Collection, method: SearchPathMethod, routeCount: number): Steps<MainPaths> {
  const counts = yield* searchPathCounts(dag, method);
  yield;
  const main = globalMainPath(counts);
  const routes = firstOfEach(keyRoutes(counts, routeCount, main), ({ papers }) => papers.join());
  yield;
  const critical = criticalPapers(counts);
  const inGraph = (papers: ArrayLike<number>) => Array.from(papers, (paper) => graphNumber(dag, paper));
  const citation = (citing: number, cited: number): MainPathCitation => ({
    citing: graphNumber(dag, citing),
    cited: graphNumber(dag, cited),
    share: ratio(searchPathWeight(counts, citing, cited), counts.total),
  });
  const stepsOf = (path: readonly number[]) => path.slice(1).map((citing, at) => citation(citing, path[at]!));
  const others = routes
    .flatMap(({ papers }) => stepsOf(papers))
    .sort((a, b) => a.citing - b.citing || a.cited - b.cited);
  return {
    main: inGraph(main),
    routes: routes.map(({ key, papers }) => ({ key: citation(key.citing, key.cited), papers: inGraph(papers) })),
    citations: firstOfEach([...stepsOf(main), ...others], ({ citing, cited }) => `${citing} ${cited}`),
    critical: { length: critical.longest, papers: inGraph(critical.papers) },
    collection: {
      papers: counts.paperCount,
      citations: counts.citationCount,
      log10Paths: Math.max(0, log10Of(counts.total)),
    },
  };
}
