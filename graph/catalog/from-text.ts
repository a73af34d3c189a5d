/** Query strings and command lines carry text only: converts it to the types that a schema expects. */
import { z } from 'zod';
import type { Shape } from './definition.ts';

/** Text that is not of the expected type (`1e3`, ` 5`, an empty value) is left for the schema to refuse. */
export function fromText(shape: Shape, given: object): Record<string, unknown> {
  const entries = Object.entries(given).filter(([, value]) => value !== undefined);
  return Object.fromEntries(
    entries.map(([name, value]) => [name, Object.hasOwn(shape, name) ? converted(shape[name]!, value) : value]),
  );
}

function converted(field: z.ZodType, value: unknown): unknown {
  if (typeof value !== 'string') return value;
  const types = typesOf(field);
  if (types.includes('array')) return [value];
  if (types.includes('number') && /^-?\d{0,9}\.?\d{1,20}$/.test(value)) return Number(value);
  if (types.includes('boolean') && /^(?:true|false)$/.test(value)) return value === 'true';
  return value;
}

/** The types that a field takes, under its default or `optional`. */
export function typesOf(field: z.core.$ZodType): string[] {
  if (field instanceof z.ZodDefault || field instanceof z.ZodOptional || field instanceof z.ZodExactOptional) {
    return typesOf(field.unwrap());
  }
  if (field instanceof z.ZodUnion) return field.options.flatMap(typesOf);
  return field instanceof z.ZodType ? [field.type] : [];
}

/** What a field becomes when it is left out; null if it is required. */
export function whenAbsent(field: z.ZodType): { readonly value?: unknown } | null {
  return z.object({ value: field }).safeParse({}).data ?? null;
}
