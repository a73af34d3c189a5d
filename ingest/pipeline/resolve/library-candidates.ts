/** The works of the library as candidates for a mention, found by keys: what it costs does not grow with the library. */
import type { StoredPaper } from '../../../graph/model/paper.ts';
import { authorNames } from '../../evidence.ts';
import type { Library } from '../../library/library.ts';
import type { ToldRecords } from '../../library/lists/list-rows.ts';
import type { LookUpKey } from '../../sources/look-up-key.ts';
import type { MetadataSource, TitleQuery } from '../../sources/metadata-source.ts';
import { toComparable } from '../../works/compare/compare.ts';
import type { Candidate, CandidateProvider } from './candidates.ts';

/**
 * Candidates carry paper ids. Remembers under which keys it looked, so that a line can be looked up again when a work with
 * one of them changes.
 */
export class LibraryCandidates implements CandidateProvider {
  readonly #library: Library;
  readonly #sources: readonly MetadataSource[];
  readonly #told: ToldRecords;
  #asked = new Set<string>();
  #answers = new Map<string, readonly string[]>();

  /**
   * @param sources asked for links and names; they lead to the work that has the source's record
   * @param told what sources answered before, where none is asked now
   */
  constructor(library: Library, sources: readonly MetadataSource[] = [], told: ToldRecords = new Map()) {
    this.#library = library;
    this.#told = told;
    this.#sources = sources.filter(({ capabilities }) => capabilities.knowsNames);
  }

  /** The keys asked for since the last call. */
  takeAsked(): string[] {
    const asked = [...this.#asked];
    this.#asked = new Set();
    return asked;
  }

  /** What was answered for links and names since the last call. */
  takeTold(): ToldRecords {
    const answers = this.#answers;
    this.#answers = new Map();
    return answers;
  }

  async byKey(keys: readonly LookUpKey[]): Promise<Map<LookUpKey, readonly Candidate[]>> {
    const found = new Map<LookUpKey, Map<string, StoredPaper>>();
    const note = (key: LookUpKey, paper: StoredPaper) =>
      found.set(key, (found.get(key) ?? new Map<string, StoredPaper>()).set(paper.id, paper));
    const identifiers = keys.filter((key) => !isNamed(key));
    for (const key of identifiers) this.#asked.add(`id ${key}`);
    for (const [key, paper] of this.#library.papers.find(identifiers)) note(key, paper);
    for (const [key, records] of await this.#recordsFor(keys)) {
      if (isNamed(key)) this.#answers.set(key, records);
      for (const paper of this.#library.papers.ofRecords(records)) note(key, paper);
    }
    return new Map(
      [...found].map(([key, papers]) => [key, [...papers.values()].sort(byId).map((paper) => toCandidate(paper))]),
    );
  }

  async byTitle({ title }: TitleQuery, limit: number): Promise<Candidate[]> {
    return this.#with(this.#library.search.titleKeys(title), limit);
  }

  async byCitation(text: string, limit: number): Promise<Candidate[]> {
    return this.#with(this.#library.search.citationKeys(text), limit * 2);
  }

  async #recordsFor(keys: readonly LookUpKey[]): Promise<Map<LookUpKey, readonly string[]>> {
    const records = new Map(keys.flatMap((key) => (this.#told.has(key) ? [[key, this.#told.get(key)!]] : [])));
    for (const source of this.#sources) {
      for (const [key, found] of await source.lookUp(keys))
        records.set(key, [...new Set([...(records.get(key) ?? []), ...found.map((record) => record.key)])]);
    }
    return records;
  }

  #with(keys: readonly string[], limit: number): Candidate[] {
    for (const key of keys) this.#asked.add(key);
    return this.#library.search.papersWith(keys, limit).map(toCandidate);
  }
}

/** The same with the links and short names that the library's records have, for lines that no source is asked about. */
export function withStoredNames(library: Library): CandidateProvider {
  const candidates = new LibraryCandidates(library);
  return {
    byKey: async (keys) => {
      const found = await candidates.byKey(keys);
      for (const key of keys.filter(isNamed)) {
        const papers = library.search.papersWith([key], 5);
        if (papers.length > 0) found.set(key, papers.map(toCandidate));
      }
      return found;
    },
    byTitle: (query, limit) => candidates.byTitle(query, limit),
    byCitation: (text, limit) => candidates.byCitation(text, limit),
  };
}

function isNamed(key: LookUpKey): boolean {
  return key.startsWith('name:') || key.startsWith('url:');
}

function byId(a: StoredPaper, b: StoredPaper): number {
  return a.id < b.id ? -1 : 1;
}

function toCandidate(paper: StoredPaper): Candidate {
  const { id, title, authors, year, venue, shortNames, status, type, print } = paper;
  const isFull = status === 'full';
  return {
    id,
    title,
    comparable: toComparable({ title, authors: authorNames(authors), year, venue }),
    type,
    print,
    shortNames,
    isFull,
    isPaperLike: isFull || (authors.length > 0 && type !== 'webpage'),
    source: 'graph',
  };
}
