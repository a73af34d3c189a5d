/** Ranks the papers that a search found by how well a typed name fits them. */
import { fold } from '../../model/folding.ts';
import type { CountedPaper } from '../../store/graph-store.ts';
import { matchPaper } from './match-paper.ts';
import { nameWeights } from './named-things.ts';

export const mostMeanings = 6;
/** Of two papers that fit a text as well, the more cited one is meant if it is cited so many times as often. */
const clearlyMore = 3;

/** Chooses the papers that a text may mean: by title, else by authors and year, else by some words of the title. */
export function papersMeant(text: string, papers: readonly CountedPaper[]) {
  const folded = fold(text);
  const matches = papers.map((paper) => matchPaper(folded, paper));
  const titled = papers.filter((_, at) => matches[at] === 'title');
  const full = titled.filter(({ status }) => status === 'full');
  if (titled.length > 0) {
    const weight = full.length > 0 ? nameWeights.title : nameWeights.stub;
    return (full.length > 0 ? full : titled).slice(0, mostMeanings).map((paper) => ({ paper, weight, isExact: true }));
  }
  const cited = papers.filter((_, at) => matches[at] === 'authors-and-year');
  const some = cited.length > 0 ? cited : papers.filter((_, at) => matches[at] !== null);
  const most = Math.max(...some.map(({ counts }) => counts.citations));
  return some.slice(0, mostMeanings).map((paper) => ({
    paper,
    weight: nameWeights.someWords + (isLikely(paper.counts.citations, most) ? 0.5 : 0),
    isExact: cited.length > 0,
  }));
}

export function isLikely(citations: number, most: number): boolean {
  return citations === most || citations * clearlyMore > most;
}
