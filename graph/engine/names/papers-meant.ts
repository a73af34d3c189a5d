/** Ranks the papers that a search found by how well a typed name fits them. Of namesakes, the most cited comes first. */
import { fold } from '../../model/folding.ts';
import { surname } from '../../model/name-parts.ts';
import type { CountedPaper } from '../../store/graph-store.ts';
import { isMainTitle, matchPaper } from './match-paper.ts';
import { nameWeights } from './named-things.ts';
import { isFarMore } from './unique-labels.ts';

export const mostMeanings = 6;
/** Of two papers that fit a text as well, the more cited one is meant if it is cited so many times as often. */
const clearlyMore = 3;

export interface PaperMeant {
  readonly paper: CountedPaper;
  readonly weight: number;
  readonly isExact: boolean;
}

/** The papers that have the text as their title, with or without a subtitle. @param begun those of them that are known to */
export function papersTitled(
  text: string,
  papers: readonly CountedPaper[],
  begun: readonly CountedPaper[] = [],
): PaperMeant[] {
  const folded = fold(text);
  const isWhole = (paper: CountedPaper): boolean => matchPaper(folded, paper) === 'title';
  const titled = mostCitedFirst(
    papers.filter((paper) => isWhole(paper) || isMainTitle(text, paper) || begun.includes(paper)),
  );
  // A stub that is cited less than a record, or has its author, is mostly a misprinted reference to it. A far more
  // cited one is the version that people know, unless the record has a name.
  const record = titled.find(({ status }) => status === 'full');
  const isOwnWork = (paper: CountedPaper): boolean =>
    record === undefined ||
    paper.status === 'full' ||
    (record.shortNames.length === 0 && isFarMore(paper.counts.citations, record.counts.citations)) ||
    (paper.counts.citations > record.counts.citations && firstSurname(paper) !== firstSurname(record));
  const namesakes = titled.filter(isOwnWork);
  const weightOf = (paper: CountedPaper): number =>
    paper.status === 'stub' ? nameWeights.stub : isWhole(paper) ? nameWeights.title : nameWeights.titleBeginning;
  return ranked(namesakes, Math.max(...namesakes.map(weightOf)), true);
}

/** Chooses the papers that a text may mean: by title, else by authors and year, else by some words of the title. */
export function papersMeant(text: string, papers: readonly CountedPaper[]): PaperMeant[] {
  const titled = papersTitled(text, papers);
  if (titled.length > 0) return titled;
  const folded = fold(text);
  const matches = papers.map((paper) => matchPaper(folded, paper));
  const cited = papers.filter((_, at) => matches[at] === 'authors-and-year');
  const some = cited.length > 0 ? cited : papers.filter((_, at) => matches[at] !== null);
  return ranked(mostCitedFirst(some), nameWeights.someWords + 0.5, cited.length > 0);
}

/** Gives the weight to the first paper and to those that are cited about as often, and less to the others. */
export function ranked(papers: readonly CountedPaper[], weight: number, isExact: boolean): PaperMeant[] {
  return papers.slice(0, mostMeanings).map((paper) => ({
    paper,
    weight: isLikely(paper.counts.citations, papers[0]!.counts.citations) ? weight : weight - 0.5,
    isExact,
  }));
}

export function firstSurname({ authors }: CountedPaper): string {
  return fold(surname(authors[0] ?? ''));
}

export function isLikely(citations: number, most: number): boolean {
  return citations === most || citations * clearlyMore > most;
}

/** Of papers that are cited equally often, those with a record come first. */
export function mostCitedFirst(papers: readonly CountedPaper[]): CountedPaper[] {
  const isStub = ({ status }: CountedPaper): number => Number(status === 'stub');
  return [...papers].sort(
    (a, b) => b.counts.citations - a.counts.citations || isStub(a) - isStub(b) || (a.id < b.id ? -1 : 1),
  );
}
