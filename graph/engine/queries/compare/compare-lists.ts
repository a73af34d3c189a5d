/** Two reading lists beside each other: what both name, what one names, and the older papers on which both rest and neither names. */
import type { ComparedLists } from '../../../answers/list.ts';
import type { Paper } from '../../../answers/paper.ts';
import { fold } from '../../../model/folding.ts';
import type { GraphStore } from '../../../store/graph-store.ts';
import type { LibraryView } from '../../library-view.ts';
import { completenessOf } from '../../papers/completeness.ts';
import { toPaper } from '../../papers/to-paper.ts';
import { listContents, noSuchList } from '../lists.ts';

/** A list that the graph does not have. */
export interface GivenList {
  readonly title: string;
  /** Each once, in the order of its text. */
  readonly papers: readonly Paper[];
  /** Lines that may name papers and were not found. */
  readonly open: number;
}

export interface CompareListsQuery {
  /** A list's id or title, or a list that the graph does not have. */
  readonly lists: readonly [string | GivenList, string | GivenList];
  /** Papers on which both rest, at most. */
  readonly limit: number;
}

/** So many papers of each list cite what is called its ground. */
const leastCiting = 2;
const mostCitations = 100_000;

/** @throws StemmaError `not-found` */
export async function compareLists(
  store: GraphStore,
  { lists, limit }: CompareListsQuery,
  library?: LibraryView,
): Promise<ComparedLists> {
  const [first, second] = [await listOf(store, lists[0], library), await listOf(store, lists[1], library)];
  const inFirst = new Set(first.papers.map(({ id }) => id));
  const inSecond = new Set(second.papers.map(({ id }) => id));
  const both = await groundOf(store, inFirst, inSecond);
  const grounds = await store.papers(both.slice(0, limit).map(({ id }) => id));
  return {
    first: summaryOf(first),
    second: summaryOf(second),
    shared: first.papers.filter(({ id }) => inSecond.has(id)),
    onlyFirst: first.papers.filter(({ id }) => !inSecond.has(id)),
    onlySecond: second.papers.filter(({ id }) => !inFirst.has(id)),
    neither: both.slice(0, limit).flatMap(({ id, ...cited }) => {
      const paper = grounds.get(id);
      return paper === undefined ? [] : [{ paper: toPaper(paper, paper.counts), ...cited }];
    }),
    neitherTotal: both.length,
    completeness: completenessOf([...first.papers, ...second.papers.filter(({ id }) => !inFirst.has(id))]),
  };
}

function summaryOf({ title, papers, open }: GivenList) {
  return { title, papers: papers.length, open };
}

async function listOf(store: GraphStore, list: string | GivenList, library?: LibraryView): Promise<GivenList> {
  if (typeof list !== 'string') return list;
  const known = await store.lists();
  const alike = known.filter(({ title }) => fold(title) === fold(list));
  const id = known.some((one) => one.id === list) || alike.length !== 1 ? list : alike[0]!.id;
  const contents = await listContents(store, id, library);
  if (contents === undefined) throw await noSuchList(store, list);
  const stored = await store.papers([...new Set(contents.entries.flatMap(({ papers }) => papers))]);
  return {
    title: contents.list.title,
    papers: [...stored.values()].map((paper) => toPaper(paper, paper.counts)),
    open: contents.entries.filter(({ status }) => status === 'ambiguous' || status === 'unresolved').length,
  };
}

/** What papers of both cite, those that most papers of the list that cites them less cite first. */
async function groundOf(store: GraphStore, first: ReadonlySet<string>, second: ReadonlySet<string>) {
  const { citations } = await store.expand([...new Set([...first, ...second])], 'references', { limit: mostCitations });
  const citing = new Map<string, { citedByFirst: number; citedBySecond: number }>();
  for (const citation of citations) {
    if (first.has(citation.cited) || second.has(citation.cited)) continue;
    const counts = citing.get(citation.cited) ?? { citedByFirst: 0, citedBySecond: 0 };
    if (first.has(citation.citing)) counts.citedByFirst++;
    if (second.has(citation.citing)) counts.citedBySecond++;
    citing.set(citation.cited, counts);
  }
  const least = ({ citedByFirst, citedBySecond }: { citedByFirst: number; citedBySecond: number }) =>
    Math.min(citedByFirst, citedBySecond);
  return [...citing]
    .map(([id, counts]) => ({ id, ...counts }))
    .filter((counts) => least(counts) >= leastCiting)
    .sort(
      (a, b) =>
        least(b) - least(a) ||
        b.citedByFirst + b.citedBySecond - a.citedByFirst - a.citedBySecond ||
        (a.id < b.id ? -1 : 1),
    );
}
