/** Whether some words mean a paper: its title, its authors and year, or enough of its title to tell it from others. */
import { fold } from '../../model/folding.ts';
import { surname } from '../../model/name-parts.ts';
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
  // A reference that has only author and year is not called so more than the author's other works of that year.
  const isTitle = paper.titleStatus !== 'missing' || paper.title.includes(',');
  if (isTitle && titles.some((one) => withoutArticle(one) === withoutArticle(folded))) return 'title';
  const words = contentWords(folded);
  const names = paper.authors.map((author) => fold(surname(author)).split(' '));
  const people = words.filter((word) => names.some((name) => name.includes(word)));
  const others = words.filter((word) => !people.includes(word) && word !== String(paper.year));
  const hasYear = paper.year !== null && words.includes(String(paper.year));
  // Two words of one name may be a topic: "Advisory Board on Artificial Intelligence".
  const named = names.filter((name) => name.some((word) => people.includes(word))).length;
  if (others.length === 0) return named > 1 || (named > 0 && hasYear) ? 'authors-and-year' : null;
  const titleWords = paper.titleStatus === 'missing' && people.length === 0 ? [] : contentWords(title);
  if (!others.every((word) => titleWords.includes(word))) return null;
  if (people.length > 0 || hasYear) return 'title-words';
  const isBeginning = withoutArticle(title).startsWith(`${withoutArticle(folded)} `) && paper.status === 'full';
  if (isBeginning && others.length > 1) return 'title-words';
  return others.length >= leastWords && others.length >= leastShare * titleWords.length ? 'title-words' : null;
}

/** Web of Science cuts the title of a book after 20 letters, at the start of a word or within one. */
const cutFrom = 18;

/**
 * Whether the text is the title without its subtitle, or what a database shortened to it: "The Logic of Collective Action" is
 * "Logic Collective Act".
 */
export function isMainTitle(text: string, { title, titleStatus, type }: CountedPaper): boolean {
  const typed = contentWords(fold(text));
  if (titleStatus === undefined) {
    const isName = typed.length > 1 || type === 'book';
    return isName && withoutArticle(fold(title.split(/:\s|\.\s|\s[-–—]\s/)[0]!)) === withoutArticle(fold(text));
  }
  const short = contentWords(fold(title));
  const shared = short.slice(0, typed.length);
  if (titleStatus === 'missing' || shared.length < 2 || !shared.every((word, at) => typed[at]!.startsWith(word)))
    return false;
  if (short.length > typed.length) return looksLikeTitle(text);
  if (short.length < typed.length)
    return title.length >= cutFrom || contentWords(fold(text.split(':')[0]!)).length === short.length;
  return looksLikeTitle(text) || short.join('').length > 8;
}

/** Several words with capitals, or with a small word between them. Topics are mostly typed otherwise. */
export function looksLikeTitle(text: string): boolean {
  const words = text.trim().split(/\s+/);
  return words.length > 1 && (hasSmallWord(text) || words.every((word) => /^\P{Ll}/u.test(word)));
}

/** Whether an article or a preposition stands within the text. */
export function hasSmallWord(text: string): boolean {
  return withoutArticle(fold(text))
    .split(' ')
    .some((word) => small.has(word));
}

/** Counts the titles that have the phrase, in singular or plural. */
export function titlesWith(text: string, papers: readonly CountedPaper[]): number {
  const phrase = ` ${fold(text).replace(/s$/, '')}`;
  return papers.filter(({ title, titleStatus }) => titleStatus === undefined && ` ${fold(title)}`.includes(phrase))
    .length;
}

export function contentWords(folded: string): string[] {
  return [...new Set(folded.split(' ').filter((word) => !small.has(word)))];
}

function withoutArticle(folded: string): string {
  return folded.replace(/^(?:the|an?) (?=.)/, '');
}
