/** Finds the much-cited work that people mean where a name fits only a stray reference to it. */
import { searchWords } from '../../model/folding.ts';
import type { CountedPaper, GraphStore } from '../../store/graph-store.ts';
import { firstSurname, mostCitedFirst } from './papers-meant.ts';
import type { TitleIndex } from './title-index.ts';
import { isFarMore } from './unique-labels.ts';

export interface Lookups {
  readonly store: GraphStore;
  readonly index: TitleIndex;
  /** The most cited papers that have all the words. */
  readonly papersWith: (words: readonly string[]) => Promise<readonly CountedPaper[]>;
}

/** Of so many papers that match a title best, so many must cite the work that it is taken for. */
const support = { among: 40, citing: 4 } as const;
const maxBooks = 5;

/**
 * Web of Science cites most works without their titles, so a title may be known only from a rare spelling of the reference. Its twin
 * has the same first author and year and no title, and the papers on the title's words cite it.
 */
export async function untitledTwin(
  paper: CountedPaper,
  { store, index, papersWith }: Lookups,
): Promise<CountedPaper | undefined> {
  const { status, titleStatus, authors, year, title, counts } = paper;
  if (status !== 'stub' || titleStatus === 'missing' || authors.length === 0 || year === null) return undefined;
  const [twin] = await worksBy(firstSurname(paper), papersWith, year);
  if (twin?.titleStatus !== 'missing' || !isFarMore(twin.counts.citations, counts.citations)) return undefined;
  const onTitle = (await index.matching?.(title, support.among)) ?? [];
  const citations = await store.citationsAmong([...new Set([...onTitle, twin.id])]);
  return citations.filter(({ cited }) => cited === twin.id).length >= support.citing ? twin : undefined;
}

/** Returns the works of an author and year, the most cited first. A book counts in each year in which references date it. */
export async function worksOfYear(name: string, year: number, { index, papersWith }: Lookups): Promise<CountedPaper[]> {
  const own = await worksBy(name, papersWith, year);
  const editions = (await worksBy(name, papersWith))
    .filter((paper) => paper.type === 'book' && paper.year !== year)
    .slice(0, maxBooks)
    .map((book) => {
      const years = index.citedYears?.(book.id) ?? [];
      return { book, citations: (book.counts.citations * years.filter((each) => each === year).length) / years.length };
    });
  const book = editions.filter(({ citations }) => citations > 0).sort((a, b) => b.citations - a.citations)[0]?.book;
  const isMeant =
    book !== undefined && (own[0] === undefined || isFarMore(book.counts.citations, own[0].counts.citations));
  return isMeant ? [book, ...own] : own;
}

async function worksBy(name: string, papersWith: Lookups['papersWith'], year?: number): Promise<CountedPaper[]> {
  const found = await papersWith(searchWords(`${name} ${year ?? ''}`));
  return mostCitedFirst(found.filter((paper) => firstSurname(paper) === name && (year ?? paper.year) === paper.year));
}
