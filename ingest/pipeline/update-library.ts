/**
 * One change of the library, within a transaction: lists that come, change or go, with new evidence. Merges what is new, and
 * looks up again the lines, of any list, that it may concern. The result is a pure function of all that was ever given.
 */
import type { ReadingList } from '../../graph/model/reading-list.ts';
import type { Evidence } from '../evidence.ts';
import type { ListDecisions } from '../library/decisions/decisions.ts';
import type { ChangedKey } from '../library/identity/key-rows.ts';
import type { Library } from '../library/library.ts';
import type { Decided } from '../works/clusters.ts';
import { type DecisionsInForce, putInForce } from './decisions-in-force.ts';
import { evidenceOfList, keptKey, listKey } from './list-evidence.ts';
import { type ReadList, readAgain } from './list-input.ts';
import { pdfKeyPrefix } from './pdfs/pdf-evidence.ts';
import { type GivenResolving, resolveAgain, resolveGiven } from './resolve-lists.ts';

export interface LibraryUpdate extends GivenResolving {
  readonly evidence: Evidence;
  /** Lists as they were read now. */
  readonly given?: readonly ReadList[];
  /** Lists of the library on which decisions changed. */
  readonly decided?: readonly ReadingList[];
  /** Lists that go, with what only they print. */
  readonly removed?: readonly ReadingList[];
  /** Keys of records that go with their strings. */
  readonly removedRecords?: readonly string[];
  /** On all lists, by list id, as they are to stand. */
  readonly decisions: ReadonlyMap<string, ListDecisions>;
  /** On pairs of works, as the last merge took them. */
  readonly formerly: Decided;
  readonly signal?: AbortSignal | undefined;
}

export interface LibraryUpdated {
  readonly inForce: DecisionsInForce;
  /** Records and strings that were new, different or gone. */
  readonly changed: number;
  readonly changedKeys: readonly ChangedKey[];
}

export async function updateLibrary(library: Library, update: LibraryUpdate): Promise<LibraryUpdated> {
  const { given = [], decided = [], removed = [], removedRecords = [], decisions, signal } = update;
  const again = decided.map(readAgain);
  const lists = [...given, ...again];
  const inForce = putInForce(decisions, lists);
  const now = inForce.checked.decided;
  const own = lists.map((list) => evidenceOfList(list, inForce.placed.get(list.list.id)?.entries ?? new Map()));
  const records = [...update.evidence.records, ...own.flatMap((one) => one.records)];
  const kept = new Set(records.map(({ key }) => key));
  const former = lists.flatMap(({ list }) => library.evidence.keysFrom(`${listKey(list)}#`));
  const written = library.evidence.write({
    records,
    references: [...update.evidence.references, ...own.flatMap((one) => one.references)],
    whole: [
      ...lists.map(({ list }) => listKey(list)),
      ...former,
      ...records.filter(({ file }) => file !== undefined).map(({ key }) => key),
    ],
    removed: [
      ...removedRecords,
      ...pdfsGone(library, update, kept),
      ...former.filter((key) => !kept.has(key)),
      ...removed.flatMap((list) => [listKey(list), keptKey(list), ...library.evidence.keysFrom(`${listKey(list)}#`)]),
    ],
    decided: now,
    decidedIds: [...idsOfChangedPairs(update.formerly, now), ...idsStillApart(library, now)],
  });
  library.pending.removeOf(removedRecords);
  for (const { id } of removed) library.lists.remove(id);
  for (const list of given) {
    signal?.throwIfAborted();
    library.lists.write(list.list);
    const entries = await resolveGiven(library, list, inForce.placed.get(list.list.id), update);
    library.lists.writeEntries(list.list.id, entries);
  }
  const changedLists = await lookUpAgain(library, update, written, new Set(given.map(({ list }) => list.id)), inForce);
  library.notes.note({
    lists: [...new Set([...removed, ...given.map(({ list }) => list)].map(({ id }) => id)), ...changedLists],
  });
  return { inForce, changed: written.records + written.references, changedKeys: written.changedKeys };
}

/** Records of the PDFs that their list no longer has. */
function pdfsGone(library: Library, { given = [], removed = [] }: LibraryUpdate, read: ReadonlySet<string>): string[] {
  const listed = new Set(given.flatMap(({ items }) => items.map(({ mentions }) => mentions[0]?.pdfRecord)));
  return [...given.map(({ list }) => list), ...removed]
    .flatMap((list) => library.evidence.keysFrom(pdfKeyPrefix(list)))
    .filter((key) => !read.has(key) && !listed.has(key));
}

/** Lists that are not given now, with a line that may mean something else. @returns those in which one does */
async function lookUpAgain(
  library: Library,
  { decided = [], decisions }: LibraryUpdate,
  written: { readonly touched: Iterable<number>; readonly gone: readonly string[] },
  given: ReadonlySet<string>,
  inForce: DecisionsInForce,
): Promise<string[]> {
  if (library.lists.ids().every((id) => given.has(id))) return [];
  const concerned = new Set([
    ...library.lists.concerned(written.touched, written.gone),
    ...decided.map(({ id }) => id),
  ]);
  const changed: string[] = [];
  for (const list of library.lists.some([...concerned].filter((id) => !given.has(id)))) {
    const read = readAgain(list);
    const placed = inForce.placed.get(list.id) ?? putInForce(decisions, [read]).placed.get(list.id);
    if (library.lists.writeEntries(list.id, await resolveAgain(library, read, placed))) changed.push(list.id);
  }
  return changed;
}

/** Version 0.2 kept "same work" decisions when it migrated a store, but did not apply them. */
function idsStillApart(library: Library, { same }: Decided): string[] {
  const works = library.works.find(same.flat());
  return same.filter(([a, b]) => works.has(a) && works.has(b) && works.get(a)!.n !== works.get(b)!.n).flat();
}

function idsOfChangedPairs(before: Decided, now: Decided): string[] {
  const texts = ({ same, different }: Decided) => [
    ...same.map((pair) => JSON.stringify(['same', ...pair])),
    ...different.map((pair) => JSON.stringify(['different', ...pair])),
  ];
  const [former, present] = [new Set(texts(before)), new Set(texts(now))];
  const changed = [...former]
    .filter((pair) => !present.has(pair))
    .concat([...present].filter((pair) => !former.has(pair)));
  return changed.flatMap((pair) => (JSON.parse(pair) as string[]).slice(1));
}
