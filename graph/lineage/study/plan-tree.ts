/**
 * The family tree of a plan: from which paper each of its papers comes, toward older ones. A plan leaves out papers that several of
 * its own come from; the tree needs a few of them to hold together.
 */

import { addCount } from '../../model/group-by.ts';
import type { CitationGraph } from '../arrays/citation-graph.ts';
import { rowOf, walkRows } from '../arrays/walk-rows.ts';
import { Descent, type DescentScore } from '../descent/descent.ts';
import type { CitationStrength } from '../facts/citation-strength.ts';
import type { PaperFacts } from '../facts/paper-facts.ts';

export interface PlanTree {
  /** Papers outside of the plan that it rests on, oldest first. */
  readonly basis: readonly number[];
  /** The origin of each paper of plan and basis; a paper that cites none of them has no entry. */
  readonly origins: ReadonlyMap<number, Origin>;
}

export interface Origin {
  readonly parent: number;
  readonly score: DescentScore;
}

const mostBasis = 3;
/** Papers of the tree that must come from a paper outside of the plan before it is shown. */
const leastHeirs = 2;

/**
 * @param planned the papers of the plan
 * @param familiar papers that the reader knows, or reads an easier account of: one heir is enough for them. Null: no basis
 */
export function planTree(
  graph: CitationGraph,
  facts: PaperFacts,
  planned: readonly number[],
  familiar: ReadonlySet<number> | null,
): PlanTree {
  const rows = walkRows(graph, 'references', 'lineage');
  const scores = new Map<number, ReadonlyMap<number, DescentScore>>();
  const scoresOf = (newer: number): ReadonlyMap<number, DescentScore> => {
    let found = scores.get(newer);
    if (found === undefined) {
      const descent = new Descent(graph, facts, newer);
      const candidates = [...rowOf(rows, newer)].filter(
        (older) => facts.isReadable[older] === 1 && isOrigin(facts.strength, newer, older),
      );
      scores.set(newer, (found = new Map(candidates.map((older) => [older, descent.from(older)]))));
    }
    return found;
  };
  const inPlan = new Set(planned);
  const first = familiar === null ? [] : mostWanted(planned, scoresOf, inPlan, familiar);
  // What the plan rests on rests on something too: Paxos on Lamport's clocks.
  const basis =
    familiar === null ? [] : mostWanted([...planned, ...first], scoresOf, inPlan, new Set([...familiar, ...first]));
  const shown = new Set([...planned, ...basis]);
  const origins = new Map<number, Origin>();
  for (const paper of shown) {
    const origin = best(scoresOf(paper), (older) => shown.has(older));
    if (origin !== null) origins.set(paper, origin);
  }
  return { basis, origins };
}

/** Makes a tree of each stage, without a basis: in a long course, lines between stages would cross everything else. */
export function stageTrees(graph: CitationGraph, facts: PaperFacts, stages: readonly (readonly number[])[]): PlanTree {
  return { basis: [], origins: new Map(stages.flatMap((stage) => [...planTree(graph, facts, stage, null).origins])) };
}

/** A paper that is only named in passing, as far as is known, is no origin: better none than a wrong one. */
function isOrigin(strength: CitationStrength, newer: number, older: number): boolean {
  const kind = strength.kind(newer, older);
  return kind === undefined ? (strength.mentions(newer, older) ?? 2) > 1 : kind !== 'background';
}

function mostWanted(
  papers: readonly number[],
  scoresOf: (newer: number) => ReadonlyMap<number, DescentScore>,
  inPlan: ReadonlySet<number>,
  familiar: ReadonlySet<number>,
): number[] {
  const heirs = new Map<number, number>();
  for (const paper of papers) {
    const origin = best(scoresOf(paper), () => true);
    if (origin !== null && !inPlan.has(origin.parent)) addCount(heirs, origin.parent);
  }
  return [...heirs]
    .filter(([paper, count]) => count >= (familiar.has(paper) ? 1 : leastHeirs))
    .sort((a, b) => b[1] - a[1] || a[0] - b[0])
    .slice(0, mostBasis)
    .map(([paper]) => paper)
    .sort((a, b) => a - b);
}

/** The likeliest origin that `isAllowed`; ties go to the older paper. */
function best(scores: ReadonlyMap<number, DescentScore>, isAllowed: (older: number) => boolean): Origin | null {
  let found: Origin | null = null;
  for (const [parent, score] of scores) {
    if (!isAllowed(parent)) continue;
    if (found === null || score.total > found.score.total) found = { parent, score };
  }
  return found;
}
