/** Parameters and checks that several questions share. */
import { z } from 'zod';
import { idsIn } from '../answers/list.ts';
import { paperLimit } from '../answers/parameters.ts';
import type { Engine } from '../engine/engine.ts';

export const limit = (what = 'Papers') => paperLimit.describe(`${what} at most`);

export const stubs = z.boolean().describe('Include papers that are known only from citations');

export function yearsInOrder({ from = 0, to = 9999 }: { from?: number; to?: number }) {
  return from <= to ? null : { parameter: 'from', message: 'must not be after `to`' };
}

/** The ids of the papers that `notIn` leaves out, as a part of a query. @throws StemmaError `not-found` */
export async function leftOut(engine: Engine, list: string | undefined): Promise<{ except?: readonly string[] }> {
  return list === undefined ? {} : { except: idsIn(await engine.list(list)) };
}
