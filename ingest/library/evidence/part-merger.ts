/** Merges one part of a change with the stored forms, writes the result, and notes for the graph what differs. */
import { groupBy } from '../../../graph/model/group-by.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { idList } from '../../../graph/sqlite/documents.ts';
import { packReference } from '../../../graph/sqlite/packed.ts';
import type { Evidence, SourceReference } from '../../evidence.ts';
import { type Form, FormReader, toPrint, withPrints } from '../../works/forms/forms.ts';
import { toDescribed } from '../../works/merge/borrowed-identifiers.ts';
import type { Decided } from '../../works/merge/clusters.ts';
import { type MergedChange, mergeChange } from '../../works/merge/merge-changes.ts';
import type { ChangeNotes } from '../change-notes.ts';
import { carryKeys, keyImported, type WantedKey } from '../identity/carry-keys.ts';
import { FormerIds } from '../identity/former-ids.ts';
import type { KeyRows } from '../identity/key-rows.ts';
import type { NewReadings } from '../identity/new-readings.ts';
import { findSuccessors } from '../identity/successors.ts';
import type { ImportRows } from '../imports/import-rows.ts';
import type { PaperEvidence } from '../papers/paper-evidence.ts';
import { type ReplacedWorks, WorkRows } from '../papers/work-rows.ts';
import { hashedKeysOf } from './form-keys.ts';
import { type FormRow, FormRows, type PlacedForm } from './form-rows.ts';
import { LoneReferences } from './lone-references.ts';
import { type EvidenceChanges, RecordRows } from './record-rows.ts';

/** A bound on memory. */
const staleAtOnce = 20_000;

/**
 * Tells which lines of lists may mean something else now: those with one of these keys, or one of these papers.
 * @param keys hashed, of the forms that were merged again
 * @param papers ids of those that are gone, differ or have other records
 */
export type OnMerged = (keys: Iterable<number>, papers: readonly string[]) => void;

interface MergeHooks {
  readonly newReading: NewReadings['of'];
  readonly onMerged: OnMerged | undefined;
}

export class PartMerger {
  readonly #connection: Connection;
  readonly #notes: ChangeNotes;
  readonly #imports: ImportRows;
  readonly #records: RecordRows;
  readonly #papers: PaperEvidence;
  readonly #keys: KeyRows;
  readonly #formerIds: FormerIds;

  constructor(connection: Connection, notes: ChangeNotes, imports: ImportRows, papers: PaperEvidence, keys: KeyRows) {
    this.#connection = connection;
    this.#notes = notes;
    this.#imports = imports;
    this.#records = new RecordRows(connection);
    this.#papers = papers;
    this.#keys = keys;
    this.#formerIds = new FormerIds(connection);
  }

  merge(
    part: EvidenceChanges,
    decided: Decided,
    decidedIds: readonly string[],
    { newReading, onMerged }: MergeHooks,
  ): void {
    const reader = new FormReader();
    const rows = new FormRows(this.#connection, reader);
    const naming = ({ records, references }: Evidence) => ({
      records,
      references: references.filter((reference) => reader.namesSomething(reference)),
    });
    const lone = new LoneReferences(this.#connection, part, decided, reader);
    const added = naming({ records: part.added.records, references: lone.others });
    const change = mergeChange(
      { added, removed: naming(part.removed), again: rows.takeStale(staleAtOnce) },
      rows,
      decided,
      decidedIds,
      reader,
      (ids) => new Map([...this.#imports.described(ids)].map(([id, paper]) => [id, toDescribed(paper)])),
    );
    const former = rows.taken;
    // The keys of a printed form never change; a record may say something else under its own key.
    const changed = new Set(part.added.records.map(({ key }) => key));
    rows.remove([...former.values()].filter(({ form }) => changed.has(form.key)));
    const works = new WorkRows(this.#connection);
    const before = { forms: former, works: works.ids(new Set([...former.values()].map(({ work }) => work))), changed };
    const replaced = works.replace([...before.works.keys()], change.merged);
    this.#records.writeRecords(part);
    const { placed, elsewhere, citing } = this.#place(change, before, replaced);
    const written = placed.filter(({ isSame }) => !isSame).map(({ row }) => row);
    const formRows = new Map(placed.flatMap(({ row }) => (row.n === undefined ? [] : [[row.form.key, row.n]])));
    for (const [at, n] of rows.write(written).entries()) formRows.set(written[at]!.form.key, n);
    rows.remove([...former.values()].filter(({ form }) => !formRows.has(form.key)));
    const { strings, ids, wantedKeys, formKeys } = lone.write();
    this.#records.writeStrings(
      part,
      (one) => strings.get(one) ?? [formRows.get(reader.ofReference(one).key) ?? null, packReference(one)],
    );
    // A work that lost a record cites less.
    const robbed = part.removed.records.flatMap(({ key }) => before.works.get(former.get(key)?.work ?? 0) ?? []);
    const removed = groupBy(part.removed.references, (reference) => reader.ofReference(reference).key);
    const reread = ({ key }: Form) => {
      const now = removed.has(key) ? newReading(removed.get(key)!) : undefined;
      return now && withPrints(reader.ofReference(now), [toPrint(now)]);
    };
    this.#note(replaced, ids.concat(this.#carryNames(before, change, replaced, reread, wantedKeys)), {
      elsewhere,
      citing: [...citing, ...robbed].filter((id) => replaced.rows.has(id)),
      references: [...part.added.references, ...part.removed.references],
    });
    if (onMerged === undefined) return;
    const isTouched = (id: string) => replaced.changed.has(id) || replaced.gone.has(id);
    const touched = [
      ...[...former.values()].filter(({ work }) => isTouched(before.works.get(work)!)).map(({ form }) => form),
      ...placed.filter(({ isSame, id }) => !isSame || isTouched(id)).map(({ row }) => row.form),
    ];
    onMerged(new Set(formKeys().concat(touched.flatMap(hashedKeysOf))), [
      ...ids,
      ...replaced.gone.keys(),
      ...replaced.changed,
      ...citing,
      ...robbed,
    ]);
  }

  /** Lets citation keys and ids follow their works. @returns the ids of papers whose key or aliases may have changed */
  #carryNames(
    { forms, works }: Before,
    { merged }: MergedChange,
    replaced: ReplacedWorks,
    reread: (form: Form) => Form | undefined,
    alsoWanted: readonly WantedKey[],
  ): string[] {
    const former = groupBy(
      [...forms.values()].map(({ form }) => form),
      ({ key }) => works.get(forms.get(key)!.work)!,
    );
    const find = (ids: readonly string[]) => this.#papers.find(ids);
    const successors = findSuccessors({ former, works: merged.works, replaced, reread, find });
    this.#formerIds.add(successors.ids);
    this.#formerIds.remove([...replaced.rows.keys(), ...replaced.aliases.keys()]);
    const heirs = [...successors.ids.values()].map((name) => replaced.aliases.get(name) ?? name);
    return heirs.concat(carryKeys(this.#keys, merged, successors.works, find, alsoWanted));
  }

  /** Where each form belongs after a merge, and whose citations change by that. */
  #place({ components, merged }: MergedChange, before: Before, replaced: ReplacedWorks) {
    const componentOf = this.#numbering(before.forms);
    const recordRows = this.#records.rowsOf(components.flat().flatMap(({ record }) => record?.key ?? []));
    const placed: Placed[] = [];
    const elsewhere: number[] = [];
    const citing = new Set<string>();
    const heirs = groupBy(replaced.gone.values(), (id) => id);
    for (const forms of components) {
      const component = componentOf(forms);
      for (const form of forms) {
        const { work, rule } = merged.meanings.get(form)!;
        const { id } = work.paper;
        const known = before.changed.has(form.key) ? undefined : before.forms.get(form.key);
        const place = { form, component, rule, work: replaced.rows.get(id)!, ...(known && { n: known.n }) };
        const isSame = known !== undefined && isSamePlace(known, place);
        const row = isSame || form.record === undefined ? place : { record: recordRows.get(form.key)!, ...place };
        placed.push({ row, id, isSame });
        const formerId = known === undefined ? undefined : before.works.get(known.work)!;
        if (form.record !== undefined && formerId !== id) for (const one of [id, formerId ?? id]) citing.add(one);
        if (known !== undefined && !isCarriedAlong(formerId!, id, replaced, heirs.get(id)?.length))
          elsewhere.push(known.n);
      }
    }
    return { placed, elsewhere, citing };
  }

  /** A component keeps the number of one that it had forms of, so that not all of them have to be written again. */
  #numbering(former: ReadonlyMap<string, FormRow>): (forms: readonly Form[]) => number {
    const [highest] = this.#connection.get<[number]>('SELECT coalesce(max(component), 0) FROM forms')!;
    let last = [...former.values()].reduce((most, { component }) => Math.max(most, component), highest);
    const taken = new Set<number>();
    return (forms) => {
      const free = forms
        .map(({ key }) => former.get(key)?.component)
        .find((one) => one !== undefined && !taken.has(one));
      const number = free ?? ++last;
      taken.add(number);
      return number;
    };
  }

  #note(replaced: ReplacedWorks, named: readonly string[], { elsewhere, citing, references }: ChangedCitations): void {
    const others = this.#connection.all<[string]>(
      `SELECT w.id FROM json_each(?) AS asked CROSS JOIN reference_strings AS s ON s.form = asked.value
         CROSS JOIN forms AS f ON f.record = s.record CROSS JOIN works AS w ON w.n = f.work
       UNION SELECT w.id FROM json_each(?) AS asked CROSS JOIN source_records AS r ON r.key = asked.value
         CROSS JOIN forms AS f ON f.record = r.n CROSS JOIN works AS w ON w.n = f.work`,
      [JSON.stringify(elsewhere), idList(references.map(({ record }) => record))],
    );
    const moves = [...replaced.gone].flatMap(([from, to]) => (to === null ? [] : [{ from, to }]));
    const imported = this.#imports.affected(replaced);
    const freed = [...this.#papers.find(imported.papers).values()];
    const returned = this.#keys.giveBack(freed.map((paper) => ({ paper, aliases: [] })));
    keyImported(this.#keys, freed);
    this.#notes.note({
      moves: [...moves, ...imported.moves],
      papers: [
        ...replaced.changed,
        ...replaced.gone.keys(),
        ...named,
        ...returned,
        ...citing,
        ...others.map(([id]) => id),
        ...imported.papers,
      ],
    });
  }
}

/** What a merge replaces. */
interface Before {
  /** By key. */
  readonly forms: ReadonlyMap<string, FormRow>;
  /** Ids by row number. */
  readonly works: ReadonlyMap<number, string>;
  /** Keys of records that may say something else now. */
  readonly changed: ReadonlySet<string>;
}

interface Placed {
  readonly row: PlacedForm;
  /** Of its work. */
  readonly id: string;
  /** The row is there already, just so. */
  readonly isSame: boolean;
}

/** Why works that did not change themselves may cite other papers now. */
interface ChangedCitations {
  /** Forms that went to another work than most of their former one: what cites them cites another paper. */
  readonly elsewhere: readonly number[];
  /** Ids of works that have other records than before. */
  readonly citing: readonly string[];
  /** Those that came or went. */
  readonly references: readonly SourceReference[];
}

/** The graph moves all citations of a former id to the work that has it now; forms that went there too need no more. */
function isCarriedAlong(
  formerId: string,
  id: string,
  { rows, gone, before }: ReplacedWorks,
  idsTakenOver = 0,
): boolean {
  if (rows.has(formerId)) return formerId === id;
  // Of two works that became one, what cites both must be read again.
  return gone.get(formerId) === id && !before.has(id) && idsTakenOver === 1;
}

/** Nothing about the row has to be written: a form that was read and not changed is still the same object. */
function isSamePlace(known: FormRow, { form, component, work, rule }: PlacedForm): boolean {
  return known.form === form && known.component === component && known.work === work && known.rule === rule;
}
