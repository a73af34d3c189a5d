/**
 * Finds a work by its authors and a year or a description: "Chandler and Royle 2013", "Brenier's polar factorization paper".
 * A reference often has one author and no title, so the papers that cite the work say what it is about.
 */
import { fold, searchWords } from '../../model/folding.ts';
import { surname } from '../../model/name-parts.ts';
import type { CountedPaper, GraphStore } from '../../store/graph-store.ts';
import { contentWords } from './match-paper.ts';
import { nameWeights } from './named-things.ts';
import { mostCitedFirst, type PaperMeant, ranked } from './papers-meant.ts';

export interface Description {
  /** Folded, the first author first. */
  readonly surnames: readonly string[];
  readonly year: number | undefined;
  /** What the work is about; may be empty. */
  readonly about: string;
  readonly isBook: boolean;
}

export interface Evidence {
  readonly store: GraphStore;
  /** The most cited papers that have all the words. */
  readonly papersWith: (words: readonly string[]) => Promise<readonly CountedPaper[]>;
  /** The papers that speak of some words, the most typical first. */
  readonly papersOfWords: (text: string, count: number) => Promise<readonly string[]>;
}

const person = '[\\p{L}-]+(?: [\\p{L}-]+){0,2}?';
const people = `(${person}(?:(?:,| and| &) ${person}){0,3}?)(?: et al\\.?)?`;
const year = '\\(?((?:1[6-9]|20)\\d\\d)\\)?';
const forms = [
  new RegExp(`^(?:the )?${people}(?:['’]s?)?,? ${year}(?: (.+))?$`, 'iu'),
  new RegExp(`^${people}['’]s? ()(.+)$`, 'iu'),
];
const kindOfWork =
  /\b(?:(?:famous|classic|original|seminal) )?(?:paper|article|(?:text)?book|review|survey|study|work|essay)\b(?: (?:on|about))?/gi;

const weight = nameWeights.someWords + 0.5;
/** Of the description's words, a title must have this share. */
const minShare = 0.6;
/** So many papers about the description must cite a work that it means. */
const minCiters = 2;
const maxCiters = 200;

/** Undefined for a text of another form. */
export function parseDescription(text: string): Description | undefined {
  const [, authors, printedYear, rest = ''] =
    forms.map((form) => form.exec(text)).find((match) => match !== null) ?? [];
  if (authors === undefined) return undefined;
  const surnames = authors.split(/,| and | & /i).flatMap((name) => searchWords(name).slice(-1));
  const about = rest.replace(kindOfWork, ' ').trim();
  if (surnames.length === 0) return undefined;
  return { surnames, year: printedYear ? Number(printedYear) : undefined, about, isBook: /book\b/i.test(rest) };
}

/** Whether it is authors and a year, and nothing else. */
export function isReference({ year, about }: Description): boolean {
  return year !== undefined && about === '';
}

/** The likeliest first. */
export async function worksDescribed(description: Description, evidence: Evidence): Promise<PaperMeant[]> {
  const { surnames, year, about, isBook } = description;
  const found = await evidence.papersWith([surnames[0]!, ...(year === undefined ? [] : [String(year)])]);
  const written = mostCitedFirst(found.filter((paper) => (year ?? paper.year) === paper.year && isBy(paper, surnames)));
  const cited = about === '' ? written.filter((paper) => isCitedAs(paper, surnames)) : [];
  const own = cited.length > 0 ? cited : written;
  const books = own.filter(({ type }) => type === 'book');
  const works = isBook && books.length > 0 ? books : own;
  if (works.length === 0) return [];
  if (about === '') return year !== undefined || works === books ? ranked(works, weight, year !== undefined) : [];
  const titled = works.filter((paper) => hasInTitle(paper, about));
  // A record with the words in its title may follow up on a far better known work that has no title here.
  const known = await citedFor(about, works, evidence);
  const isOutranked = known[0]?.titleStatus !== undefined && !titled.includes(known[0]);
  const meant = titled.length > 0 && !isOutranked ? titled : [...new Set([...known, ...titled])];
  return meant.slice(0, 3).map((paper, at) => ({ paper, weight: at === 0 ? weight : weight - 0.5, isExact: false }));
}

/** A reference that names only its first author fits any co-authors. */
function isBy({ authors, status }: CountedPaper, surnames: readonly string[]): boolean {
  const own = surnamesOf(authors);
  if (status === 'stub' && own.length === 1) return own[0] === surnames[0];
  return surnames.every((name) => own.includes(name));
}

/** By convention a reference names the first author, and a second one only if there are two. */
function isCitedAs({ authors }: CountedPaper, surnames: readonly string[]): boolean {
  return surnamesOf(authors)[0] === surnames[0] && (surnames.length !== 2 || authors.length <= 2);
}

function surnamesOf(authors: CountedPaper['authors']): string[] {
  return authors.map((author) => fold(surname(author)).split(' ').at(-1)!);
}

function hasInTitle({ title, titleStatus }: CountedPaper, about: string): boolean {
  if (titleStatus === 'missing') return false;
  const own = searchWords(title);
  const wanted = contentWords(fold(about));
  const isAlike = (word: string, other: string): boolean =>
    other.startsWith(word.replace(/(?<=.{3})s$/, '')) ||
    (titleStatus === 'shortened' && other.length > 2 && word.startsWith(other));
  return wanted.filter((word) => own.some((other) => isAlike(word, other))).length >= minShare * wanted.length;
}

/** The works that papers about the words cite, by how many do, and by how much of their citations that is. */
async function citedFor(
  about: string,
  works: readonly CountedPaper[],
  { store, papersOfWords }: Evidence,
): Promise<CountedPaper[]> {
  const members = new Set(await papersOfWords(about, maxCiters));
  if (members.size === 0) return [];
  const citations = await store.citationsAmong([...new Set([...members, ...works.map(({ id }) => id)])]);
  return works
    .map((paper) => ({
      paper,
      citers: citations.filter((each) => each.cited === paper.id && members.has(each.citing)).length,
    }))
    .filter(({ citers }) => citers >= minCiters)
    .map(({ paper, citers }) => ({ paper, score: citers / Math.sqrt(paper.counts.citations) }))
    .sort((a, b) => b.score - a.score)
    .map(({ paper }) => paper);
}
