/** What each kind of question needs of a graph that is too large to be held in memory. */
import type { LineageQuery } from '../answers/lineage.ts';
import type { MainPathQuery, PathsQuery } from '../answers/paths.ts';
import type { Subject } from '../answers/study.ts';
import type { GraphStore } from '../store/graph-store.ts';
import type { Need } from './memory/graph-holder.ts';
import { wholeGraphOnly } from './memory/scope.ts';
import { aroundScope, chainScope, collectionScope, walkScope } from './memory/scope-walks.ts';
import { findPapers } from './names/find-papers.ts';
import { papersStandingFor } from './names/topic-papers.ts';

/** A walk needs what it reaches. */
export function walkNeed(store: GraphStore, query: LineageQuery): Need {
  return {
    scope: async (request) => {
      const seeds = (await findPapers(store, query.ids)).map(({ id }) => id);
      return walkScope(request, seeds, query);
    },
  };
}

/** What is read before some papers, and what is like them, follows from what lies around them. */
export function aroundNeed(store: GraphStore, subjects: readonly Subject[], approximate: readonly string[]): Need {
  return {
    scope: async (request) => {
      const papers = await Promise.all(subjects.map((subject) => papersStandingFor(store, subject)));
      return aroundScope(request, [...new Set(papers.flat())], approximate);
    },
  };
}

/** Chains need what lies between their ends. */
export function chainNeed(store: GraphStore, { from, to }: Pick<PathsQuery, 'from' | 'to'>): Need {
  return {
    scope: async (request) => {
      const [first] = await findPapers(store, [from]);
      const [second] = await findPapers(store, [to]);
      return chainScope(request, [first!.id, second!.id]);
    },
  };
}

/** A collection needs its papers and the citations among them. */
export function collectionNeed(store: GraphStore, { ids = [], between }: Partial<MainPathQuery> = {}): Need {
  if (between !== undefined) return { whole: wholeGraphOnly.mainPathBetween };
  if (ids.length === 0) return { whole: wholeGraphOnly.mainPath };
  return {
    scope: async (request) => {
      const papers = await findPapers(store, ids);
      return collectionScope(
        request,
        papers.map(({ id }) => id),
      );
    },
  };
}
