/** The demo (the bundled list and collection): whether a library has it, and how it is removed. */
import type { ReadingList } from '../../../graph/model/reading-list.ts';
import type { SourceReference } from '../../evidence.ts';
import type { Library } from '../../library/library.ts';
import type { Stores } from '../../library/stores.ts';
import { type Followed, followIfThere } from '../follow-library.ts';
import type { IngestOptions } from '../ingest.ts';
import { collectionInput, collectionSources } from '../journal.ts';
import { keptKey } from '../list-evidence.ts';
import { recordsOfNobody, removeEvidence } from '../prune.ts';

/** The demo's record keys and its list's origin begin with this. */
const prefix = 'bundled:';
const source = 'bundled';
const collectionJob = `ingest:${collectionInput(source)}`;
/** The journal's lines of the demo get this kind, so that they no longer count as ingested. */
const removedKind = 'demo-removed';

export function isDemoList({ origin }: Pick<ReadingList, 'origin'>): boolean {
  return origin.startsWith(prefix);
}

export function hasDemo(library: Library): boolean {
  return collectionSources(library).has(source) || library.lists.heads().some(isDemoList);
}

/** Whether a start without a list ingests the demo: to keep it current, or into an empty home unless it was removed. */
export function wantsDemo(library: Library): boolean {
  const lists = library.lists.heads();
  if (lists.some(isDemoList)) return true;
  return lists.length === 0 && library.papers.count() === 0 && library.jobs(removedKind).length === 0;
}

/**
 * Removes the demo, and what was fetched only for its sake, in one transaction. Demo papers that the user's lists name stay
 * with their reference lists, and their exports do not change.
 */
export async function removeDemo(stores: Stores, { onEvent, signal }: IngestOptions = {}): Promise<Followed> {
  onEvent?.({ type: 'stage', stage: 'merge', done: 0, total: 1 });
  await stores.library.transaction(async (library) => {
    if (hasDemo(library)) await removeFrom(library);
    const time = new Date().toISOString();
    library.putJobs([
      { id: collectionJob, kind: removedKind, status: 'done', startedAt: time, finishedAt: time, detail: '{}' },
    ]);
    signal?.throwIfAborted();
  });
  onEvent?.({ type: 'stage', stage: 'merge', done: 1, total: 1 });
  return followIfThere(stores, onEvent);
}

async function removeFrom(library: Library): Promise<void> {
  // These are for `prune`, which asks first.
  const orphans = new Set(recordsOfNobody(library));
  const isDemoJob = (id: string) => id.startsWith(`ingest:${prefix}`) || id === collectionJob;
  library.putJobs(library.jobs('ingest').flatMap((job) => (isDemoJob(job.id) ? { ...job, kind: removedKind } : [])));
  await removeEvidence(library, { removed: library.lists.all().filter(isDemoList) });
  const unlisted = library.graph.recordsBeyond(new Set(library.graph.listed()));
  const removed = new Set(unlisted.filter((key) => key.startsWith(prefix)));
  const references = library.lists.all().flatMap((list) => takenOver(library, list, removed));
  await removeEvidence(library, { removedRecords: [...removed], evidence: { records: [], references } });
  await removeEvidence(library, { removedRecords: recordsOfNobody(library).filter((key) => !orphans.has(key)) });
}

/**
 * The references of removed records to the papers of a list. They may be all that is known of a paper, and its BibTeX takes
 * pages and type from them.
 */
function takenOver(library: Library, list: ReadingList, removed: ReadonlySet<string>): SourceReference[] {
  const { papers } = library.papers.described(library.lists.entries(list.id).flatMap((entry) => entry.papers));
  const earlier = library.papers.printedBy(keptKey(list));
  const known = new Set(earlier.map(({ takenFrom }) => takenFrom));
  return papers
    .flatMap(({ id }) => library.papers.referencesTo(id, { limit: -1 }))
    .filter(({ record, order }) => removed.has(record) && !known.has(`${record} ${order}`))
    .map(({ paper: _p, rule: _r, confidence: _c, influence: _i, ...printed }, at) => ({
      ...printed,
      record: keptKey(list),
      order: earlier.length + at + 1,
      takenFrom: `${printed.record} ${printed.order}`,
    }));
}
