import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fieldKind, fieldOf } from '../../../../web/questions/field.ts';
import { listKind, listOf } from '../../../../web/questions/list.ts';
import { networkKind, networkOf } from '../../../../web/questions/network.ts';
import { stemmaKind, stemmaOf } from '../../../../web/questions/stemma.ts';
import type { ViewState } from '../../../../web/state/address.ts';
import { parseAddress, printAddress } from '../../../../web/state/address.ts';

const others = [stemmaKind, listKind, fieldKind];
const kinds = [networkKind(others, () => Promise.reject()), ...others];
const id = fc.oneof(
  fc.constantFrom('doi:10.1145/279227.279229', 'arxiv:1706.03762', 'title:2e24cd395902157b'),
  fc.string({ minLength: 1, maxLength: 12, unit: 'binary' }),
);
const ids = fc.uniqueArray(id, { maxLength: 4 });
const year = fc.option(fc.integer({ min: 0, max: 9999 }));
const field = fc.integer({ min: 1, max: 3000 }).map(fieldOf);
const stemma = fc
  .tuple(
    fc.uniqueArray(id, { minLength: 1, maxLength: 3 }),
    fc.record({
      way: fc.constantFrom('down' as const, 'up' as const, 'both' as const),
      depth: fc.oneof(fc.constant('all' as const), fc.integer({ min: 1, max: 1000 })),
      from: year,
      to: year,
      limit: fc.integer({ min: 1, max: 500 }),
      opened: ids,
    }),
  )
  .map(([roots, more]) => stemmaOf(roots, more));
const list = fc
  .tuple(
    fc.oneof(
      fc.constant('everything' as const),
      fc.record({ subject: fc.nat(99) }),
      fc.record({ readingList: id }),
      fc.record({ words: id }),
      fc.record({ search: id }),
      fc.record({ saved: fc.oneof(id, fc.constant('')) }),
      fc.constantFrom('read' as const, 'notes' as const),
    ),
    fc.integer({ min: 1, max: 3000 }),
  )
  .map(([of, drawn]) => listOf(of, drawn));
const network = fc
  .tuple(fc.oneof(field, stemma, list, fc.uniqueArray(id, { minLength: 1, maxLength: 4 })), ids)
  .map(([of, expanded]) => networkOf(of, expanded));
const anyState: fc.Arbitrary<ViewState> = fc.record({
  question: fc.oneof(field, stemma, list, network),
  paper: fc.option(id),
  selected: ids,
});
const home: ViewState = { question: fieldOf(), paper: null, selected: [] };

describe('the address', () => {
  it('says everything that is shown: what is printed is read back', () => {
    fc.assert(
      fc.property(anyState, (state) => {
        expect(parseAddress(kinds, printAddress(kinds, state))).toEqual(state);
      }),
    );
  });

  it('is only a slash at home, and keeps identifiers readable', () => {
    expect(printAddress(kinds, home)).toBe('/');
    const question = stemmaOf(['doi:10.1145/279227.279229'], { way: 'up' });
    expect(printAddress(kinds, { ...home, question })).toBe('/?stemma=doi:10.1145/279227.279229&way=up');
  });

  it('keeps the selection behind #, where no server sees it', () => {
    const [asked] = printAddress(kinds, { ...home, selected: ['doi:10.1/x'] }).split('#');
    expect(asked).toBe('/');
  });

  it('takes whatever stands there, and shows the field rather than fail', () => {
    fc.assert(
      fc.property(fc.string(), (text) => {
        expect(() => parseAddress(kinds, text)).not.toThrow();
      }),
    );
    expect(parseAddress(kinds, '/?depth=0&from=12345&limit=1e3&papers=-1&subject=x')).toEqual(home);
  });
});
