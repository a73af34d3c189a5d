import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type CompareInput, compareLayout } from '../../../../web/layouts/compare-layout.ts';

const measure = (text: string) => text.length * 6.5;
const groupOf = (title: string, count: number) => ({
  title,
  total: `${count} papers`,
  items: Array.from({ length: count }, (_, at) => ({
    id: `${title} ${at}`,
    name: `A paper of ${title}`,
    note: `${1990 + at} · A title that is longer than a narrow column`,
    paper: null,
    isSystem: false,
  })),
});
const inputs = fc.tuple(...Array.from({ length: 6 }, () => fc.nat(9))).map(
  ([a, b, c, d, e, f]): CompareInput => ({
    names: ['Paxos', 'Raft'],
    restOn: [groupOf('first', a!), groupOf('both', b!), groupOf('second', c!)],
    buildOn: [groupOf('on first', d!), groupOf('on both', e!), groupOf('on second', f!)],
    parting: 'Raft reaches the same agreement through a strong leader',
  }),
);
const sizes = [
  { width: 1040, height: 800, isNarrow: false, measure, measureTitle: measure },
  { width: 690, height: 500, isNarrow: false, measure, measureTitle: measure },
  { width: 390, height: 320, isNarrow: true, measure, measureTitle: measure },
];

describe('the picture of two papers beside each other', () => {
  it('keeps what belongs to one away from what belongs to both, and no line of text on another', () => {
    fc.assert(
      fc.property(inputs, fc.constantFrom(...sizes), (input, size) => {
        const { groups, band, width, height } = compareLayout(input, size);
        groups.forEach(({ y, items }, at) => {
          const ys = [y, ...items.map((item) => item.y)];
          const isOfBoth = at % 3 === 1;
          for (const each of ys) expect(each >= band.top && each <= band.bottom).toBe(isOfBoth);
          ys.slice(1).forEach((each, place) => {
            expect(each - ys[place]!).toBeGreaterThanOrEqual(18);
          });
          for (const { x, name } of items) expect(x + measure(name)).toBeLessThanOrEqual(width);
          for (const { noteX, note } of items) expect(noteX + measure(note)).toBeLessThanOrEqual(width);
          expect(Math.max(...ys)).toBeLessThan(height);
        });
      }),
    );
  });

  it('joins a group to the papers that it belongs to, and an empty one to none', () => {
    const count = (input: CompareInput) => compareLayout(input, sizes[0]!).curves.length;
    fc.assert(
      fc.property(inputs, (input) => {
        const expected = [input.restOn, input.buildOn].flatMap((thirds) =>
          thirds.map(({ items }, at) => (items.length === 0 ? 0 : at === 1 ? 2 : 1)),
        );
        expect(count(input)).toBe(expected.reduce<number>((sum, each) => sum + each, 0));
      }),
    );
  });
});

it('shortens long names in the titles of groups to their column', () => {
  const name = 'Attention Is All You Need, and More';
  const groups = [groupOf(`On ${name} only`, 2), groupOf('On both', 2), groupOf(`On ${name} only`, 2)] as const;
  const size = { width: 390, height: 320, isNarrow: true, measure, measureTitle: measure };
  const { x, title } = compareLayout({ names: [name, name], restOn: groups, buildOn: groups, parting: '' }, size)
    .groups[3]!;
  expect(title).toMatch(/^On Att.*… only$/);
  expect(x + measure(title)).toBeLessThanOrEqual(size.width);
});

it.each(['older', 'newer'])('gives the room of an empty side to the titles of the %s papers', (side) => {
  const [some, none] = [3, 0].map((count) => [groupOf('a', count), groupOf('b', count), groupOf('c', count)]);
  const [restOn, buildOn] = side === 'older' ? [some, none] : [none, some];
  const { groups, marks } = compareLayout({ names: ['Paxos', 'Raft'], restOn, buildOn, parting: '' }, sizes[0]!);
  expect(groups.map((group) => group.side)).toEqual([side, side, side]);
  expect(groups[0]!.items[0]!.note).toBe(some[0].items[0].note);
  expect(marks[0]!.x < groups[0]!.x).toBe(side === 'newer');
});
