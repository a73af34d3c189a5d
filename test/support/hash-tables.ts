import { StringTable } from '../../graph/lineage/arrays/string-table.ts';

/** Replaces each table of strings with what it finds, because the layout of its slots depends on the order of insertion. */
export function withoutHashTables(value: unknown): unknown {
  if (value instanceof StringTable) {
    const found = Array.from(value, (string) => [string, value.numberOf(string)]);
    return { found, usedSlots: value.slots.filter((slot) => slot !== 0).length };
  }
  if (typeof value !== 'object' || value === null || Symbol.iterator in value) return value;
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, withoutHashTables(part)]));
}
