/**
 * One change of the library, within a transaction: lists that come, change or go, with new evidence. Merges what is new, and
 * looks up again the lines, of any list, that it may concern. The result is a pure function of all that was ever given.
 */

import { setImmediate } from 'node:timers/promises';
import type { Evidence } from '../evidence.ts';
import type { ListDecisions } from '../library/decisions/decisions.ts';
import type { EvidenceWritten, MergeStep } from '../library/evidence/evidence-rows.ts';
import type { OnMerged } from '../library/evidence/part-merger.ts';
import type { ChangedKey } from '../library/identity/key-rows.ts';
import type { Library } from '../library/library.ts';
import type { ListHead } from '../library/lists/list-rows.ts';
import type { Decided } from '../works/merge/clusters.ts';
import { type DecisionsInForce, putInForce } from './decisions-in-force.ts';
import { evidenceOfList, keptKey, listKey } from './list-evidence.ts';
import type { ReadList } from './list-input.ts';
import { type LookedUpEntry, lookUpLines, lookUpWhole } from './look-up-again.ts';
import { pdfKeyPrefix } from './pdfs/pdf-evidence.ts';
import { type GivenResolving, resolveGiven } from './resolve-lists.ts';
import { decidedLines, type OnSlow, readWhole } from './stored-lines.ts';

export interface LibraryUpdate extends GivenResolving {
  readonly evidence: Evidence;
  /** Lists as they were read now. */
  readonly given?: readonly ReadList[];
  /** A list of the library on which decisions changed, with those that it had. */
  readonly decided?: { readonly list: string; readonly before: ListDecisions };
  /** A list of the library as today's reader reads its text. Sources are not asked for its lines again. */
  readonly reread?: ReadList | undefined;
  /** Lists that go, with what only they print. */
  readonly removed?: readonly ListHead[];
  /** Keys of records that go with their strings. */
  readonly removedRecords?: readonly string[];
  /** On all lists, by list id, as they are to stand. */
  readonly decisions: ReadonlyMap<string, ListDecisions>;
  /** On pairs of works, as the last merge took them. */
  readonly formerly: Decided;
  readonly signal?: AbortSignal | undefined;
  /** Records merged so far; not called for the last. */
  readonly onProgress?: (done: number, total: number) => void;
  /** Merges only one part of the stale forms. */
  readonly someStale?: boolean;
  readonly onSlow?: OnSlow | undefined;
}

export interface LibraryUpdated {
  readonly inForce: DecisionsInForce;
  /** Records and strings that were new, different or gone. */
  readonly changed: number;
  readonly changedKeys: readonly ChangedKey[];
  /** Those of the `decided` list that were looked up again. */
  readonly entries: readonly LookedUpEntry[];
  /** Records of the given lists, if `signal` left some of them to the next ingest. */
  readonly stopped: MergeStep | null;
}

export async function updateLibrary(library: Library, update: LibraryUpdate): Promise<LibraryUpdated> {
  const { given = [], decided, removed = [], removedRecords = [], decisions, signal, onSlow } = update;
  const lines =
    decided && decidedLines(library, decided.list, { ...decided, now: decisions.get(decided.list) }, onSlow);
  const whole = decided !== undefined && lines === null ? readWhole(library, decided.list, onSlow) : update.reread;
  const again = whole === undefined ? [] : [whole];
  const lists = [...given, ...again];
  const inForce = putInForce(decisions, lists);
  const now = inForce.checked.decided;
  const own = lists.map((list) => evidenceOfList(list, inForce.placed.get(list.list.id)?.entries ?? new Map()));
  const records = [...update.evidence.records, ...own.flatMap((one) => one.records)];
  const kept = new Set(records.map(({ key }) => key));
  const former = lists.flatMap(({ list }) => library.evidence.keysFrom(`${listKey(list)}#`));
  const concerned = new Map<string, number[]>();
  const onMerged: OnMerged = (keys, papers) => {
    for (const [id, positions] of library.lists.concerned(keys, papers))
      concerned.set(id, positions.concat(concerned.get(id) ?? []));
  };
  const steps = library.evidence.writing({
    records,
    cited: new Map(own.flatMap((one) => [...one.cited])),
    references: [...update.evidence.references, ...own.flatMap((one) => one.references), ...(lines?.references ?? [])],
    whole: [
      ...(lines ? [listKey(lines.list)] : []),
      ...lists.map(({ list }) => listKey(list)),
      ...former,
      ...records.filter(({ file }) => file !== undefined).map(({ key }) => key),
    ],
    removed: [
      ...removedRecords,
      ...(lines?.removed ?? []),
      ...pdfsGone(library, update, kept),
      ...former.filter((key) => !kept.has(key)),
      ...removed.flatMap((list) => [listKey(list), keptKey(list), ...library.evidence.keysFrom(`${listKey(list)}#`)]),
    ],
    decided: now,
    decidedIds: [...idsOfChangedPairs(update.formerly, now), ...idsStillApart(library, now)],
    someStale: update.someStale === true,
    onMerged: library.lists.ids().length > 0 ? onMerged : undefined,
  });
  const { written, isKept } = await mergeInSteps(steps, update);
  // A list of which nothing was merged stays as it was.
  const begun = given.filter(({ list }, at) => {
    const keys = own[at]!.records.map(({ key }) => key);
    return keys.length === 0 || decisions.has(list.id) || !keys.every((key) => written.waiting.has(key));
  });
  library.pending.removeOf(removedRecords);
  for (const { id } of removed) library.lists.remove(id);
  for (const list of begun) {
    if (!isKept) signal?.throwIfAborted();
    library.lists.write(list.list);
    const entries = await resolveGiven(library, list, inForce.placed.get(list.list.id), update);
    library.lists.writeEntries(list.list.id, entries);
  }
  for (const { id } of [...removed, ...[...begun, ...again].map(({ list }) => list)]) concerned.delete(id);
  if (lines) concerned.set(lines.list.id, [...lines.positions, ...(concerned.get(lines.list.id) ?? [])]);
  let entries = again[0] === undefined ? [] : await lookUpWhole(library, again[0], decisions.get(again[0].list.id));
  for (const [id, positions] of concerned) {
    const lookedUp = await lookUpLines(library, id, positions, decisions.get(id), onSlow);
    if (id === decided?.list) entries = lookedUp;
  }
  library.notes.note({ lists: [...new Set([...removed, ...begun.map(({ list }) => list)].map(({ id }) => id))] });
  if (!isKept) signal?.throwIfAborted();
  const waiting = own.flatMap((one) => one.records).filter(({ key }) => written.waiting.has(key)).length;
  const total = own.reduce((sum, one) => sum + one.records.length, 0);
  return {
    inForce,
    entries,
    changed: written.records + written.references,
    changedKeys: written.changedKeys,
    stopped: written.waiting.size === 0 ? null : { done: total - waiting, total },
  };
}

/**
 * Tells progress, and lets signals through between the parts of a large merge. Once a part is merged, `signal` no longer undoes
 * the change (`isKept`): the records of the given lists that remain are left to the next ingest.
 */
async function mergeInSteps(
  steps: ReturnType<Library['evidence']['writing']>,
  { given = [], signal, onProgress }: LibraryUpdate,
): Promise<{ readonly written: EvidenceWritten; readonly isKept: boolean }> {
  const isListed = (record: string) => given.some(({ list }) => record.startsWith(`${listKey(list)}#`));
  let isKept = false;
  let step = steps.next();
  while (!step.done) {
    const { done, total } = step.value;
    if (done < total) onProgress?.(done, total);
    if (done > 0 && done < total) {
      isKept = true;
      // A signal that came while the thread was blocked needs a whole turn of the event loop.
      await setImmediate();
      await setImmediate();
    }
    if (!isKept) signal?.throwIfAborted();
    step = steps.next(signal?.aborted === true ? isListed : undefined);
  }
  return { written: step.value, isKept };
}

/** Records of the PDFs that their list no longer has. */
function pdfsGone(library: Library, { given = [], removed = [] }: LibraryUpdate, read: ReadonlySet<string>): string[] {
  const listed = new Set(given.flatMap(({ items }) => items.map(({ mentions }) => mentions[0]?.pdfRecord)));
  return [...given.map(({ list }) => list), ...removed]
    .flatMap((list) => library.evidence.keysFrom(pdfKeyPrefix(list)))
    .filter((key) => !read.has(key) && !listed.has(key));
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
