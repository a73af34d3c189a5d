/**
 * Who wrote what. Names that can only be one person's are joined; a name that could be several people's ("J. Hellerstein") is given
 * to the one who wrote with the same people. The same for the same papers in any order.
 */

import { groupBy, tally } from '../model/group-by.ts';
import { withoutOthers } from '../model/name-parts.ts';
import type { StoredPaper } from '../model/paper.ts';
import { authorKey, couldBeOne, isPerson, isTelling, type NameParts, oddityOf, partsOf } from './author-names.ts';

/** One name on one paper. */
export interface Authorship {
  readonly paper: string;
  /** From 1. */
  readonly position: number;
  readonly name: string;
  /** All names on the paper. */
  readonly team: readonly string[];
}

export interface Author {
  readonly key: string;
  /** As people know the author; no other with this key has it. */
  readonly name: string;
  /** All spellings. */
  readonly names: readonly string[];
  readonly written: readonly Authorship[];
}

/** Where no co-author tells, somebody with so many times the papers of all others whom the name fits is meant. */
const dominance = 10;

export function authorshipsOf({ id, authors }: Pick<StoredPaper, 'id' | 'authors'>): Authorship[] {
  const team = authors.map(({ name }) => withoutOthers(name));
  return team.flatMap((name, place) => (isPerson(name) ? [{ paper: id, position: place + 1, name, team }] : []));
}

/** The authors of all papers given. To know who wrote one of them, give all papers on which a name has the same key. */
export function authorsOf(authorships: Iterable<Authorship>): Author[] {
  const names = new Names();
  const groups = groupBy(authorships, (authorship) => authorKey(names.partsOf(authorship.name)));
  return [...groups].flatMap(([key, group]) =>
    new Group(group, names).people().map((person) => ({ key, ...names.spellingsOf(person) })),
  );
}

/** Names repeat, on papers and beside each other. */
class Names {
  readonly #parts = new Map<string, NameParts>();

  partsOf(name: string): NameParts {
    const known = this.#parts.get(name);
    if (known !== undefined) return known;
    const parts = partsOf(name);
    this.#parts.set(name, parts);
    return parts;
  }

  spellingsOf({ written, given }: Person): Pick<Author, 'name' | 'names' | 'written'> {
    const counts = tally(written.map(({ name }) => name));
    const ranked = [...counts].map(([name, count]) => ({ name, count, oddity: oddityOf(name, this.partsOf(name)) }));
    ranked.sort((a, b) => a.oddity - b.oddity || b.count - a.count || (a.name < b.name ? -1 : 1));
    const names = new Set([...ranked.map(({ name }) => name), ...given.map(({ name }) => name)]);
    return { name: ranked[0]!.name, names: [...names], written: [...written, ...given] };
  }
}

interface Person {
  readonly names: NameParts[];
  /** Under names that are nobody else's. */
  readonly written: Authorship[];
  /** Under names that others have too. */
  readonly given: Authorship[];
}

interface SharedName {
  readonly parts: NameParts;
  readonly written: readonly Authorship[];
  readonly fitting: readonly Person[];
}

/** Everything under names of one key. */
class Group {
  readonly #names: Names;
  readonly #people: Person[] = [];
  readonly #shared: SharedName[] = [];
  readonly #companies = new Map<readonly Authorship[], ReadonlySet<string>>();

  constructor(authorships: readonly Authorship[], names: Names) {
    this.#names = names;
    const byName = new Map<string, { readonly parts: NameParts; readonly written: Authorship[] }>();
    for (const authorship of authorships) {
      const parts = names.partsOf(authorship.name);
      const given = parts.given.join(' ');
      const same = byName.get(given);
      if (same === undefined) byName.set(given, { parts, written: [authorship] });
      else same.written.push(authorship);
    }
    const letters = ({ given }: NameParts) => given.join('').length;
    const telling = [...byName].sort(
      ([a, one], [b, other]) => letters(other.parts) - letters(one.parts) || (a < b ? -1 : 1),
    );
    for (const [, { parts, written }] of telling) this.#join(parts, written);
  }

  people(): Person[] {
    const rest = this.#shared.flatMap(({ parts, written, fitting }) => {
      const left = written.filter((one) => {
        const people = fitting.filter((person) => !isOn(one, person));
        const author = this.#coauthorOf(one, people) ?? (parts.isCommon ? undefined : dominant(people));
        author?.given.push(one);
        return author === undefined;
      });
      return left.length === 0 ? [] : [{ names: [parts], written: left, given: [] }];
    });
    return [...this.#people, ...rest];
  }

  /** Names that say most come first. One that fits nobody is somebody new. */
  #join(parts: NameParts, written: readonly Authorship[]): void {
    const fitting = this.#people.filter((person) => person.names.every((name) => couldBeOne(name, parts)));
    const [only] = fitting.length === 1 ? fitting : [];
    const isFull = (parts.given[0]?.length ?? 0) > 1;
    if (only?.names.some((name) => isTelling(name, parts))) {
      only.names.push(parts);
      only.written.push(...written);
    } else if (isFull || fitting.length === 0) this.#people.push({ names: [parts], written: [...written], given: [] });
    else this.#shared.push({ parts, written, fitting });
  }

  /** Whoever wrote with more people of this paper than all others, at least twice as many as the next. */
  #coauthorOf(one: Authorship, people: readonly Person[]): Person | undefined {
    const team = [...this.#companyOf([one])];
    const known = people.map((person) => {
      const company = this.#companyOf(person.written);
      return { person, count: team.filter((name) => company.has(name)).length };
    });
    const [first, second] = known.sort((a, b) => b.count - a.count);
    return first !== undefined && first.count > 0 && first.count >= 2 * (second?.count ?? 0) ? first.person : undefined;
  }

  /** The surnames of the other people on the papers, without those that many have. */
  #companyOf(written: readonly Authorship[]): ReadonlySet<string> {
    const known = this.#companies.get(written);
    if (known !== undefined) return known;
    const company = new Set<string>();
    for (const { team, position } of written) {
      for (const [place, name] of team.entries()) {
        const parts = this.#names.partsOf(name);
        if (place + 1 !== position && !parts.isCommon && isPerson(name)) company.add(parts.family);
      }
    }
    this.#companies.set(written, company);
    return company;
  }
}

/** Whoever wrote nearly everything under such names. */
function dominant(people: readonly Person[]): Person | undefined {
  const [first, ...others] = [...people].sort((a, b) => b.written.length - a.written.length);
  const rest = others.reduce((sum, { written }) => sum + written.length, 0);
  return first !== undefined && first.written.length >= dominance * Math.max(1, rest) ? first : undefined;
}

/** Nobody is on a paper twice. */
function isOn({ paper }: Authorship, { written }: Person): boolean {
  return written.some((one) => one.paper === paper);
}
