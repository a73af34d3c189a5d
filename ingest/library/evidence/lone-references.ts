/**
 * The short way through a merge. Nine in ten references of a citation index are *lone*: they share no key with another form, and no
 * decision, import, citation key or former id names them. Nothing can be joined with such a reference, so it goes straight to the
 * rows that merging would write. Evidence that meets it later finds these rows, and merges it like any other.
 */
import { chunks } from '../../../graph/model/arrays.ts';
import { groupBy } from '../../../graph/model/group-by.ts';
import type { Connection } from '../../../graph/sqlite/connection.ts';
import { insertAll, runForAll } from '../../../graph/sqlite/documents.ts';
import { packPaper, packReference } from '../../../graph/sqlite/packed.ts';
import type { SourceReference } from '../../evidence.ts';
import { type Form, type FormReader, toForm, toForms } from '../../works/forms/forms.ts';
import type { Decided } from '../../works/merge/clusters.ts';
import { toWork } from '../../works/paper/work.ts';
import { type WantedKey, wantedKey } from '../identity/carry-keys.ts';
import { type HashedKeys, hashedKeys, hashedKeysOf, identityHash } from './form-keys.ts';
import { writeFormKeys } from './form-rows.ts';
import type { EvidenceChanges, StringColumns } from './record-rows.ts';

/** The references of a part that are stored as the same text. */
interface Alike {
  readonly text: string;
  readonly references: readonly SourceReference[];
  readonly keys: HashedKeys;
}

/** What is stored of them if they are lone. Their form is not kept: thousands of forms would keep the garbage collector busy. */
interface Candidate extends Alike {
  readonly id: string;
  readonly aliases: readonly string[];
  readonly body: string;
  readonly wanted: WantedKey | undefined;
}

/** References whose keys are looked up together. */
const textsAtOnce = 500;

/** Takes the lone references out of one part of a change. The caller merges the `others`, and then calls `write`. */
export class LoneReferences {
  readonly others: readonly SourceReference[];
  readonly #connection: Connection;
  readonly #fresh: readonly Candidate[] = [];
  /** By the row of their form, which is stored already. */
  readonly #repeated = new Map<number, Alike>();

  /** What a part removes may come back under another reading, which only merging recognizes. */
  static areWorthFinding({ added, removed }: EvidenceChanges): boolean {
    const isMostlyFromIndex = 2 * added.references.filter(isFromIndex).length > added.references.length;
    return isMostlyFromIndex && removed.records.length + removed.references.length === 0;
  }

  constructor(connection: Connection, part: EvidenceChanges, decided: Decided, reader: FormReader) {
    const { added } = part;
    this.#connection = connection;
    this.others = added.references;
    if (!LoneReferences.areWorthFinding(part)) return;
    const { candidates, known } = this.#read(groupBy(added.references.filter(isFromIndex), packReference));
    const rest = { records: added.records, references: added.references.filter((one) => !isFromIndex(one)) };
    const unshared = sharingNoKey(candidates, [
      ...known.map(({ keys }) => keys.has),
      ...toForms(rest, reader).map(hashedKeysOf),
      decided.same.flat().map(identityHash),
    ]);
    this.#fresh = this.#unnamed(unshared).sort((a, b) => (a.id < b.id ? -1 : 1));
    this.#countRepeated(known);
    const taken = new Set([...this.#fresh, ...this.#repeated.values()].flatMap(({ references }) => references));
    this.others = added.references.filter((reference) => !taken.has(reference));
  }

  /** Stores the new works and forms. Their strings, citation keys and notes are left to the caller, who writes all in one order. */
  write() {
    const [work, form, component] = this.#connection.get<[number, number, number]>(
      `SELECT (SELECT coalesce(max(n), 0) + 1 FROM works), (SELECT coalesce(max(n), 0) + 1 FROM forms),
         (SELECT coalesce(max(component), 0) + 1 FROM forms)`,
    )!;
    const fresh = this.#fresh;
    insertAll(
      this.#connection,
      'INSERT INTO works (n, id, stub, body)',
      fresh.map(({ id, body }, at) => [work + at, id, 1, body]),
    );
    insertAll(
      this.#connection,
      'INSERT INTO work_aliases (alias, work)',
      fresh.flatMap(({ aliases }, at) => aliases.map((alias) => [alias, work + at])),
    );
    this.#connection.run(
      `INSERT INTO forms (n, component, work, rule, body)
         SELECT ? + key, ? + key, ? + key, 'printed', nullif(value, 1) FROM json_each(?)`,
      [form, component, work, JSON.stringify(fresh.map(({ references }) => references.length))],
    );
    writeFormKeys(
      this.#connection,
      fresh.map(({ keys }, at) => [form + at, keys.has]),
    );
    const all = [...fresh.map((one, at) => [form + at, one] as const), ...this.#repeated];
    const strings = new Map<SourceReference, StringColumns>();
    for (const [n, { references, text }] of all) for (const reference of references) strings.set(reference, [n, text]);
    return {
      strings,
      ids: fresh.map(({ id }) => id),
      wantedKeys: fresh.flatMap(({ wanted }) => wanted ?? []),
      formKeys: () => all.flatMap(([, { keys }]) => keys.has),
    };
  }

  /** @returns as `known` those that share a key with a stored form, or have no words and may name nothing */
  #read(byText: ReadonlyMap<string, readonly SourceReference[]>) {
    const [candidates, known]: [Candidate[], Alike[]] = [[], []];
    for (const chunk of chunks([...byText], textsAtOnce)) {
      const forms = chunk.map(([, references]) => toForm(references[0]!, references.length));
      const allKeys = forms.map(hashedKeys);
      const stored = this.#where(
        'value IN (SELECT key FROM form_keys)',
        allKeys.flatMap(({ asks }) => asks),
      );
      for (const [at, [text, references]] of chunk.entries()) {
        const [form, keys] = [forms[at]!, allKeys[at]!];
        if (keys.asks.some((key) => stored.has(key)) || form.wholeString === '') known.push({ text, references, keys });
        else candidates.push(toCandidate({ text, references, keys }, form));
      }
    }
    return { candidates, known };
  }

  #unnamed(candidates: readonly Candidate[]): Candidate[] {
    const named = this.#where(
      `value IN (SELECT paper FROM citation_keys) OR EXISTS (SELECT 1 FROM citation_keys WHERE first_paper = value)
         OR value IN (SELECT id FROM former_ids) OR value IN (SELECT id FROM imported_papers)`,
      candidates.flatMap(({ id, aliases }) => [id, ...aliases]),
    );
    return candidates.filter(({ id, aliases }) => !named.has(id) && !aliases.some((alias) => named.has(alias)));
  }

  /** A stored form that is alone in its component, and printed in one way, stays the same work however often it is cited. */
  #countRepeated(known: readonly Alike[]): void {
    const found = this.#connection.all<[number, number]>(
      `SELECT row.key, f.n FROM json_each(?) AS row CROSS JOIN form_keys AS k ON k.key = row.value ->> 0
         CROSS JOIN forms AS f ON f.n = k.form
       WHERE f.record IS NULL AND coalesce(f.body, '') NOT GLOB '{*'
         AND NOT EXISTS (SELECT 1 FROM forms WHERE component = f.component AND n <> f.n)
         AND (SELECT body FROM reference_strings WHERE form = f.n) = row.value ->> 1`,
      [JSON.stringify(known.map(({ keys, text }) => [keys.has[0], text]))],
    );
    for (const [at, n] of found) this.#repeated.set(n, known[at]!);
    runForAll(
      this.#connection,
      (rows) => `UPDATE forms SET body = coalesce(body, 1) + (row.value ->> 1) FROM ${rows} WHERE n = row.value ->> 0`,
      Array.from(this.#repeated, ([n, { references }]) => [n, references.length]),
    );
  }

  #where<T extends string | number>(condition: string, values: readonly T[]): Set<T> {
    const sql = `SELECT value FROM json_each(?) WHERE ${condition}`;
    return new Set(this.#connection.all<[T]>(sql, [JSON.stringify(values)]).flat());
  }
}

/** A citation index gives a reference in parts, without its title. */
function isFromIndex({ title, print }: SourceReference): boolean {
  return title === null && print !== undefined;
}

function toCandidate({ text, references, keys }: Alike, form: Form): Candidate {
  const work = toWork([form], () => true);
  const { paper, aliases } = work;
  return { text, references, keys, id: paper.id, aliases, body: packPaper(paper), wanted: wantedKey(work) };
}

/** @param others the keys that other forms have */
function sharingNoKey(candidates: readonly Candidate[], others: readonly (readonly number[])[]): Candidate[] {
  // 32 bits of a key are quicker to look up. Two keys that agree in them only send a reference the general way.
  const holders = new Map<number, number>();
  for (const keys of [...candidates.map(({ keys }) => keys.has), ...others])
    for (const key of keys) holders.set(key | 0, (holders.get(key | 0) ?? 0) + 1);
  return candidates.filter(({ keys: { has, asks } }) =>
    asks.every((key) => (holders.get(key | 0) ?? 0) === Number(has.includes(key))),
  );
}
