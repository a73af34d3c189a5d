import fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  findName,
  nameKey,
  namesNear,
  namesOfPaper,
  papersOfName,
} from '../../../../graph/lineage/facts/name-index.ts';
import { typingErrors } from '../../../../graph/questions/spelling.ts';
import { nameIndexOf } from '../../../support/graphs.ts';

const name = fc.string({ unit: fc.constantFrom('lock', 'Lock', 's', ' ', '-', 'é', '鍵', '𐐀'), maxLength: 4 });

it('finds the same papers under a name as a search through all of them', () => {
  fc.assert(
    fc.property(fc.array(fc.uniqueArray(name), { maxLength: 30 }), name, (names, asked) => {
      const index = nameIndexOf(names);
      expect(names.map((_, paper) => namesOfPaper(index, paper))).toEqual(names);
      const isMeant = (own: string) => nameKey(own) !== '' && nameKey(own) === nameKey(asked);
      const found = findName(index, asked).flatMap((number) => [...papersOfName(index, number)]);
      expect(new Set(found)).toEqual(new Set([...names.keys()].filter((paper) => names[paper]!.some(isMeant))));
    }),
    { numRuns: 300 },
  );
});

it.each(['consensus', 'concensus', 'xonsensux', 'onsensu', 'ocnsenssu', 'consensusly'])(
  'offers the right name, and no unlike one, for "%s protocol"',
  (typed) => {
    const index = nameIndexOf([['Consensus protocols', 'Consensus', 'Replication protocols']]);
    expect(namesNear(index, `${typed} protocol`, typingErrors(typed, 'consensus')!)).toEqual(['consensus protocols']);
  },
);
