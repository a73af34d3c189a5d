/** In which order to read some papers, where one part of the plan ends, and how long each takes. */
import type { CitationGraph } from '../arrays/citation-graph.ts';
import { unknownYear } from '../arrays/citation-graph.ts';
import { rowOf, walkRows } from '../arrays/walk-rows.ts';
import { hasRole, type PaperFacts, pagesOf } from '../facts/paper-facts.ts';
import { likeness } from '../similarity/likeness.ts';

const perLevel = 4;
const perLikeness = 3;

/** What a paper is only compared with need not be read before it. */
export function isNeeded({ strength }: Pick<PaperFacts, 'strength'>, citing: number, cited: number): boolean {
  return strength.kind(citing, cited) !== 'compares';
}

/**
 * Each paper after those of them that it needs; else older, easier and more like the one before first.
 */
export function studyOrder(graph: CitationGraph, facts: PaperFacts, papers: readonly number[]): number[] {
  const rows = walkRows(graph, 'references', 'lineage');
  const waiting = new Set(papers);
  const order: number[] = [];
  while (waiting.size > 0) {
    const ready = [...waiting].filter(
      (paper) => !rowOf(rows, paper).some((cited) => waiting.has(cited) && isNeeded(facts, paper, cited)),
    );
    const last = order.at(-1);
    const cost = (paper: number): number =>
      yearOf(graph, paper) +
      perLevel * (facts.notes.get(paper)?.level ?? 2) -
      (last === undefined ? 0 : perLikeness * likeness(graph, facts, last, paper));
    const next = ready.reduce((best, paper) => (cost(paper) < cost(best) ? paper : best));
    order.push(next);
    waiting.delete(next);
  }
  return order;
}

/** Falls back to the year imputed from the paper's neighbours. */
function yearOf({ years, times }: CitationGraph, paper: number): number {
  const year = years[paper]!;
  if (year !== unknownYear) return year;
  return Number.isNaN(times[paper]) ? 2000 : 1970 + Math.floor(times[paper]! / 365.25);
}

const smallestStage = 2;

/** Cuts an order into parts where the papers before and after a place are least alike. */
export function studyStages(
  graph: CitationGraph,
  facts: PaperFacts,
  order: readonly number[],
  most: number,
): number[][] {
  const count = Math.min(most, Math.floor(order.length / smallestStage));
  if (count < 2) return order.length === 0 ? [] : [[...order]];
  const alike = order.map((a) => order.map((b) => (a === b ? 0 : likeness(graph, facts, a, b))));
  /** How much the papers of one stage are alike, less what any two are on the average. */
  const mean = alike.flat().reduce((sum, each) => sum + each, 0) / (order.length * (order.length - 1));
  const worth = (from: number, to: number): number => {
    let sum = 0;
    for (let a = from; a < to; a++) for (let b = a + 1; b < to; b++) sum += alike[a]![b]! - mean;
    return sum;
  };
  const places = bestCuts(order.length, count, worth);
  return places.slice(1).map((to, at) => order.slice(places[at]!, to));
}

/** Borders 0 … length of at most `most` stretches of at least `smallestStage`, whose worth adds up to the most. */
function bestCuts(length: number, most: number, worth: (from: number, to: number) => number): number[] {
  interface Cuts {
    readonly worth: number;
    readonly places: readonly number[];
  }
  let ending: (Cuts | undefined)[] = [{ worth: 0, places: [0] }];
  let best: Cuts | undefined;
  for (let stage = 1; stage <= most; stage++) {
    const next: (Cuts | undefined)[] = [];
    for (let to = smallestStage; to <= length; to++) {
      for (let from = 0; from <= to - smallestStage; from++) {
        const former = ending[from];
        if (former === undefined) continue;
        const sum = former.worth + worth(from, to);
        if (sum > (next[to]?.worth ?? Number.NEGATIVE_INFINITY))
          next[to] = { worth: sum, places: [...former.places, to] };
      }
    }
    const whole = next[length];
    if (whole !== undefined && (best === undefined || whole.worth > best.worth)) best = whole;
    ending = next;
  }
  return [...best!.places];
}

const wordsPerMinute = { 1: 110, 2: 70, 3: 50 } as const;
const wordsPerPage = 800;

/** In pages. */
const longestRead = 60;
/** For a paper of unknown length, and for looking things up in a book. */
const usualHours = 2;

/** Whether it is a book, or as long as one. A plan gives time to look things up in it, not to read it through. */
export function isConsulted(facts: Pick<PaperFacts, 'notes' | 'pages' | 'roles'>, paper: number): boolean {
  return hasRole(facts, paper, 'book') || (pagesOf(facts, paper) ?? 0) > longestRead;
}

export function hasKnownLength(facts: Pick<PaperFacts, 'notes' | 'pages'>, paper: number): boolean {
  return (facts.notes.get(paper)?.words ?? pagesOf(facts, paper)) !== undefined;
}

/** Hours to read a paper so that it can be explained, in quarters. */
export function studyHours(facts: Pick<PaperFacts, 'notes' | 'pages' | 'roles'>, paper: number): number {
  if (isConsulted(facts, paper) || !hasKnownLength(facts, paper)) return usualHours;
  const { words, level = 2 } = facts.notes.get(paper) ?? {};
  const length = words ?? pagesOf(facts, paper)! * wordsPerPage;
  return Math.max(0.25, Math.round((4 * length) / wordsPerMinute[level] / 60) / 4);
}
