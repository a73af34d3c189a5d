/**
 * Records and reference strings, merged as they come: only what is connected with something new is merged again. What
 * changed is noted for the graph in the same transaction.
 */
import type { Connection } from '../../../graph/sqlite/connection.ts';
import type { Evidence, SourceRecord, SourceReference } from '../../evidence.ts';
import type { Decided } from '../../works/merge/clusters.ts';
import type { ChangeNotes } from '../change-notes.ts';
import { FormerIds } from '../identity/former-ids.ts';
import { type ChangedKey, KeyRows } from '../identity/key-rows.ts';
import { NewReadings } from '../identity/new-readings.ts';
import type { ImportRows } from '../imports/import-rows.ts';
import type { PaperEvidence } from '../papers/paper-evidence.ts';
import { changedRecords, type EvidenceGiven, nextPart } from './changed-parts.ts';
import { type OnMerged, PartMerger } from './part-merger.ts';
import { type EvidenceChanges, RecordRows } from './record-rows.ts';

export interface EvidenceWrite extends EvidenceGiven {
  readonly decided: Decided;
  /** Ids in decisions on pairs that were made or taken back. */
  readonly decidedIds?: readonly string[];
  /** Merges only one part of the stale forms, so that the caller can commit it. */
  readonly someStale?: boolean;
  readonly onMerged?: OnMerged | undefined;
}

export interface EvidenceWritten {
  readonly records: number;
  readonly references: number;
  readonly changedKeys: readonly ChangedKey[];
  /** Keys of the records that were to come or change, and were left out on request. */
  readonly waiting: ReadonlySet<string>;
}

/** Between two parts of a large change. */
export interface MergeStep {
  /** Records that come, change or go. */
  readonly done: number;
  readonly total: number;
}

/** Answers a step: of the remaining parts, the records for which it is true are left out, with their strings. */
export type LeaveOut = (record: string) => boolean;

export class EvidenceRows {
  readonly #connection: Connection;
  readonly #records: RecordRows;
  readonly #keys: KeyRows;
  readonly #formerIds: FormerIds;
  readonly #merger: PartMerger;

  constructor(connection: Connection, notes: ChangeNotes, imports: ImportRows, papers: PaperEvidence) {
    this.#connection = connection;
    this.#records = new RecordRows(connection);
    this.#keys = new KeyRows(connection);
    this.#formerIds = new FormerIds(connection);
    this.#merger = new PartMerger(connection, notes, imports, papers, this.#keys);
  }

  write(change: EvidenceWrite): EvidenceWritten {
    const steps = this.writing(change);
    for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
  }

  /** The same in steps: one before the first part, and one after each. */
  *writing({
    decided,
    decidedIds = [],
    someStale = false,
    onMerged,
    ...given
  }: EvidenceWrite): Generator<MergeStep, EvidenceWritten, LeaveOut | undefined> {
    const changes = changedRecords(this.#records, given);
    const changedKeys = this.#keys.watch();
    let readings: NewReadings | undefined;
    const newReading = (removed: readonly SourceReference[]) =>
      (readings ??= new NewReadings(changes.flatMap(({ read }) => read().added.references))).of(removed);
    const merge = (part: EvidenceChanges, pairs: Decided, ids: readonly string[]) =>
      this.#merger.merge(part, pairs, [...ids, ...this.#formerIds.present(ids).values()], { newReading, onMerged });
    const inForce = this.#formerIds.inDecisions(decided);
    if (someStale) merge(nothing, inForce, []);
    else while (this.staleCount() > 0) merge(nothing, inForce, []);
    const total = changes.length;
    const counts = { records: 0, references: 0 };
    const waiting = new Set<string>();
    let done = 0;
    let leaveOut = yield { done, total };
    const wanted = (function* () {
      for (const change of changes) {
        if (leaveOut?.(change.key)) waiting.add(change.key);
        else yield change;
      }
    })();
    // Decisions may concern forms that did not change, so they are merged even when nothing else is.
    for (let ids = decidedIds; done + waiting.size < total || ids.length > 0; ids = []) {
      const part = nextPart(wanted);
      if (part.size === 0 && ids.length === 0) break;
      merge(part, inForce, ids);
      for (const kind of ['records', 'references'] as const)
        counts[kind] += part.added[kind].length + part.removed[kind].length;
      leaveOut = yield { done: (done += part.size), total };
    }
    // A decision whose ids this change has replaced holds for their successors.
    const renamed = [...inForce.same, ...inForce.different].filter((pair) => this.#formerIds.present(pair).size > 0);
    if (renamed.length > 0) merge(nothing, this.#formerIds.inDecisions(decided), renamed.flat());
    return { ...counts, waiting, changedKeys: changedKeys() };
  }

  /** How many forms an earlier release merged by other rules. The next `write` merges them again. */
  staleCount(): number {
    return this.#connection.get<[number]>('SELECT count(*) FROM stale_forms')![0];
  }

  /** Has the next `write` merge these works again. @param works row numbers */
  markStale(works: readonly number[]): void {
    const sql =
      'INSERT INTO stale_forms (form) SELECT f.n FROM json_each(?) AS w CROSS JOIN forms AS f ON f.work = w.value';
    this.#connection.run(sql, [JSON.stringify(works)]);
  }

  records(keys: readonly string[]): Map<string, SourceRecord> {
    return this.#records.records(keys);
  }

  /** Keys of records that begin so. */
  keysFrom(beginning: string): string[] {
    return this.#records.keysFrom(beginning);
  }
}

const none: Evidence = { records: [], references: [] };
const nothing: EvidenceChanges = { added: none, removed: none };
