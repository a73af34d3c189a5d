import { expect, test } from 'vitest';
import { allOf, counted, someOf } from '../../../../graph/model/phrasing.ts';

test('a count has separated thousands, an unchanged fraction and the fitting noun', () => {
  const counts = [0, 1, 1.3333, 1234567.125].map((count) => counted(count, 'hour'));
  expect(counts).toEqual(['0 hours', '1 hour', '1.3333 hours', '1,234,567.125 hours']);
  expect(counted(2, 'entry', 'entries')).toBe('2 entries');
});

test('names are listed whole, or cut with the number of the rest', () => {
  expect([[], ['a'], ['a', 'b', 'c']].map(allOf)).toEqual(['', 'a', 'a, b and c']);
  expect([2, 3].map((max) => someOf(['a', 'b', 'c'], max))).toEqual(['a, b and 1 more', 'a, b, c']);
});
