/** Parameters and checks that several questions share. */
import { z } from 'zod';
import { paperLimit } from '../answers/parameters.ts';
import type { Engine } from '../engine/engine.ts';

export const limit = (what = 'Papers') => paperLimit.describe(`${what} at most`);

export const stubs = z.boolean().describe('Include papers that are known only from citations');

export function yearsInOrder({ from = 0, to = 9999 }: { from?: number; to?: number }) {
  return from <= to ? null : { parameter: 'from', message: 'must not be after `to`' };
}

export const notIn = z
  .string()
  .min(1)
  .max(500)
  .exactOptional()
  .describe('Leave out the papers of this list or collection');

/** The ids of the papers that `notIn` leaves out, as a part of a query. @throws StemmaError `not-found` */
export async function leftOut(engine: Engine, list: string | undefined): Promise<{ except?: readonly string[] }> {
  if (list === undefined) return {};
  const { items } = await engine.list(list);
  return { except: items.flatMap(({ paper, papers = paper ? [paper] : [] }) => papers.map(({ id }) => id)) };
}
