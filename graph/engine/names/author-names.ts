/** Who is called so: authors by surname, or by given name and surname, with all their papers of the graph. */
import { fold, searchWords } from '../../model/folding.ts';
import { surname } from '../../model/name-parts.ts';
import { partsOf } from '../../names/author-names.ts';
import { type Author, authorshipsOf, authorsOf } from '../../names/authors.ts';
import { isMisspelt } from '../../questions/spelling.ts';
import type { CountedPaper, GraphStore } from '../../store/graph-store.ts';

const mostPapers = 2000;
/** Among which a misspelt surname is looked for; the most cited. */
const nearPapers = 100;

export interface NamedAuthor {
  /** The fullest form that the graph has. */
  readonly name: string;
  readonly papers: readonly CountedPaper[];
  /** Of all these papers. */
  readonly citations: number;
}

export class AuthorNames {
  readonly #store: GraphStore;
  /** By word. The readings of one question ask for the same again. */
  readonly #found = new Map<string, Promise<readonly CountedPaper[]>>();

  constructor(store: GraphStore) {
    this.#store = store;
  }

  /** One for each person; who wrote the most cited papers first. */
  async called(text: string): Promise<readonly NamedAuthor[]> {
    const words = searchWords(text);
    if (words.length === 0 || words.length > 5) return [];
    const last = words.at(-1)!;
    const papers = await this.#candidatesFor(last);
    const people = authorsOf(papers.flatMap(authorshipsOf).filter(({ name }) => searchWords(name).includes(last)));
    const fits = people.map((person) => fitOf(person, words));
    const best = Math.max(1, ...fits);
    return people
      .filter((_, at) => fits[at] === best)
      .map((person) => withPapers(person, papers))
      .sort((a, b) => b.citations - a.citations || (a.name < b.name ? -1 : 1));
  }

  /** The surname that was meant by one that nobody has. */
  async misspelt(text: string): Promise<string | undefined> {
    const words = searchWords(text);
    const word = words.at(-1);
    if (word === undefined || (await this.#candidatesFor(word)).length > 0) return undefined;
    for (let length = word.length - 1; length >= 3; length--) {
      const near = (await this.#papersWith(word.slice(0, length), nearPapers))
        .flatMap(({ authors }) => authors.map(({ name }) => name))
        .find((name) => isMisspelt(word, fold(surname(name))));
      if (near !== undefined)
        return (await this.called([...words.slice(0, -1), fold(surname(near))].join(' ')))[0]?.name;
    }
    return undefined;
  }

  #candidatesFor(word: string): Promise<readonly CountedPaper[]> {
    if (!this.#found.has(word)) this.#found.set(word, this.#readCandidates(word));
    return this.#found.get(word)!;
  }

  /** Stops early for a frequent word that is in no name of its most cited papers, such as "learning". */
  async #readCandidates(word: string): Promise<readonly CountedPaper[]> {
    const ids = await this.#store.searchCandidates([word], { mode: 'all', limit: mostPapers });
    const first = [...(await this.#store.papers(ids.slice(0, nearPapers))).values()];
    const isName = first.some(({ authors }) => authors.some(({ name }) => searchWords(name).includes(word)));
    if (ids.length === mostPapers && !isName) return first;
    return [...first, ...(await this.#store.papers(ids.slice(nearPapers))).values()];
  }

  async #papersWith(word: string, limit: number): Promise<readonly CountedPaper[]> {
    const ids = await this.#store.searchCandidates([word], { mode: 'all', limit });
    return [...(await this.#store.papers(ids)).values()];
  }
}

/** "Lamport", "Leslie Lamport", "L. Lamport". */
export function isCalled(author: string, words: readonly string[]): boolean {
  const family = fold(surname(author)).split(' ');
  const given = fold(author)
    .split(' ')
    .filter((word) => !family.includes(word));
  const wanted = words.slice(-family.length).join(' ') === family.join(' ') ? words.slice(0, -family.length) : null;
  return (
    wanted?.every((word) =>
      given.some((other) => other === word || isInitialOf(word, other) || isInitialOf(other, word)),
    ) ?? false
  );
}

function isInitialOf(initial: string, name: string): boolean {
  return initial.length === 1 && name.startsWith(initial);
}

/** 0: called otherwise. "Wei Wang" fits Wei Wang better than W. Wang, and "Lamport" fits anybody with a given name better. */
function fitOf({ name, names }: Author, words: readonly string[]): number {
  const isSpelled = (spelling: string) =>
    isCalled(spelling, words) && words.every((word) => word.length === 1 || searchWords(spelling).includes(word));
  const fit = names.some(isSpelled) ? 3 : isCalled(name, words) ? 2 : 0;
  return partsOf(name).given.length === 0 ? Math.min(fit, 1) : fit;
}

function withPapers({ name, written }: Author, candidates: readonly CountedPaper[]): NamedAuthor {
  const ids = new Set(written.map(({ paper }) => paper));
  const papers = candidates.filter(({ id }) => ids.has(id));
  return { name, papers, citations: papers.reduce((sum, { counts }) => sum + counts.citations, 0) };
}
