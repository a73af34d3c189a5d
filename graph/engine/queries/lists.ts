/** Reading lists, and what became of every line of one. */
import type { Entry, ListAnswer } from '../../answers/list.ts';
import { StemmaError } from '../../model/errors.ts';
import { type MatchEvidence, summarizeList } from '../../model/reading-list.ts';
import { shorten } from '../../model/shorten.ts';
import type { CountedPaper, GraphStore, ListLine } from '../../store/graph-store.ts';
import type { LibraryView } from '../library-view.ts';
import { toPaper } from '../papers/to-paper.ts';

/** The list with its entries in the order of its text, papers embedded. @throws StemmaError `not-found` */
export async function listWithEntries(
  store: GraphStore,
  id: string,
  library: LibraryView | undefined,
): Promise<ListAnswer> {
  const contents = await store.list(id);
  if (contents === undefined) throw await noSuchList(store, id);
  const papers = await store.papers([...new Set(contents.entries.flatMap((entry) => entry.papers))]);
  const evidence = library?.evidenceOf(id);
  return {
    ...summarizeList(contents.list, contents.entries),
    items: contents.entries.map((entry) => withPapers(entry, papers, evidence?.get(entry.key))),
  };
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
