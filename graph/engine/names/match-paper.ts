/** Whether some words mean a paper: its title, its authors and year, or enough of its title to tell it from others. */
import { fold } from '../../model/folding.ts';
import { surname } from '../../model/paper-label.ts';
import type { CountedPaper } from '../../store/graph-store.ts';

export type PaperMatch = 'title' | 'authors-and-year' | 'title-words';

const small = new Set('a an and at by et al for from in is of on or the to with its using'.split(' '));
/** How much of a title must be there, and how many words at least. */
const leastShare = 0.6;
const leastWords = 3;

/** Titles are compared without articles in front and additions such as "(Extended Version)" behind. */
export function matchPaper(folded: string, paper: CountedPaper): PaperMatch | null {
  const title = fold(paper.title);
  const titles = paper.title.endsWith(')') ? [title, fold(paper.title.replace(/\s*\([^()]*\)$/, ''))] : [title];
  if (titles.some((one) => withoutArticle(one) === withoutArticle(folded))) return 'title';
  const words = contentWords(folded);
  const surnames = paper.authors.flatMap(({ name }) => fold(surname(name)).split(' '));
  const people = words.filter((word) => surnames.includes(word));
  const others = words.filter((word) => !people.includes(word) && word !== String(paper.year));
  const hasYear = paper.year !== null && words.includes(String(paper.year));
  if (others.length === 0) return people.length > 0 && (hasYear || people.length > 1) ? 'authors-and-year' : null;
  const titleWords = contentWords(title);
  if (!others.every((word) => titleWords.includes(word))) return null;
  if (people.length > 0 || hasYear) return 'title-words';
  const isBeginning = withoutArticle(title).startsWith(`${withoutArticle(folded)} `) && paper.status === 'full';
  if (isBeginning && others.length > 1) return 'title-words';
  return others.length >= leastWords && others.length >= leastShare * titleWords.length ? 'title-words' : null;
}

/** Counts the titles that have the phrase, in singular or plural. */
export function titlesWith(text: string, papers: readonly CountedPaper[]): number {
  const phrase = ` ${fold(text).replace(/s$/, '')}`;
  return papers.filter(({ title }) => ` ${fold(title)}`.includes(phrase)).length;
}

export function contentWords(folded: string): string[] {
  return [...new Set(folded.split(' ').filter((word) => !small.has(word)))];
}

function withoutArticle(folded: string): string {
  return folded.replace(/^(?:the|an?) (?=.)/, '');
}
