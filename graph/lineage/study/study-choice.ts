/**
 * Which papers a reader should read for a paper or topic: few, the nearest always among them, none told twice, and an easier
 * one in place of a hard one on the same thing.
 */

import { type CitationGraph, paperFlags, unknownYear } from '../arrays/citation-graph.ts';
import { rowOf, walkRows } from '../arrays/walk-rows.ts';
import { namesOfPaper } from '../facts/name-index.ts';
import { type PaperFacts, pagesOf, renown, sharedAuthors } from '../facts/paper-facts.ts';
import { isRetelling } from '../similarity/likeness.ts';
import { leanOn, readingNeed, referenceWeights } from './reading-need.ts';

export interface StudyPaper {
  readonly paper: number;
  /** What choosing it is worth. */
  readonly worth: number;
  /** The harder paper that it stands for. */
  readonly insteadOf?: number;
}

export interface StudyOptions {
  /** Papers chosen at most, a goal not counted. */
  readonly limit: number;
  /** Papers of a topic that are chosen however little they are worth beside the best. */
  readonly least?: number;
  /** Papers that the reader knows. */
  readonly known?: ReadonlySet<number>;
  /** How many systems were built on a paper; unknown: none. */
  readonly systemsOn?: (paper: number) => number;
  /** Papers that a reading list names; they are preferred. */
  readonly listed?: ReadonlySet<number>;
  /** Up to the limit also papers that are worth little, for readers who asked for more. */
  readonly isGenerous?: boolean;
}

/** The size of a paper's plan, the goal not counted. */
export const papersBeforeGoal = 8;
/** Papers of a topic whose references are looked at. */
const leaning = 12;
/** A listed paper counts as if it were cited twice as often. */
const listedBonus = 1;
/** In pages. */
export const longestRead = 60;
const mostNearest = 4;
/** What is worth less is left out, once there are some: need is at most 2, and counts up to four times for what all cite. */
const leastWorth = 1.55;
const fewest = 4;
/** Without labels the ranking is less sure, so a plan takes more of it. */
const minWithoutLabels = 6;
/** Under a topic, what is worth less than this part of the best is left out. */
const strongPart = 0.3;
/** A paper of a topic that is worth less than this part of its best has little to do with it. */
const memberPart = 0.5;
/** An overview is in this part of a topic's own papers, by how many others of the topic they cite. */
const surveyShare = 0.15;
/** Part of a topic's own papers that cite its foundation. */
const foundationShare = 0.3;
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
  const easier = standIns(graph, facts, need);
  for (const [hard, easy] of easier) need.set(easy, Math.max(need.get(easy) ?? 0, ease(facts, hard) * need.get(hard)!));
  const nearest = nearestSources(graph, facts, goal).filter((paper) => !known.has(paper));
  const rest = [...need.keys()]
    .filter((paper) => isWorthReading(facts, paper) && !nearest.includes(paper))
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

/** What the papers of a topic lean on and the topic itself does not have. */
export function beforeTopic(
  graph: CitationGraph,
  facts: PaperFacts,
  members: ReadonlyMap<number, number>,
  { limit, known = new Set() }: StudyOptions,
): StudyPaper[] {
  const need = new Map<number, number>();
  for (const { paper, worth } of ofTopic(graph, facts, members, { limit: leaning })) {
    for (const [older, lean] of leanOn(graph, facts, paper)) {
      need.set(older, (need.get(older) ?? 0) + worth * lean);
    }
  }
  const ranked = [...need]
    .filter(([paper]) => isWorthReading(facts, paper) && (members.get(paper) ?? 0) < 1)
    .map(([paper, lean]) => ({ paper, worth: lean * fame(graph, facts, paper) * ease(facts, paper) }))
    .sort((a, b) => b.worth - a.worth || a.paper - b.paper);
  const best = ranked[0]?.worth ?? 0;
  const strong = ranked.filter(({ worth }, at) => at < fewest || worth >= strongPart * best);
  return withoutRepeats(facts, strong, standIns(graph, facts, need), known, limit);
}

/** What to read of a topic, given by papers with weights up to 1. */
export function ofTopic(
  graph: CitationGraph,
  facts: PaperFacts,
  members: ReadonlyMap<number, number>,
  { limit, least = fewest, known = new Set(), systemsOn = () => 0, listed }: StudyOptions,
): StudyPaper[] {
  const all = [...members]
    .filter(([paper]) => isWorthReading(facts, paper))
    .map(([paper, weight]) => ({
      paper,
      worth:
        weight *
        (topicFame(graph, facts, paper) + Math.log2(1 + systemsOn(paper)) + (listed?.has(paper) ? listedBonus : 0)),
    }))
    .sort((a, b) => b.worth - a.worth || a.paper - b.paper);
  const ranked = all.filter(({ worth }, at) => at < least || worth >= memberPart * all[0]!.worth);
  const first = ranked[0];
  const added = [
    surveyOf(graph, facts, members),
    foundationOf(graph, members, all.slice(Math.min(limit, ranked.length) - 1)),
  ];
  if (first !== undefined) {
    ranked.splice(1, 0, ...added.flatMap((paper) => (paper === undefined ? [] : { paper, worth: first.worth })));
  }
  return withoutRepeats(facts, ranked, standIns(graph, facts, members), known, limit);
}

/**
 * The overview of a topic: a paper of its own that says so, and hardly another one cites more of the topic's papers. Few cite an
 * overview, so that its citations do not show what it is worth to a reader.
 */
function surveyOf(graph: CitationGraph, facts: PaperFacts, members: ReadonlyMap<number, number>): number | undefined {
  const own = [...members].flatMap(([paper, weight]) => (weight === 1 ? [paper] : []));
  const surveys = own.filter((paper) => facts.surveys.has(paper) && isWorthReading(facts, paper));
  if (surveys.length === 0) return undefined;
  const rows = walkRows(graph, 'references', 'lineage');
  const cited = own
    .map((paper) => ({ paper, count: rowOf(rows, paper).filter((older) => members.has(older)).length }))
    .sort((a, b) => b.count - a.count || b.paper - a.paper);
  return cited.slice(0, Math.ceil(surveyShare * own.length)).find(({ paper }) => surveys.includes(paper))?.paper;
}

/** A member of less weight that many of the topic's own papers cite: why agreement is impossible, for consensus. */
function foundationOf(
  graph: CitationGraph,
  members: ReadonlyMap<number, number>,
  candidates: readonly StudyPaper[],
): number | undefined {
  const own = [...members].flatMap(([paper, weight]) => (weight === 1 ? [paper] : []));
  const rows = walkRows(graph, 'references', 'lineage');
  const citers = new Map<number, number>();
  for (const paper of own) {
    for (const cited of rowOf(rows, paper)) if (members.has(cited)) citers.set(cited, (citers.get(cited) ?? 0) + 1);
  }
  const counted = candidates
    .filter(({ paper }) => members.get(paper)! < 1)
    .map(({ paper }) => ({ paper, cited: citers.get(paper) ?? 0 }))
    .sort((a, b) => b.cited - a.cited || a.paper - b.paper);
  const [most] = counted;
  return most !== undefined && most.cited >= foundationShare * own.length ? most.paper : undefined;
}

/** Newer papers had less time to be cited. */
function topicFame(graph: CitationGraph, facts: PaperFacts, paper: number): number {
  const decades = Math.max(0, (graph.years[paper]! - 1975) / 10);
  return Math.log2(2 + renown(graph, facts, paper)) + 0.3 * decades;
}

/** The references that a paper makes most of. Those known only from citations count while few have been fetched. */
function nearestSources(graph: CitationGraph, facts: PaperFacts, goal: number): number[] {
  const all = [...referenceWeights(graph, facts, goal)].sort((a, b) => b[1] - a[1] || a[0] - b[0]);
  const readable = all.filter(([paper]) => isWorthReading(facts, paper));
  const isLabelled = facts.strength.kindsOf(goal).length > 0;
  const stubs = isLabelled ? [] : all.filter(([paper]) => isCitedPaper(graph, facts, paper));
  const strong = isLabelled ? readable.filter(([, weight]) => weight >= readable[0]![1] / 2) : readable;
  return [...strong, ...stubs].slice(0, mostNearest).map(([paper]) => paper);
}

/** Whether a stub looks like a paper: web pages and products lack a year or authors. */
function isCitedPaper({ flags, years }: CitationGraph, { authors: { offsets } }: PaperFacts, paper: number): boolean {
  return (
    (flags[paper]! & paperFlags.stub) !== 0 && years[paper] !== unknownYear && offsets[paper + 1]! > offsets[paper]!
  );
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
export function standIns(
  graph: CitationGraph,
  facts: PaperFacts,
  candidates: ReadonlyMap<number, number>,
): Map<number, number> {
  const citations = walkRows(graph, 'citations', 'lineage');
  const easier = new Map<number, number>();
  for (const hard of candidates.keys()) {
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

function withoutRepeats(
  facts: PaperFacts,
  ranked: readonly StudyPaper[],
  easier: ReadonlyMap<number, number>,
  others: ReadonlySet<number>,
  limit: number,
): StudyPaper[] {
  const chosen: StudyPaper[] = [];
  const taken = new Set(others);
  for (const { paper: asked, worth } of ranked) {
    if (chosen.length >= limit) break;
    const paper = easier.get(asked) ?? asked;
    if (taken.has(paper) || taken.has(asked)) continue;
    if (chosen.some((one) => isRetelling(facts, one.paper, paper))) continue;
    taken.add(paper).add(asked);
    chosen.push(paper === asked ? { paper, worth } : { paper, worth, insteadOf: asked });
  }
  return chosen;
}

/** A paper, and not a book of hundreds of pages. */
export function isWorthReading(facts: PaperFacts, paper: number): boolean {
  return facts.isReadable[paper] === 1 && (pagesOf(facts, paper) ?? 0) <= longestRead;
}

function fame(graph: CitationGraph, facts: PaperFacts, paper: number): number {
  return Math.sqrt(1 + Math.log2(1 + renown(graph, facts, paper)));
}

function ease({ notes }: PaperFacts, paper: number): number {
  return notes.get(paper)?.level === 3 ? 0.8 : 1;
}
