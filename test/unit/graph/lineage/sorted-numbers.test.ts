import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { commonCount, firstCommon, lowerBound } from '../../../../graph/lineage/arrays/sorted-numbers.ts';

const number = fc.oneof(fc.nat(150), fc.integer({ min: 2 ** 31 - 4, max: 2 ** 31 - 1 }));
const sorted = fc
  .oneof(fc.array(number, { maxLength: 4 }), fc.array(number, { maxLength: 300, size: 'max' }))
  .map((numbers) => new Uint32Array(new Set(numbers)).sort());

describe('sorted numbers', () => {
  it('are searched and intersected as a plain scan does it, whatever their lengths', () => {
    fc.assert(
      fc.property(sorted, sorted, number, (a, b, bound) => {
        const common = a.filter((each) => b.includes(each));
        expect(commonCount(a, b)).toBe(common.length);
        expect(firstCommon(a, b)).toBe(common[0]);
        expect(lowerBound(a, 0, a.length, bound)).toBe(a.filter((each) => each < bound).length);
      }),
      { numRuns: 1000 },
    );
  });
});
