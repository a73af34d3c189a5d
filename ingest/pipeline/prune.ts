/**
 * Takes out what no reading list and no collection leads to. Kept are the papers that lists mean, papers of collections,
 * everything older that these stand on, step by step along references, and what cites a paper of a list or collection.
 * A kept paper that the user expanded counts like a listed one. What a topic brought stays as long as its list, and what the
 * user saved or wrote a note on stays too.
 * What remains is the library that the remaining evidence gives, as if the rest had never come.
 */

import { addTo } from '../../graph/model/group-by.ts';
import type { StoredPaper } from '../../graph/model/paper.ts';
import { checkDecided } from '../library/decisions/decisions-check.ts';
import type { Library } from '../library/library.ts';
import type { WorkCitation } from '../library/papers/work-graph.ts';
import type { Stores } from '../library/stores.ts';
import { followIfThere } from './follow-library.ts';
import { collectionSources, expandedPapers } from './journal.ts';
import { parseListDecisions, storedDecisions } from './list-decisions.ts';
import { papersOfTopics } from './topic/given-topics.ts';
import { type LibraryUpdate, updateLibrary } from './update-library.ts';

export interface PruneReport {
  /** What goes, or would go. */
  readonly papers: number;
  readonly citations: number;
  readonly records: number;
  /** What stays. */
  readonly kept: { readonly papers: number; readonly citations: number };
  /** Some of the papers that go, full records first. */
  readonly examples: readonly Pick<StoredPaper, 'id' | 'title' | 'year'>[];
}

export interface PruneOptions {
  /** Only say what would go. */
  readonly dry: boolean;
}

const shownExamples = 10;

/** Plans and removes in one transaction, so that nothing which came meanwhile is lost. */
export async function prune(stores: Stores, { dry }: PruneOptions): Promise<PruneReport> {
  let planned: PruneReport | undefined;
  const work = async (library: Library) => {
    planned = await pruneNow(library);
    if (dry) throw new Planned();
  };
  await stores.library.transaction(work).catch((error: unknown) => {
    if (!(error instanceof Planned)) throw error;
  });
  if (!dry) await followIfThere(stores);
  return planned!;
}

/** Thrown to undo what was only tried. */
class Planned extends Error {}

async function pruneNow(library: Library): Promise<PruneReport> {
  const before = library.graph.citations();
  const works = library.graph.works();
  const reached = reachedWorks(library, before);
  const records = library.graph.recordsBeyond(reached);
  await removeEvidence(library, { removedRecords: records });
  const kept = new Set(library.graph.works().map(({ id }) => id));
  const left = library.graph.citations().length;
  const gone = works.filter(({ id }) => !kept.has(id));
  const found = library.works.counts();
  const examples = gone.sort((a, b) => Number(a.isStub) - Number(b.isStub) || (a.id < b.id ? -1 : 1));
  return {
    papers: gone.length,
    citations: before.length - left,
    records: records.length,
    kept: { papers: found.works, citations: left },
    examples: examples.slice(0, shownExamples).map(({ id, title, year }) => ({ id, title, year })),
  };
}

/** Removes lists and records within the caller's transaction. */
export async function removeEvidence(
  library: Library,
  change: Partial<Pick<LibraryUpdate, 'removed' | 'removedRecords' | 'evidence'>>,
): Promise<void> {
  const decisions = new Map(parseListDecisions(storedDecisions(library)));
  const formerly = checkDecided(decisions).decided;
  for (const { id } of change.removed ?? []) decisions.delete(id);
  const evidence = { records: [], references: [] };
  await updateLibrary(library, { evidence, ...change, decisions, formerly, sources: [], searched: new Map() });
}

/** Keys of the records that no list and no collection leads to. */
export function recordsOfNobody(library: Library): string[] {
  return library.graph.recordsBeyond(reachedWorks(library, library.graph.citations()));
}

/** How many works no list and no collection leads to. */
export function worksOfNobody(library: Library): number {
  return library.works.counts().works - reachedWorks(library, library.graph.citations()).size;
}

/** Row numbers of works that a list or a collection leads to. */
function reachedWorks(library: Library, citations: readonly WorkCitation[]): Set<number> {
  const roots = new Set(library.graph.listed());
  for (const work of library.graph.ofSources([...collectionSources(library)])) roots.add(work);
  for (const work of library.graph.imported()) roots.add(work);
  const worksOf = (aliases: readonly string[]): number[] => {
    const ids = [...library.papers.find(aliases).values()].map(({ id }) => id);
    return [...library.works.find(ids).values()].map(({ n }) => n);
  };
  const [expanded, ofTopics] = [
    worksOf(expandedPapers(library)),
    worksOf([...papersOfTopics(library), ...library.saved.papers()]),
  ];
  for (;;) {
    const reached = reachedFrom(roots, citations, ofTopics);
    const more = expanded.filter((work) => reached.has(work) && !roots.has(work));
    if (more.length === 0) return reached;
    for (const work of more) roots.add(work);
  }
}

/** The works, those that cite them (newer), and all their ancestors (older). `further` count without their citers. */
function reachedFrom(
  works: ReadonlySet<number>,
  citations: readonly WorkCitation[],
  further: readonly number[],
): Set<number> {
  const roots = new Set([...works, ...further]);
  const cites = new Map<number, number[]>();
  const reached = new Set(roots);
  for (const [citing, cited] of citations) {
    addTo(cites, citing, cited);
    if (works.has(cited)) reached.add(citing);
  }
  // Only what roots stand on is followed, not what else a citing paper cites.
  const open = [...roots];
  for (let work = open.pop(); work !== undefined; work = open.pop()) {
    for (const cited of cites.get(work) ?? []) {
      if (roots.has(cited)) continue;
      roots.add(cited);
      reached.add(cited);
      open.push(cited);
    }
  }
  return reached;
}
