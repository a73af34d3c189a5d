/** Short names under which works are known ("Raft", "FLP"), in the titles that lists give. */
import { fold } from '../../../graph/model/folding.ts';
import { isEmptyWord, singular } from '../../titles.ts';
import type { Comparable } from '../../works/compare/compare.ts';

/** Beginnings of the title that may be a short name, longest first, its parts in brackets, and what stands between commas. */
export function namesIn(title: string): string[] {
  const words = fold(title).split(' ');
  const beginnings = words.slice(0, 4).map((_, at) => words.slice(0, at + 1).join(' '));
  const withoutArticle = words[0] === 'the' ? words.slice(1, 4).map((_, at) => words.slice(1, at + 2).join(' ')) : [];
  const bracketed = [...title.matchAll(/\(([^()]{2,20})\)/g)].map(([, name]) => fold(name!));
  const between = title.split(/[,;:]/).slice(1).map(fold);
  return [...new Set([...beginnings, ...withoutArticle, ...bracketed, ...between])]
    .filter((name) => name !== '')
    .reverse();
}

// "Raft Consensus Algorithm", "FLP Impossibility Result (paper)": words that may stand beside a name without naming more.
const wordsBesideNames = new Set('paper algorithm protocol result original system database'.split(' '));

/** Whether the line says nothing beside the name that the work's title, authors, venue and year do not say. */
export function saysNoMore(line: Comparable, name: string, work: Comparable): boolean {
  const ofName = new Set(name.split(' '));
  const { authors, venue, year } = work;
  const known = [...authors.surnames, ...(venue?.acronyms ?? []), ...(venue?.words ?? []), year, `${year}`.slice(2)];
  const ofWork = new Set([...work.normalized.split(' '), ...known.map((word) => fold(`${word}`))].map(singular));
  return line.normalized
    .split(' ')
    .every((word) => ofName.has(word) || isEmptyWord(word) || wordsBesideNames.has(word) || ofWork.has(singular(word)));
}
