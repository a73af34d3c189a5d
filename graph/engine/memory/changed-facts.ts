/** What is known of papers after a change: of those that stayed as it was, under their new numbers, of the others as read anew. */
import { joinedRows, joinedValues, type Renumbering } from '../../lineage/arrays/renumbering.ts';
import type { Steps } from '../../lineage/arrays/steps.ts';
import { joinedNames } from '../../lineage/facts/name-index.ts';
import { joinedWords } from '../../lineage/facts/title-words.ts';
import type { DescribedPapers } from './load-facts.ts';

/** @param fresh facts of the papers that were read anew, numbered as in `renumbering.fresh` */
export function* changedFacts(
  known: DescribedPapers,
  fresh: DescribedPapers,
  renumbering: Renumbering,
): Steps<DescribedPapers> {
  const { numberOf, fresh: freshNumbers } = renumbering;
  const joinedMap = <T>(all: Iterable<[number, T]>, more: Iterable<[number, T]>): Map<number, T> => {
    const joined = new Map<number, T>();
    for (const [paper, value] of all) if (numberOf[paper]! >= 0) joined.set(numberOf[paper]!, value);
    for (const [paper, value] of more) joined.set(freshNumbers[paper]!, value);
    return joined;
  };
  const joinedSet = (all: ReadonlySet<number>, more: ReadonlySet<number>) =>
    new Set(joinedMap(all.entries(), more.entries()).keys());
  const names = { ...known.names };
  for (const kind of ['shortNames', 'beginnings', 'topics'] as const) {
    names[kind] = joinedNames(known.names[kind], fresh.names[kind], renumbering);
    yield;
  }
  const adds = joinedMap(known.adds, fresh.adds);
  const words = yield* joinedWords(known, fresh.titles, adds, renumbering);
  yield;
  return {
    ...words,
    texts: {
      terms: joinedRows(known.texts.terms, fresh.texts.terms, renumbering),
      headLengths: joinedValues(known.texts.headLengths, fresh.texts.headLengths, renumbering),
      acronyms: joinedNames(known.texts.acronyms, fresh.texts.acronyms, renumbering),
    },
    adds,
    explains: joinedSet(known.explains, fresh.explains),
    surveys: joinedSet(known.surveys, fresh.surveys),
    authors: joinedRows(known.authors, fresh.authors, renumbering),
    notes: joinedMap(known.notes, fresh.notes),
    isReadable: joinedValues(known.isReadable, fresh.isReadable, renumbering),
    roles: joinedValues(known.roles, fresh.roles, renumbering),
    worldwide: joinedValues(known.worldwide, fresh.worldwide, renumbering),
    pages: joinedValues(known.pages, fresh.pages, renumbering),
    labels: joinedValues(known.labels, fresh.labels, renumbering),
    bylines: joinedValues(known.bylines, fresh.bylines, renumbering),
    names,
  };
}
