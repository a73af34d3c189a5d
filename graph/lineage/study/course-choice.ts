/** Chooses the papers of a course so that every unit is covered and the time is filled. */
import { median } from '../../model/arrays.ts';
import { type CitationGraph, referencesOf, timesCited } from '../arrays/citation-graph.ts';
import { areCurated, type PaperFacts } from '../facts/paper-facts.ts';
import type { StudyPaper } from './study-choice.ts';

export interface CourseBudget {
  readonly hours: number;
  readonly papers: number;
  readonly hoursOf: (paper: number) => number;
}

/**
 * Adds papers to `chosen` until the budget is spent. Units take turns as parties get seats (Sainte-Laguë): each gets one paper,
 * then larger units with better papers get more.
 * @param units the candidates of each unit
 * @param isRepeat whether a paper tells the same as a chosen one
 */
export function fillCourse(
  units: readonly (readonly StudyPaper[])[],
  chosen: Set<number>,
  { hours, papers, hoursOf }: CourseBudget,
  isRepeat: (paper: number, other: number) => boolean,
): void {
  const turns = units.flatMap((unit) => {
    const open = unit.filter(({ paper }) => !chosen.has(paper)).sort((a, b) => b.worth - a.worth || a.paper - b.paper);
    return open.map(({ paper, worth }, at) => {
      const place = unit.length - open.length + at;
      return { paper, isFirst: place === 0, quotient: (worth * unit.length) / (2 * place + 1) };
    });
  });
  turns.sort((a, b) => Number(b.isFirst) - Number(a.isFirst) || b.quotient - a.quotient || a.paper - b.paper);
  let left = hours - [...chosen].reduce((sum, paper) => sum + hoursOf(paper), 0);
  for (const { paper } of turns) {
    if (chosen.size >= papers) break;
    if (hoursOf(paper) > left || [...chosen].some((other) => isRepeat(paper, other))) continue;
    chosen.add(paper);
    left -= hoursOf(paper);
  }
}

/** A work is general if the field has less than this part of the share of citations that it has of its usual work. */
const minOwnShare = 1 / 3;

/** Finds the works that the world cites far more than this field does: methods of statistics, questionnaires. */
export function generalWorks(graph: CitationGraph, facts: PaperFacts, papers: readonly number[]): Set<number> {
  const counted = areCurated(facts, papers) ? [] : papers.filter((paper) => facts.worldwide[paper]! > 0);
  const shareOf = (paper: number): number => timesCited(graph, paper) / facts.worldwide[paper]!;
  const usual = median(counted.map(shareOf)) ?? 0;
  // In a graph that grew from a few papers, the field's newer works lack most of their citers too.
  const all = new Set(papers);
  const continuesField = (paper: number): boolean =>
    referencesOf(graph, paper).filter((cited) => all.has(cited)).length > 2;
  return new Set(counted.filter((paper) => shareOf(paper) < minOwnShare * usual && !continuesField(paper)));
}
