/** What is known of papers after a change: of those that stayed as it was, under their new numbers, of the others as read anew. */
import type { CitationGraph } from '../../lineage/arrays/citation-graph.ts';
import { joinedRows } from '../../lineage/arrays/compressed-rows.ts';
import type { Steps } from '../../lineage/arrays/steps.ts';
import { CitationStrength } from '../../lineage/facts/citation-strength.ts';
import { joinedNames } from '../../lineage/facts/name-index.ts';
import { joinedTitleWords, wordIndex } from '../../lineage/facts/title-words.ts';
import type { KnownPapers } from './load-facts.ts';

/** From the numbers of a former graph to those of the graph that followed it. */
export interface Renumbering {
  readonly former: CitationGraph;
  readonly graph: CitationGraph;
  /** By former number; -1: the paper went. */
  readonly numberOf: Int32Array;
  /** By number; -1: the paper was read anew. */
  readonly formerOf: Int32Array;
}

/** @param fresh facts of the papers that were read anew, on the new graph */
export function* changedFacts(known: KnownPapers, fresh: KnownPapers, renumbering: Renumbering): Steps<KnownPapers> {
  const { former, graph, numberOf, formerOf } = renumbering;
  const isKept = (paper: number): boolean => formerOf[paper]! >= 0;
  const keptSet = (papers: ReadonlySet<number>) =>
    [...papers].map((paper) => numberOf[paper]!).filter((paper) => paper >= 0 && isKept(paper));
  const joinedSet = (all: ReadonlySet<number>, more: ReadonlySet<number>) => new Set([...keptSet(all), ...more]);
  const joinedMap = <T>(all: ReadonlyMap<number, T>, more: ReadonlyMap<number, T>): Map<number, T> => {
    const kept = [...all].map(([paper, value]) => [numberOf[paper]!, value] as const);
    return new Map([...kept.filter(([paper]) => paper >= 0 && isKept(paper)), ...more]);
  };
  const keptFrom = (all: ArrayLike<number>) => (own: number, paper: number) =>
    isKept(paper) ? all[formerOf[paper]!]! : own;
  const strength = new CitationStrength(graph, fresh.strength);
  strength.addFrom(new CitationStrength(former, known.strength), numberOf, isKept);
  yield;
  const names = { ...known.names };
  for (const kind of ['shortNames', 'beginnings', 'topics'] as const) {
    names[kind] = joinedNames(known.names[kind], fresh.names[kind], formerOf);
    yield;
  }
  const titles = joinedTitleWords(known.titles, fresh.titles, formerOf);
  yield;
  const adds = joinedMap(known.adds, fresh.adds);
  const contents = wordIndex(titles, adds);
  yield;
  return {
    titles,
    contents,
    adds,
    explains: joinedSet(known.explains, fresh.explains),
    surveys: joinedSet(known.surveys, fresh.surveys),
    authors: joinedRows(known.authors, fresh.authors, formerOf),
    notes: joinedMap(known.notes, fresh.notes),
    isReadable: fresh.isReadable.map(keptFrom(known.isReadable)),
    worldwide: fresh.worldwide.map(keptFrom(known.worldwide)),
    pages: fresh.pages.map(keptFrom(known.pages)),
    labels: fresh.labels.map(keptFrom(known.labels)),
    bylines: fresh.bylines.map(keptFrom(known.bylines)),
    strength: strength.arrays,
    names,
  };
}
