/** The reader for all exports that have a tag before each value. A dialect says how its lines and fields look. */
import { checkBibliographyText } from '../entry/decode-text.ts';
import type { TextFormat } from '../entry/format.ts';
import type { FieldRecord, Fields } from './fields.ts';
import { recordList } from './record-list.ts';

export type Tags = Map<string, string[]>;

export interface Dialect {
  /** Captures tag and value. Any other line continues the value above it. */
  readonly tagLine: RegExp;
  readonly firstTag: string;
  /** Where a format has one, a record without it is cut off. */
  readonly lastTag?: string;
  /** Tags with one value on each line. */
  readonly listTags: readonly string[];
  /** Writes tags before the values that the export tells by their position. The number of lines stays. */
  withTags?(text: string): string;
  fields(tags: Tags): Fields;
}

export function readerOf(dialect: Dialect): TextFormat['read'] {
  return (text, { name }) => {
    const records: FieldRecord[] = [];
    const warnings: string[] = [];
    const { lastTag } = dialect;
    const clean = checkBibliographyText(text, name).replaceAll('\u00a0', ' ');
    const tagged = dialect.withTags?.(clean) ?? clean;
    for (const { line, tags } of splitRecords(tagged, dialect)) {
      records.push({ line, fields: dialect.fields(tags) });
      if (lastTag !== undefined && !tags.has(lastTag))
        warnings.push(`${name}, line ${line}: the record does not end with "${lastTag}"; the file may be cut off.`);
    }
    return recordList(records, name, warnings);
  };
}

function* splitRecords(text: string, { tagLine, firstTag, listTags }: Dialect) {
  let record: { readonly line: number; readonly tags: Tags } | undefined;
  let current = '';
  for (const [at, line] of text.split('\n').entries()) {
    // Exports that were joined have a byte order mark each.
    const [, written, value = ''] = tagLine.exec(line.replace(/^\uFEFF/, '').trimEnd()) ?? [];
    // Spaces separate the names in a table of fields.
    const tag = written?.replace(/[ /]/g, '');
    if (tag === firstTag) {
      if (record !== undefined) yield record;
      record = { line: at + 1, tags: new Map() };
    }
    if (record === undefined || line.trim() === '') continue;
    current = tag ?? current;
    const values = record.tags.get(current) ?? [];
    if (tag !== undefined || listTags.includes(current)) values.push((tag === undefined ? line : value).trim());
    else values.push(values.at(-1) ? `${values.pop()} ${line.trim()}` : `${values.pop() ?? ''}${line.trim()}`);
    record.tags.set(current, values);
  }
  if (record !== undefined) yield record;
}
