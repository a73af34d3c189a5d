/** Parameters and checks that several questions share. */
import { z } from 'zod';
import { paperLimit } from '../answers/parameters.ts';

export const limit = (what = 'Papers') => paperLimit.describe(`${what} at most`);

export const stubs = z.boolean().describe('Include papers that are known only from citations');

export function yearsInOrder({ from = 0, to = 9999 }: { from?: number; to?: number }) {
  return from <= to ? null : { parameter: 'from', message: 'must not be after `to`' };
}
