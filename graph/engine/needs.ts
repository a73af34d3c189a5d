/** What each kind of question needs of a graph that is too large to be held in memory. */
import { bounds } from '../answers/bounds.ts';
import type { LineageQuery } from '../answers/lineage.ts';
import type { PathsQuery } from '../answers/paths.ts';
import type { Subject } from '../answers/study.ts';
import { StemmaError } from '../model/errors.ts';
import type { Need } from './memory/graph-holder.ts';
import { aroundScope, chainScope, collectionScope, walkScope } from './memory/scope-walks.ts';
import { findPapers } from './names/find-papers.ts';
import { papersStandingFor } from './names/topic-papers.ts';

/** A walk needs what it reaches. @throws StemmaError `bad-input` for an invalid number, `too-large` for too many ids */
export function walkNeed(query: LineageQuery): Need {
  checkIds(query.ids);
  if (query.depth !== 'all') checkWhole('depth', query.depth, 1, bounds.depth);
  checkWhole('limit', query.limit, 1, bounds.limit);
  if (query.from !== undefined) checkWhole('from', query.from, 0, 9999);
  if (query.to !== undefined) checkWhole('to', query.to, query.from ?? 0, 9999);
  return {
    scope: async (request) => {
      const seeds = (await findPapers(request.store, query.ids)).map(({ id }) => id);
      return walkScope(request, seeds, query);
    },
  };
}

/** What is read before some papers, and what is like them, follows from what lies around them. */
export function aroundNeed(subjects: readonly Subject[], approximate: readonly string[]): Need {
  return {
    scope: async (request) => {
      const papers = await Promise.all(subjects.map((subject) => papersStandingFor(request.store, subject)));
      return aroundScope(request, [...new Set(papers.flat())], approximate);
    },
  };
}

/** Chains need what lies between their ends. */
export function chainNeed({ from, to }: Pick<PathsQuery, 'from' | 'to'>): Need {
  return {
    scope: async (request) => {
      const [first] = await findPapers(request.store, [from]);
      const [second] = await findPapers(request.store, [to]);
      return chainScope(request, [first!.id, second!.id]);
    },
  };
}

/** A collection needs its papers and the citations among them. */
export function collectionNeed(ids: readonly string[]): Need {
  return {
    scope: async (request) => {
      const papers = await findPapers(request.store, ids);
      return collectionScope(
        request,
        papers.map(({ id }) => id),
      );
    },
  };
}

function checkIds(ids: readonly string[]): void {
  if (ids.length === 0) throw new StemmaError('bad-input', 'No paper given.');
  if (ids.length <= bounds.ids) return;
  throw new StemmaError('too-large', `${ids.length} papers given; at most ${bounds.ids} are allowed.`);
}

function checkWhole(name: string, value: number, least: number, most: number): void {
  if (Number.isInteger(value) && value >= least && value <= most) return;
  throw new StemmaError('bad-input', `${name} is ${value}; it must be a whole number from ${least} to ${most}.`);
}
