/** Finds the papers that carry a topic, in whatever spelling. */

import { mostCited } from '../arrays/ranked-papers.ts';
import type { StringList } from '../arrays/string-table.ts';
import { findName, isFirstName, type NameIndex, papersOfName, writtenName } from '../facts/name-index.ts';

export interface CarriedTopic {
  /** In the spelling that most papers have. */
  readonly name: string;
  /** All that carry it. */
  readonly total: number;
  /** The most cited of them, the most cited first; ties by id. */
  readonly papers: readonly number[];
  /** Whether it is the main topic of one of its papers. */
  readonly isMainOf: (paper: number) => boolean;
}

export interface PapersWithTopics {
  readonly topics: NameIndex;
  /** Papers with notes (model-written in the demo); they stand for their topics however seldom they are cited. */
  readonly notes: { has(paper: number): boolean };
  readonly ids: StringList;
  readonly citationCount: (paper: number) => number;
}

/** Papers that stand for a topic at most. A topic of OpenAlex may have hundreds of thousands. */
export const mostOfTopic = 300;

/** Undefined when no paper carries it. */
export function carriedTopic(
  { topics, notes, ids, citationCount }: PapersWithTopics,
  text: string,
): CarriedTopic | undefined {
  const size = (name: number) => papersOfName(topics, name).length;
  const spellings = findName(topics, text).sort((a, b) => size(b) - size(a));
  if (spellings.length === 0) return undefined;
  const all = spellings.map((name) => papersOfName(topics, name)).reduce(union);
  const kept = mostCited(all, mostOfTopic, (paper) => citationCount(paper) + (notes.has(paper) ? ids.length : 0), ids);
  return {
    name: writtenName(topics, spellings[0]!),
    total: all.length,
    papers: mostCited(new Uint32Array(kept), mostOfTopic, citationCount, ids),
    isMainOf: (paper) => spellings.some((name) => isFirstName(topics, paper, name)),
  };
}

function union(some: Uint32Array, others: Uint32Array): Uint32Array {
  const both = new Uint32Array(some.length + others.length);
  both.set(some);
  both.set(others, some.length);
  return both.sort().filter((paper, at) => paper !== both[at - 1]);
}
