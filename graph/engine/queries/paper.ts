/** All details of one paper. */
import type { Listing, PaperDetails } from '../../answers/paper.ts';
import type { PaperRecord } from '../../model/paper.ts';
import type { GraphStore, ListLine } from '../../store/graph-store.ts';
import type { LibraryView } from '../library-view.ts';
import { findPaper } from '../names/find-papers.ts';
import { toPaper } from '../papers/to-paper.ts';

/** @throws StemmaError `not-found` */
export async function paperDetails(
  store: GraphStore,
  asked: string,
  library: LibraryView | undefined,
): Promise<PaperDetails> {
  const paper = await findPaper(store, asked);
  const [aliases, listedIn] = await Promise.all([store.aliasesOf(paper.id), listingsOf(store, paper.id)]);
  const records = library?.recordsOf(paper.id);
  return {
    ...toPaper(paper, paper.counts),
    publishedOn: paper.publishedOn,
    shortNames: paper.shortNames,
    abstract: paper.abstract,
    url: paper.url,
    reportedReferenceCount: paper.reportedReferenceCount,
    aliases,
    listedIn,
    ...(records === undefined ? {} : { versions: [...records].sort(byYear).map(toVersion) }),
  };
}

async function listingsOf(store: GraphStore, paper: string): Promise<Listing[]> {
  const found = await store.entriesFor(paper);
  const lists = [...new Set(found.map(({ list }) => list))];
  const contents = new Map(await Promise.all(lists.map(async (id) => [id, await store.list(id)] as const)));
  return found.map(({ list, entry }) => {
    const whole = contents.get(list);
    return toListing(list, whole?.list.title ?? list, entry, whole?.entries ?? []);
  });
}

function toListing(list: string, listTitle: string, entry: ListLine, all: readonly ListLine[]): Listing {
  const { key, line, section, text, prose, links } = entry;
  const companions = all
    .filter((other) => other.parent === key && other.papers.length === 0)
    .map((other) => ({ text: other.text, kind: other.kind, links: other.links }));
  return { list, listTitle, entry: key, line, section, text, prose, links, companions };
}

function toVersion({ source, title, year, venue, type, identifiers, url, provenance }: PaperRecord) {
  return { source, title, year, venue, type, identifiers, url, provenance };
}

function byYear(a: PaperRecord, b: PaperRecord): number {
  const years = (a.year ?? Number.POSITIVE_INFINITY) - (b.year ?? Number.POSITIVE_INFINITY);
  return (Number.isNaN(years) ? 0 : years) || (a.key < b.key ? -1 : 1);
}
