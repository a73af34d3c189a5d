/** What the mappings of all sources share: reading each work of an answer, and the fields that most sources leave empty. */
import type { z } from 'zod';
import type { Identifiers } from '../../../graph/model/identifiers.ts';
import type { SourceRecord, SourceReference } from '../../evidence.ts';
import { type Drop, dropped, type Mapped } from './record-parts.ts';

/** Maps the values that fit a schema. `map` returns null for one that it has noted in `drops`. */
export function mapEach<Schema extends z.ZodType, Item>(
  values: readonly unknown[],
  schema: Schema,
  map: (data: z.output<Schema>, drops: Drop[], at: number) => Item | null,
): Mapped<Item> {
  const drops: Drop[] = [];
  const items = values.map((value, at) => {
    const parsed = schema.safeParse(value);
    return parsed.success ? map(parsed.data, drops, at) : dropped(drops, '?', 'not-an-object');
  });
  return { items: items.filter((item) => item !== null), drops };
}

type Stated = Pick<SourceRecord, 'title' | 'authors' | 'year' | 'type' | 'identifiers'> & Partial<SourceRecord>;

/** Makes the record that a source has under `id`. Fields that are not stated are empty. */
export function sourceRecord(source: string, id: string, stated: Stated): SourceRecord {
  return {
    key: `${source}:${id}`,
    source,
    publishedOn: null,
    venue: null,
    abstract: null,
    url: null,
    shortNames: [],
    provenance: null,
    referencesStatus: 'unknown',
    reportedReferenceCount: null,
    ...stated,
  };
}

/** A reference of which a source gives only identifiers. */
export function bareReference(record: string, order: number, raw: string, identifiers: Identifiers): SourceReference {
  return { record, order, raw, title: null, authors: [], year: null, venue: null, identifiers };
}

/** Says whether a list of `listed` references is whole, given the number that the source reports. */
export function listStatus(
  listed: number,
  count: number | null,
): Pick<SourceRecord, 'referencesStatus' | 'reportedReferenceCount'> {
  const ofEmpty = count === 0 ? 'none-reported' : 'unknown';
  const ofFilled = count !== null && count > listed ? 'partial' : 'known';
  return { referencesStatus: listed === 0 ? ofEmpty : ofFilled, reportedReferenceCount: count || null };
}
