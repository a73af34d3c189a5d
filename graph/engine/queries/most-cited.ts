/** Ranks works by how many papers cite them: papers of the whole graph, or those of a subject. */
import type { MostCitedAnswer, MostCitedQuery } from '../../answers/most-cited.ts';
import { citersOf, referenceCount, referencesOf, unknownYear } from '../../lineage/arrays/citation-graph.ts';
import { identity } from '../../lineage/arrays/compressed-rows.ts';
import { compareByAge, topPapers } from '../../lineage/arrays/ranked-papers.ts';
import type { GraphStore } from '../../store/graph-store.ts';
import { type LoadedGraph, scopeIfAny } from '../memory/loaded-graph.ts';
import { isWholeField } from '../names/list-names.ts';
import { topicMembers } from '../names/topic-papers.ts';
import { NumberedPapers } from '../papers/numbered-papers.ts';

/** The arrays do not say which works are books, so this many of the most cited are read from the store, a batch at a time. */
const searchedForBooks = { works: 5000, batch: 250 } as const;

/** `except`: ids of works that are not ranked. Their references still count. */
type Query = MostCitedQuery & { readonly except?: readonly string[] };

export async function mostCitedOf(store: GraphStore, loaded: LoadedGraph, query: Query): Promise<MostCitedAnswer> {
  const { graph } = loaded;
  const { of, limit, sort, type } = query;
  const citing = await citingPapers(store, loaded, query);
  const counts = new Float64Array(graph.paperCount);
  if (citing === null) for (let paper = 0; paper < counts.length; paper++) counts[paper] = loaded.citationCount(paper);
  else for (const paper of citing) for (const cited of referencesOf(graph, paper)) counts[cited]!++;
  const candidates = await candidatesOf(loaded, query, counts, new Set(citing));
  const ranked =
    type === 'book'
      ? await booksAmong(store, loaded, topPapers(graph, candidates, counts, searchedForBooks.works), limit)
      : topPapers(graph, candidates, counts, limit);
  if (sort === 'year') ranked.sort((a, b) => compareByAge(graph, a, b));
  const papers = await NumberedPapers.fetch(store, loaded, ranked);
  return {
    ...(of === undefined ? {} : { of }),
    counted: citing?.filter((paper) => referenceCount(graph, paper) > 0).length ?? null,
    items: ranked.map((paper) => ({ paper: papers.paper(paper), citedBy: counts[paper]! })),
    ...scopeIfAny(loaded),
  };
}

/** The papers whose references count; null for all. One paper stands for itself and the papers that cite it. */
async function citingPapers(store: GraphStore, loaded: LoadedGraph, { of }: MostCitedQuery): Promise<number[] | null> {
  if (of === undefined || of.kind === 'author' || isWholeField(of.text)) return null;
  const members = [...(await topicMembers(store, loaded, of)).keys()];
  if (of.kind === 'topic' || of.kind === 'section') return members;
  return [...new Set(members.flatMap((paper) => [paper, ...citersOf(loaded.graph, paper)]))];
}

/** The works that may be ranked. An author's most cited works are their own. */
async function candidatesOf(
  { graph, facts }: LoadedGraph,
  { of, from, to, type, only, except = [] }: Query,
  counts: Float64Array,
  citing: ReadonlySet<number>,
): Promise<Uint32Array> {
  const numbered = (ids: readonly string[]) => new Set(ids.map((id) => graph.ids.numberOf(id)));
  const allowed = [only, of?.kind === 'author' ? of.papers : undefined].flatMap((ids) => (ids ? [numbered(ids)] : []));
  const leftOut = numbered(except);
  const isInYears = (year: number): boolean =>
    (from === undefined && to === undefined) || (year !== unknownYear && year >= (from ?? 0) && year <= (to ?? 9999));
  // A subject's own reviews are mostly too new to be cited; one that it cites once is about something else.
  const isCited = (paper: number): boolean =>
    type === 'review' && citing.size > 0 ? citing.has(paper) || counts[paper]! > 1 : counts[paper]! > 0;
  const candidates = identity(graph.paperCount).filter(
    (paper) =>
      isCited(paper) &&
      !leftOut.has(paper) &&
      isInYears(graph.years[paper]!) &&
      allowed.every((some) => some.has(paper)),
  );
  if (type !== 'review') return candidates;
  const { surveys } = await facts([...candidates]);
  return candidates.filter((paper) => surveys.has(paper));
}

async function booksAmong(
  store: GraphStore,
  { graph }: LoadedGraph,
  ranked: readonly number[],
  limit: number,
): Promise<number[]> {
  const books: number[] = [];
  for (let start = 0; start < ranked.length && books.length < limit; start += searchedForBooks.batch) {
    const batch = ranked.slice(start, start + searchedForBooks.batch);
    const stored = await store.papers(batch.map((paper) => graph.ids.at(paper)));
    books.push(...batch.filter((paper) => stored.get(graph.ids.at(paper))?.type === 'book'));
  }
  return books.slice(0, limit);
}
