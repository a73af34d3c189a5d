/**
 * Which known works are worth comparing with a title, or with a whole printed citation: those whose titles share its rarer
 * words, and those whose authors and year stand in it. It proposes; `title-only.ts` and `cited-work.ts` decide.
 */
import { foldLetters } from '../../../graph/model/folding.ts';
import { addCount, addTo } from '../../../graph/model/group-by.ts';
import { normalizeTitle } from '../../titles.ts';
import { toSurnames } from '../compare/surnames.ts';
import { CandidateIndex, type IndexedTitle, toIndexedTitle } from './candidate-index.ts';

export interface IndexedWork {
  readonly title: string;
  readonly authors: readonly string[];
  readonly year: number | null;
}

/** A citation holds authors, venue and pages beside the title, so a title need be only a small part of its words. */
const coverOfCitation = 0.12;

export class CitationIndex {
  readonly #titles = new CandidateIndex();
  readonly #works: Pick<IndexedWork, 'authors' | 'year'>[] = [];
  /** By surname and year; made when it is first needed. */
  #authors: Map<string, number[]> | null = null;

  /** Adds the work with the next number (0, 1, 2 …). */
  add({ title, authors, year }: IndexedWork, indexed: IndexedTitle = toIndexedTitle(normalizeTitle(title))): void {
    this.#titles.add(indexed);
    this.#works.push({ authors, year });
    this.#authors = null;
  }

  /** Numbers of works with promising titles, best first. */
  byTitle(title: string, limit: number): number[] {
    return this.#titles.candidates(toIndexedTitle(normalizeTitle(title)), limit);
  }

  /** Numbers of works that the citation may mean: first by title, then by authors and year. */
  byCitation(text: string, limit: number): number[] {
    const titled = this.#titles.candidates(toIndexedTitle(normalizeTitle(text)), limit, coverOfCitation);
    return [...new Set([...titled, ...this.#byAuthors(text, limit)])];
  }

  #byAuthors(text: string, limit: number): number[] {
    this.#authors ??= this.#indexAuthors();
    // Surnames are compared without hyphens; a line end may have put one into any.
    const words = new Set(
      foldLetters(text)
        .replace(/[-‐‑’'`]\s?/g, '')
        .split(/[^\p{L}\p{N}]+/u),
    );
    const agreeing = new Map<number, number>();
    for (const year of words) {
      if (!/^(?:1[89]|20)\d\d$/.test(year)) continue;
      for (const word of words) {
        for (const number of this.#authors.get(`${word} ${year}`) ?? []) addCount(agreeing, number);
      }
    }
    return [...agreeing]
      .sort(([a, countA], [b, countB]) => countB - countA || a - b)
      .slice(0, limit)
      .map(([number]) => number);
  }

  #indexAuthors(): Map<string, number[]> {
    const index = new Map<string, number[]>();
    this.#works.forEach(({ authors, year }, number) => {
      if (year === null) return;
      for (const surname of toSurnames(authors).surnames) addTo(index, `${surname} ${year}`, number);
    });
    return index;
  }
}
