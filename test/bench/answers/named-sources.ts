/** Papers whose readers named the papers they come from (`sources`), put into the graph around the surveys by their titles. */

import { toFacts } from '../../../graph/engine/memory/load-facts.ts';
import { Descent } from '../../../graph/lineage/descent/descent.ts';
import { withFoundations } from '../../../graph/lineage/study/paper-foundations.ts';
import { papersBeforeGoal } from '../../../graph/lineage/study/study-choice.ts';
import { fold } from '../../../graph/model/folding.ts';
import type { PlainPaper, TitledGraph } from './benchmark-graph.ts';
import { mean } from './figures.ts';
import { knownPapers } from './known-papers.ts';

export interface NamedSources {
  readonly id: string;
  readonly title: string;
  readonly year: number | null;
  /** How many were named, some of which are not in the printed list. */
  readonly named: number;
  readonly references: readonly { readonly title: string; readonly source?: true }[];
}

/** Where a paper and its references are in the joined list of papers. */
export interface PlacedSources {
  readonly paper: number;
  readonly references: readonly number[];
  readonly isSource: readonly boolean[];
  readonly named: number;
}

/** Joins what has the same title. */
export function joinByTitle(
  papers: readonly PlainPaper[],
  described: readonly NamedSources[],
): { papers: PlainPaper[]; placed: PlacedSources[] } {
  const all: PlainPaper[] = [...papers];
  const places = new Map<string, number>();
  papers.forEach(({ title }, at) => {
    if (title !== null && !places.has(fold(title))) places.set(fold(title), at);
  });
  const placeOf = (title: string): number => {
    const key = fold(title);
    const known = places.get(key);
    if (known !== undefined) return known;
    places.set(key, all.length);
    all.push({ id: `title:${key}`, title, year: null, references: [] });
    return all.length - 1;
  };
  const placed = described.map(({ title, year, named, references }): PlacedSources => {
    const paper = placeOf(title);
    const cited = references.map((reference) => placeOf(reference.title));
    const former = all[paper]!;
    const joined = [...new Set([...former.references, ...cited])].filter((place) => place !== paper);
    all[paper] = { ...former, year: former.year ?? year, references: joined };
    return { paper, references: cited, isSource: references.map(({ source }) => source === true), named };
  });
  return { papers: all, placed };
}

export interface SourceFigures {
  readonly papers: number;
  readonly precision: number;
}

/** Ranks all printed references by how likely the paper comes from them; a named one that is not printed counts as missed. */
export function findSources(
  { graph, words, numberOf }: TitledGraph,
  ids: readonly string[],
  placed: readonly PlacedSources[],
): SourceFigures {
  const precisions = placed.map(({ paper, references, isSource, named }) => {
    const descent = new Descent(graph, { titles: words }, numberOf.get(ids[paper]!)!);
    const ranked = references
      .map((place, at) => ({ total: descent.from(numberOf.get(ids[place]!)!).total, isSource: isSource[at]!, at }))
      .sort((a, b) => b.total - a.total || a.at - b.at);
    let hits = 0;
    let sum = 0;
    ranked.forEach((each, at) => {
      if (each.isSource) sum += ++hits / (at + 1);
    });
    return sum / named;
  });
  return { papers: placed.length, precision: mean(precisions) };
}

/** Returns the share of all named sources that are in their paper's plan; one that is not printed counts as missed. */
export async function planSources(
  { graph, titles, words, numberOf }: TitledGraph,
  ids: readonly string[],
  placed: readonly PlacedSources[],
): Promise<number> {
  const isReadable = Uint8Array.from(titles, (title) => Number(title !== null));
  const facts = { ...toFacts(graph, await knownPapers(graph, [], [])), titles: words, isReadable };
  const found = placed.map(({ paper, references, isSource }) => {
    const plan = withFoundations(graph, facts, numberOf.get(ids[paper]!)!, { limit: papersBeforeGoal });
    const sources = new Set(references.filter((_, at) => isSource[at]).map((place) => numberOf.get(ids[place]!)));
    return plan.filter((each) => sources.has(each.paper)).length;
  });
  return mean(found) / mean(placed.map(({ named }) => named));
}
