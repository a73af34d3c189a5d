/**
 * What a reader needs for a paper: what it leans on, directly and through others, and what is read beside it.
 *
 * Lean: the paper's need is handed down along references, three steps, half of it a step, shared by how much each citing paper
 * makes of each reference. Beside: papers that are cited together with it, as the CAP theorem is with Dynamo, which does not
 * cite it.
 */

import { addCount } from '../../model/group-by.ts';
import { type CitationGraph, citersOf, timesCited, unknownYear } from '../arrays/citation-graph.ts';
import { rowOf, walkRows } from '../arrays/walk-rows.ts';
import { type PaperWeight, type WeightSums, withSums } from '../arrays/weighted-papers.ts';
import { Descent } from '../descent/descent.ts';
import type { CitationStrength } from '../facts/citation-strength.ts';
import type { PaperFacts } from '../facts/paper-facts.ts';
import { addCoCitations } from '../similarity/similar-papers.ts';

const steps = 3;
const perStep = 0.5;
/** Parcels of need smaller than this are dropped: they would reach most of the graph and change nothing. */
const smallestParcel = 5e-4;
/** How many papers `leanOn` and `citedBeside` return at most. */
const mostNeeded = 1000;

const weightOfKind = {
  'builds-on': 3,
  extends: 3,
  answers: 2.5,
  'alternative-to': 2.5,
  uses: 1.5,
  compares: -0.5,
  background: -0.5,
} as const;
const leastStrength = 0.1;
/** The descent score of a reference that has nothing in common with the paper. */
const usualScore = 1;
/** Less than one mention: the paper itself makes little of it, however often others cite both. */
const passingStrength = 0.8;

/** How much a paper makes of one of its references: its mentions, and what it states to take from it. */
export function leanStrength(strength: CitationStrength, citing: number, cited: number): number {
  const kind = strength.kind(citing, cited);
  const mentions = Math.log2(1 + (strength.weight(citing, cited) ?? 1));
  return Math.max(leastStrength, mentions + (kind === undefined ? 0 : weightOfKind[kind]));
}

type NeedFacts = Pick<PaperFacts, 'strength' | 'titles' | 'authors'>;

/**
 * Weighs the references of a paper. Without labels they would tie, so the descent score of the family tree decides; it is
 * squared because a few references are sources and dozens are not.
 */
export function referenceWeights(graph: CitationGraph, facts: NeedFacts, paper: number): Map<number, number> {
  const descent = facts.strength.kindsOf(paper).length === 0 ? new Descent(graph, facts, paper) : undefined;
  const weigh = (cited: number): number =>
    descent === undefined
      ? leanStrength(facts.strength, paper, cited)
      : Math.max(leastStrength, descent.from(cited).total - usualScore) ** 2;
  return new Map(Array.from(rowOf(walkRows(graph, 'references', 'lineage'), paper), (cited) => [cited, weigh(cited)]));
}

/**
 * Need of each paper, by number, at most 1 for each of its two parts. `known` papers hand nothing down.
 */
export function readingNeed(
  graph: CitationGraph,
  facts: NeedFacts,
  goal: number,
  known: ReadonlySet<number> = new Set(),
): Map<number, number> {
  const { strength } = facts;
  const need = new Map<number, number>();
  const add = (part: ReadonlyMap<number, number>) => {
    const most = Math.max(...part.values());
    for (const [paper, value] of part) addCount(need, paper, value / most);
  };
  add(leanOn(graph, facts, goal, known));
  const strengths = new Map(
    Array.from(rowOf(walkRows(graph, 'references', 'lineage'), goal), (cited) => [
      cited,
      leanStrength(strength, goal, cited),
    ]),
  );
  const beside = citedBeside(graph, goal);
  for (const [paper, together] of beside) {
    const own = strengths.get(paper);
    if (own !== undefined && own >= passingStrength) continue;
    beside.set(paper, together * foundationShare(graph, goal, paper) * (own === undefined ? 1 : 0.5));
  }
  add(beside);
  need.delete(goal);
  for (const cited of strengths.keys()) if (isRival(graph, strength, goal, cited)) need.delete(cited);
  return need;
}

/** Toward older papers. */
export function leanOn(
  graph: CitationGraph,
  facts: NeedFacts,
  goal: number,
  known: ReadonlySet<number> = new Set(),
): Map<number, number> {
  const rows = walkRows(graph, 'references', 'lineage');
  const { strength } = facts;
  const ofGoal = referenceWeights(graph, facts, goal);
  const handDown = (citing: number, share: number, next: WeightSums) => {
    const references = rowOf(rows, citing);
    const strengths: number[] = [];
    const isKnown = strength.knowsReferencesOf(citing);
    let all = 0;
    for (let at = 0; at < references.length; at++) {
      if (citing === goal) strengths[at] = ofGoal.get(references[at]!)!;
      else strengths[at] = isKnown ? leanStrength(strength, citing, references[at]!) : 1;
      all += strengths[at]!;
    }
    for (let at = 0; at < references.length; at++) next.add(references[at]!, (perStep * share * strengths[at]!) / all);
  };
  return withSums(graph, (lean) => {
    const level: PaperWeight[] = [[goal, 1]];
    for (let step = 0; step < steps; step++) {
      withSums(graph, (next) => {
        for (const [citing, share] of level.splice(0)) if (!known.has(citing)) handDown(citing, share, next);
        const { papers } = next;
        for (let i = 0; i < papers.length; i++) {
          const paper = papers[i]!;
          const share = next.weights[paper]!;
          lean.add(paper, share);
          if (share >= smallestParcel) level.push([paper, share]);
        }
      });
    }
    return new Map(lean.heaviest(graph, mostNeeded));
  });
}

/** Papers not younger than the goal that are cited with it, by Salton's cosine. */
function citedBeside(graph: CitationGraph, goal: number): Map<number, number> {
  return withSums(graph, (together: WeightSums) => {
    addCoCitations(graph, citersOf(graph, goal), together);
    const { papers, weights } = together;
    for (let i = 0; i < papers.length; i++) {
      const count = weights[papers[i]!]!;
      weights[papers[i]!] =
        count > 1 && papers[i]! < goal ? count / Math.sqrt(timesCited(graph, goal) * timesCited(graph, papers[i]!)) : 0;
    }
    return new Map(together.heaviest(graph, mostNeeded));
  });
}

/**
 * So many years before the goal a paper is a foundation. A nearer one that the goal makes little of is rather another answer to the
 * same question.
 */
const foundationYears = 4;

/** Another answer of the same time, which the goal only compares itself with. */
function isRival({ years }: CitationGraph, strength: CitationStrength, goal: number, cited: number): boolean {
  return strength.kind(goal, cited) === 'compares' && years[goal]! - years[cited]! <= foundationYears;
}

function foundationShare({ years }: CitationGraph, goal: number, paper: number): number {
  const [from, to] = [years[paper]!, years[goal]!];
  if (from === unknownYear || to === unknownYear) return 1;
  return Math.min(1, Math.max(0, to - from) / foundationYears);
}
