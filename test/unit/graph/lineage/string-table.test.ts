import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { StringTable, stringList } from '../../../../graph/lineage/arrays/string-table.ts';

const text = fc.oneof(
  fc.stringMatching(/^[ab]{0,4}$/),
  fc.string({ unit: 'binary', maxLength: 4 }),
  fc.constant('\ufeffa'),
);
const texts = fc.uniqueArray(text, { maxLength: 40, size: 'max' });

describe('a table of strings', () => {
  it('finds strings and numbers as an array does', () => {
    fc.assert(
      fc.property(texts, texts, (strings, others) => {
        const table = new StringTable(stringList(strings));
        expect([...table]).toEqual(strings);
        for (const string of [...strings, ...others])
          expect(table.numberOf(string) ?? -1).toBe(strings.indexOf(string));
        expect(() => table.at(strings.length)).toThrow(RangeError);
      }),
    );
  });

  it('compares by code points, as SQLite does', () => {
    fc.assert(
      fc.property(text, text, (a, b) => {
        expect(Math.sign(stringList([a, b]).compare(0, 1))).toBe(Buffer.from(a).compare(Buffer.from(b)));
      }),
    );
  });

  it('picks from two lists in any order', () => {
    fc.assert(
      fc.property(texts, texts, fc.gen(), fc.boolean(), (first, second, generate, isShuffled) => {
        const all = [...first, ...second];
        const numbers = generate(isShuffled ? fc.shuffledSubarray<number> : fc.subarray<number>, [...all.keys()]);
        const picked = stringList(first).pick(new Uint32Array(numbers), stringList(second));
        expect([...picked]).toEqual(numbers.map((number) => all[number]));
      }),
    );
  });

  it('keeps strings apart that end and begin with half a pair', () => {
    expect([...stringList(['a\ud835', '\udd18b', 'c'])]).toEqual(['a\ufffd', '\ufffdb', 'c']);
  });
});
