/** A description of a work in the spellings that `compare.ts` looks at. */
import type { Genre } from '../../title-decorations.ts';
import { normalizeMainTitle, normalizeTitle, normalizeUnbracketed, titleGenre, titleSkeleton } from '../../titles.ts';
import { type TitleNumeral, titleNumerals, versionedNames } from './numerals.ts';
import { type SurnameList, toSurnames } from './surnames.ts';
import { type SpelledTitle, sortWords } from './title-similarity.ts';
import { toVenue, type Venue } from './venues.ts';

/** What is known of a work when it is compared. */
export interface Description {
  readonly title: string;
  /** Full names; empty when unknown. */
  readonly authors: readonly string[];
  readonly year: number | null;
  /** As printed; null and absent when unknown. */
  readonly venue?: string | null;
}

/** A description made ready, once, for many comparisons. */
export interface Comparable extends SpelledTitle {
  readonly words: number;
  /** As printed but for spaces and a final stop: which of several versions is meant when nothing else tells. */
  readonly printed: string;
  readonly main: string;
  /** Normalized without what stands in brackets. */
  readonly unbracketed: string;
  readonly skeleton: string;
  readonly genre: Genre;
  readonly numerals: readonly TitleNumeral[];
  readonly versions: ReadonlyMap<string, string>;
  readonly authors: SurnameList;
  readonly year: number | null;
  readonly venue: Venue | null;
}

export function toComparable(description: Description): Comparable {
  return new LazyComparable(description);
}

/** Most descriptions are never compared closely, so most spellings are made when they are first needed. */
class LazyComparable implements Comparable {
  readonly normalized: string;
  readonly authors: SurnameList;
  readonly year: number | null;
  readonly #title: string;
  readonly #venue: string | null;
  #compact?: string;
  #sortedWords?: string;
  #main?: string;
  #skeleton?: string;
  #numerals?: readonly TitleNumeral[];
  #versions?: ReadonlyMap<string, string>;

  constructor({ title, authors, year, venue = null }: Description) {
    this.normalized = normalizeTitle(title);
    this.authors = toSurnames(authors);
    this.year = year;
    this.#title = title;
    this.#venue = venue;
  }

  get words(): number {
    return this.normalized === '' ? 0 : 1 + this.normalized.length - this.compact.length;
  }
  get compact(): string {
    return (this.#compact ??= this.normalized.replace(/ /g, ''));
  }
  get sortedWords(): string {
    return (this.#sortedWords ??= sortWords(this.normalized));
  }
  get printed(): string {
    return this.#title.replace(/\s+/g, ' ').replace(/[ .]+$/, '');
  }
  get main(): string {
    return (this.#main ??= normalizeMainTitle(this.#title, this.normalized));
  }
  get unbracketed(): string {
    return normalizeUnbracketed(this.#title, this.normalized);
  }
  get skeleton(): string {
    return (this.#skeleton ??= titleSkeleton(this.normalized));
  }
  get genre(): Genre {
    return titleGenre(this.#title);
  }
  get numerals(): readonly TitleNumeral[] {
    return (this.#numerals ??= titleNumerals(this.normalized));
  }
  get versions(): ReadonlyMap<string, string> {
    return (this.#versions ??= versionedNames(this.normalized));
  }
  get venue(): Venue | null {
    return toVenue(this.#venue);
  }
}
