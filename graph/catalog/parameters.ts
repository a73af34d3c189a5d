/** Parameters and checks that several questions share. */
import { paperLimit } from '../answers/parameters.ts';

export const limit = (usual: number, what = 'Papers') => paperLimit.default(usual).describe(`${what} at most`);

export function yearsInOrder({ from = 0, to = 9999 }: { from?: number; to?: number }) {
  return from <= to ? null : { parameter: 'from', message: 'must not be after `to`' };
}
