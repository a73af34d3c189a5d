/** What sources have said so far in a run: records, their reference lists, and which keys lead to them. */
import { recordKeys, type SourceRecord, type SourceReference } from '../../evidence.ts';
import type { LookUpKey } from '../../sources/look-up-key.ts';
import type { MetadataSource } from '../../sources/metadata-source.ts';

export class FoundWorks {
  readonly records = new Map<string, SourceRecord>();
  readonly #sourceOf = new Map<string, MetadataSource>();
  readonly #byKey = new Map<LookUpKey, Set<string>>();
  readonly #corrected = new Set<string>();

  add(record: SourceRecord, source: MetadataSource, forKey?: LookUpKey): void {
    if (this.#corrected.has(record.key)) return;
    this.records.set(record.key, record);
    this.#sourceOf.set(record.key, source);
    for (const key of [...recordKeys(record), ...(forKey === undefined ? [] : [forKey])]) {
      const known = this.#byKey.get(key);
      if (known === undefined) this.#byKey.set(key, new Set([record.key]));
      else known.add(record.key);
    }
  }

  /** Replaces a record for the rest of the run. Keys that it has lost no longer lead to it. */
  correct(record: SourceRecord): void {
    const kept = recordKeys(record);
    for (const key of recordKeys(this.records.get(record.key)!)) {
      if (!kept.includes(key)) this.#byKey.get(key)?.delete(record.key);
    }
    this.records.set(record.key, record);
    this.#corrected.add(record.key);
  }

  /** Records with this key, or none. */
  withKey(key: LookUpKey): SourceRecord[] {
    return [...(this.#byKey.get(key) ?? [])].map((one) => this.records.get(one)!);
  }

  /** Records that share an identifier with these, directly or through others: the versions of their works so far. */
  related(keys: Iterable<LookUpKey>): SourceRecord[] {
    const found = new Map<string, SourceRecord>();
    const open = [...keys];
    const seen = new Set(open);
    for (let key = open.pop(); key !== undefined; key = open.pop()) {
      for (const record of this.withKey(key)) {
        if (found.has(record.key)) continue;
        found.set(record.key, record);
        for (const next of recordKeys(record)) {
          if (!seen.has(next)) open.push(next);
          seen.add(next);
        }
      }
    }
    return [...found.values()];
  }

  async references(record: SourceRecord, signal?: AbortSignal): Promise<readonly SourceReference[]> {
    return (await this.#sourceOf.get(record.key)?.references(record.key, signal)) ?? [];
  }

  sourceOf(record: SourceRecord): MetadataSource | undefined {
    return this.#sourceOf.get(record.key);
  }
}

/** Does a source tell anything of the work's reference list? */
export function hasReferences(records: readonly SourceRecord[]): boolean {
  return records.some(({ referencesStatus }) => referencesStatus === 'known' || referencesStatus === 'partial');
}
