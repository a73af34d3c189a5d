/**
 * Which papers a reader should read for a paper: few, the nearest always among them, none told twice, and an easier
 * one in place of a hard one on the same thing.
 */

import type { CitationGraph } from '../arrays/citation-graph.ts';
import { rowOf, walkRows } from '../arrays/walk-rows.ts';
import { namesOfPaper } from '../facts/name-index.ts';
import { hasRole, type PaperFacts, renown, sharedAuthors } from '../facts/paper-facts.ts';
import { isRetelling } from '../similarity/likeness.ts';
import { leanOn, readingNeed, referenceWeights } from './reading-need.ts';
import { isConsulted } from './study-order.ts';

export interface StudyPaper {
  readonly paper: number;
  /** What choosing it is worth. */
  readonly worth: number;
  /** The harder paper that it stands for. */
  readonly insteadOf?: number;
  /** Of a topic's plan: the paper to begin with, or the one to end with. */
  readonly part?: 'overview' | 'recent';
  /** Papers of the topic that cite it. */
  readonly citedBy?: number;
}

export interface StudyOptions {
  /** Papers chosen at most, a goal not counted. */
  readonly limit: number;
  /** Papers that the reader knows. */
  readonly known?: ReadonlySet<number>;
  /** Up to the limit also papers that are worth little, for readers who asked for more. */
  readonly isGenerous?: boolean;
}

/** The size of a paper's plan, the goal not counted. */
export const papersBeforeGoal = 8;
const mostNearest = 4;
/** What is worth less is left out, once there are some: need is at most 2, and counts up to four times for what all cite. */
const leastWorth = 1.55;
const fewest = 4;
/** Without labels the ranking is less sure, so a plan takes more of it. */
const minWithoutLabels = 6;
/** A paper that loses more than this part of its need without what the reader knows was needed for that alone. */
const keptNeed = 0.6;

/** What to read before a paper: its nearest sources first, then by worth. The paper itself is not among them. */
export function beforePaper(
  graph: CitationGraph,
  facts: PaperFacts,
  goal: number,
  { limit, known = new Set(), isGenerous = false }: StudyOptions,
): StudyPaper[] {
  const need = readingNeed(graph, facts, goal);
  if (known.size > 0) dropNeededByKnown(graph, facts, goal, known, need);
  const easier = standIns(graph, facts, need.keys());
  for (const [hard, easy] of easier) need.set(easy, Math.max(need.get(easy) ?? 0, ease(facts, hard) * need.get(hard)!));
  const nearest = nearestSources(graph, facts, goal).filter((paper) => !known.has(paper));
  const rest = [...need.keys()]
    .filter((paper) => isWorthReading(facts, paper) && !hasRole(facts, paper, 'tool') && !nearest.includes(paper))
    .map((paper) => ({ paper, worth: need.get(paper)! * fame(graph, facts, paper) * ease(facts, paper) }))
    .sort((a, b) => b.worth - a.worth || a.paper - b.paper);
  const minPapers = facts.strength.kindsOf(goal).length > 0 ? fewest : minWithoutLabels;
  const best = rest[0]?.worth ?? 0;
  const ranked = [
    ...nearest.map((paper) => ({ paper, worth: best + (need.get(paper) ?? 0) })),
    ...rest.filter(({ worth }, at) => isGenerous || at + nearest.length < minPapers || worth >= leastWorth),
  ];
  return withoutRepeats(facts, ranked, easier, new Set([goal, ...known]), limit);
}

/** The references that a paper makes most of. Those known only from citations count while few have been fetched. */
function nearestSources(graph: CitationGraph, facts: PaperFacts, goal: number): number[] {
  const all = [...referenceWeights(graph, facts, goal)].sort((a, b) => b[1] - a[1] || a[0] - b[0]);
  const readable = all.filter(([paper]) => isWorthReading(facts, paper) && !hasRole(facts, paper, 'tool'));
  const isLabelled = facts.strength.kindsOf(goal).length > 0;
  const stubs = isLabelled
    ? []
    : all.filter(([paper]) => hasRole(facts, paper, 'citedWork') && !hasRole(facts, paper, 'tool'));
  const strong = isLabelled ? readable.filter(([, weight]) => weight >= readable[0]![1] / 2) : readable;
  return [...strong, ...stubs].slice(0, mostNearest).map(([paper]) => paper);
}

function dropNeededByKnown(
  graph: CitationGraph,
  facts: PaperFacts,
  goal: number,
  known: ReadonlySet<number>,
  need: Map<number, number>,
): void {
  const lean = leanOn(graph, facts, goal);
  const left = leanOn(graph, facts, goal, known);
  for (const paper of need.keys()) {
    const before = lean.get(paper);
    const isForKnown = before !== undefined && (left.get(paper) ?? 0) < keptNeed * before;
    if (known.has(paper) || isForKnown) need.delete(paper);
  }
}

/**
 * For hard papers the easier one on the same thing: by an author of it, with its main topic, which leans on it or says in its
 * title that it explains.
 */
export function standIns(graph: CitationGraph, facts: PaperFacts, candidates: Iterable<number>): Map<number, number> {
  const citations = walkRows(graph, 'citations', 'lineage');
  const easier = new Map<number, number>();
  for (const hard of candidates) {
    if (facts.notes.get(hard)?.level !== 3) continue;
    for (const easy of rowOf(citations, hard)) {
      const other = facts.notes.get(easy);
      if (other?.level === undefined || other.level === 3) continue;
      if (namesOfPaper(facts.topics, easy)[0] !== namesOfPaper(facts.topics, hard)[0]) continue;
      if (sharedAuthors(facts.authors, hard, easy) < 0.5 || !isWorthReading(facts, easy)) continue;
      const isSame = facts.strength.kind(easy, hard) === 'builds-on' && facts.explains.has(easy);
      if (isSame && !easier.has(hard)) easier.set(hard, easy);
    }
  }
  return easier;
}

/** Takes the first papers, without `others` and retellings, each hard one replaced by its easier account. */
export function withoutRepeats(
  facts: PaperFacts,
  ranked: readonly StudyPaper[],
  easier: ReadonlyMap<number, number>,
  others: ReadonlySet<number>,
  limit: number,
): StudyPaper[] {
  const chosen: StudyPaper[] = [];
  const taken = new Set(others);
  for (const { paper: asked, worth, part, citedBy } of ranked) {
    if (chosen.length >= limit) break;
    const paper = easier.get(asked) ?? asked;
    if (taken.has(paper) || taken.has(asked)) continue;
    if (chosen.some((one) => isRetelling(facts, one.paper, paper))) continue;
    taken.add(paper).add(asked);
    const more = paper !== asked ? { insteadOf: asked } : citedBy === undefined ? {} : { citedBy };
    chosen.push({ paper, worth, ...more, ...(part === undefined ? {} : { part }) });
  }
  return chosen;
}

/** A paper, and not a book of hundreds of pages. */
export function isWorthReading(facts: PaperFacts, paper: number): boolean {
  return facts.isReadable[paper] === 1 && !isConsulted(facts, paper);
}

function fame(graph: CitationGraph, facts: PaperFacts, paper: number): number {
  return Math.sqrt(1 + Math.log2(1 + renown(graph, facts, paper)));
}

function ease({ notes }: PaperFacts, paper: number): number {
  return notes.get(paper)?.level === 3 ? 0.8 : 1;
}
