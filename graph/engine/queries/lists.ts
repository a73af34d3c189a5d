/** Reading lists, and what became of every line of one. */
import type { Entry, ListAnswer } from '../../answers/list.ts';
import { StemmaError } from '../../model/errors.ts';
import { type ListSummary, type MatchEvidence, summarizeList } from '../../model/reading-list.ts';
import { shorten } from '../../model/shorten.ts';
import type { CountedPaper, GraphStore, ListLine } from '../../store/graph-store.ts';
import type { LibraryView, SavedCollection } from '../library-view.ts';
import { toPaper } from '../papers/to-paper.ts';

/** The list with its entries in the order of its text, papers embedded. @throws StemmaError `not-found` */
export async function listWithEntries(
  store: GraphStore,
  id: string,
  library: LibraryView | undefined,
): Promise<ListAnswer> {
  const contents = await listContents(store, id, library);
  if (contents === undefined) throw await noSuchList(store, id);
  const papers = await store.papers([...new Set(contents.entries.flatMap((entry) => entry.papers))]);
  const evidence = library?.evidenceOf(contents.list.id);
  return {
    ...summarizeList(contents.list, contents.entries),
    items: contents.entries.map((entry) => withPapers(entry, papers, evidence?.get(entry.key))),
  };
}

/** The reading lists, then the collections. */
export async function allLists(store: GraphStore, library: LibraryView | undefined): Promise<ListSummary[]> {
  const saved = await Promise.all((library?.collections?.() ?? []).map((each) => asList(store, each)));
  return [...(await store.lists()), ...saved.map(({ list, entries }) => summarizeList(list, entries))];
}

/** The reading list with this id, or else the collection with this id or name. */
export async function listContents(store: GraphStore, id: string, library: LibraryView | undefined) {
  const saved = library?.collection?.(id);
  return (await store.list(id)) ?? (saved && asList(store, saved));
}

async function asList(store: GraphStore, { id, name, papers }: SavedCollection) {
  const present = await store.resolve(papers.map((paper) => paper.id));
  const titles = new Map(papers.map((paper) => [present.get(paper.id) ?? paper.id, paper.title]));
  const inGraph = new Set(present.values());
  const entries = [...titles].map(
    ([key, text], at): ListLine => ({
      key,
      text,
      line: at + 1,
      order: at + 1,
      section: [],
      prose: null,
      links: [],
      confidence: null,
      kind: 'paper',
      kindReason: 'saved',
      decidedBy: 'person',
      ...(inGraph.has(key) ? { status: 'matched', papers: [key] } : { status: 'unresolved', papers: [] }),
    }),
  );
  return { list: { id, title: name, url: null }, entries };
}

export function withPapers(
  { papers: ids, ...entry }: ListLine,
  known: ReadonlyMap<string, CountedPaper>,
  evidence: MatchEvidence | undefined,
): Entry {
  const papers = ids.flatMap((id) => {
    const paper = known.get(id);
    return paper === undefined ? [] : [toPaper(paper, paper.counts)];
  });
  const [first] = papers;
  return {
    ...entry,
    ...(evidence === undefined ? {} : { evidence }),
    ...(first === undefined ? {} : { paper: first }),
    ...(papers.length > 1 ? { papers } : {}),
  };
}

export async function noSuchList(store: GraphStore, id: string): Promise<StemmaError> {
  const known = (await store.lists()).map((list) => list.id);
  const hint = known.length === 0 ? 'No list has been read yet.' : `Lists: ${known.slice(0, 10).join(', ')}.`;
  return new StemmaError('not-found', `There is no reading list "${shorten(id)}".`, { hint });
}
