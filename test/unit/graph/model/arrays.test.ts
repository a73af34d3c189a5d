import { expect, test } from 'vitest';
import { chunks, distinctBy, firstOfEach, median } from '../../../../graph/model/arrays.ts';

test('chunks reads no further than the part that it yields, and yields no empty part', () => {
  const items = [1, 2, 3, 4].values();
  expect(chunks(items, 3).next().value).toEqual([1, 2, 3]);
  expect([...chunks(items, 3)]).toEqual([[4]]);
  expect([...chunks([1, 2], 2)]).toEqual([[1, 2]]);
});

test('of items with one key, distinctBy keeps the last and firstOfEach the first, both in the place of the first', () => {
  const words = ['a1', 'b1', 'a2'];
  expect(distinctBy(words, (word) => word[0])).toEqual(['a2', 'b1']);
  expect(firstOfEach(words, (word) => word[0])).toEqual(['a1', 'b1']);
});

test('the median orders numbers by value', () => {
  expect([[], [100, 9, 20], [1, 2]].map(median)).toEqual([undefined, 20, 2]);
});
