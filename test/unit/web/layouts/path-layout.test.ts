import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { pathLanes } from '../../../../web/layouts/path-lanes.ts';
import { type PathScene, pathLayout, pathLineHeight, type TextBlock } from '../../../../web/layouts/path-layout.ts';
import { pathOutline } from '../../../../web/layouts/path-outline.ts';

const measure = (text: string) => text.length * 6.5;

/** One to four different chains from p0 to p9, each through older papers first. */
const chains = fc
  .uniqueArray(fc.subarray([1, 2, 3, 4, 5, 6, 7, 8], { maxLength: 3 }), {
    minLength: 1,
    maxLength: 4,
    selector: (between) => between.join(),
  })
  .map((all) => all.map((between) => [0, ...between, 9].map((paper) => `p${paper}`)));

function sceneOf(all: readonly (readonly string[])[], width = 1040): PathScene {
  return pathLayout(
    {
      chains: all,
      paperOf: (id) => ({ name: `Paper ${id}`, note: '1998 · A title of some length about agreement' }),
      stepOf: (newer, older) => ({
        says: `${newer} builds on ${older}`,
        takes: 'agreement among the copies of each piece',
      }),
    },
    { width, height: 800, measureName: measure, measureNote: measure },
  );
}

describe('the picture of how one paper led to another', () => {
  it('has each paper once, each step once, and time from left to right', () => {
    fc.assert(
      fc.property(chains, (all) => {
        const { marks, lines } = sceneOf(all);
        const pairs = new Set(all.flatMap((chain) => chain.slice(1).map((newer, at) => `${chain[at]} ${newer}`)));
        expect(marks.map(({ id }) => id).sort()).toEqual([...new Set(all.flat())].sort());
        expect(lines.map(({ older, newer }) => `${older} ${newer}`).sort()).toEqual([...pairs].sort());
        const x = new Map(marks.map((mark) => [mark.id, mark.x]));
        for (const { older, newer } of lines) expect(x.get(newer)!).toBeGreaterThan(x.get(older)!);
      }),
    );
  });

  it('has the best chain on one straight line above all others', () => {
    fc.assert(
      fc.property(chains, (all) => {
        const { marks } = sceneOf(all);
        const isBest = ({ id }: { id: string }) => all[0]!.includes(id);
        const [level, ...more] = new Set(marks.filter(isBest).map(({ y }) => y));
        expect(more).toEqual([]);
        for (const mark of marks) if (!isBest(mark)) expect(mark.y).toBeGreaterThan(level!);
      }),
    );
  });

  it('writes no text over another or over a mark', () => {
    fc.assert(
      fc.property(chains, fc.constantFrom(1040, 690), (all, width) => {
        const { marks, lines } = sceneOf(all, width);
        const texts = [
          ...marks.flatMap(({ name, note }) => [name, note]),
          ...lines.flatMap(({ says, takes }) => [says, takes]),
        ];
        const boxes = [
          ...texts.filter(({ lines: each }) => each.length > 0).map(boxOf),
          ...marks.map(({ x, y, radius }) => ({
            left: x - radius,
            right: x + radius,
            top: y - radius,
            bottom: y + radius,
          })),
        ];
        const hits = boxes.flatMap((a, at) => boxes.slice(at + 1).filter((b) => overlap(a, b)));
        expect(hits).toEqual([]);
      }),
    );
  });
});

describe('the same on a phone', () => {
  it('has each paper once, newer ones below, and no mark on another', () => {
    fc.assert(
      fc.property(chains, (all) => {
        const { marks } = pathOutline(all, (id) => id, { width: 390, measure });
        const placed = new Map(marks.map((mark) => [mark.id, mark]));
        expect(placed.size).toBe(new Set(all.flat()).size);
        expect(new Set(marks.map(({ x, y }) => `${x} ${y}`)).size).toBe(marks.length);
        for (const chain of all) {
          const levels = chain.map((id) => placed.get(id)!.y);
          expect(levels).toEqual([...new Set(levels)].sort((a, b) => a - b));
        }
      }),
    );
  });
});

describe('chains that go the same way for a while', () => {
  it('leave it only for the stretch on which they differ', () => {
    const { lanes } = pathLanes([
      ['clocks', 'paxos', 'spanner'],
      ['clocks', 'paxos', 'megastore', 'spanner'],
    ]);
    expect(lanes.map(({ papers }) => papers)).toEqual([
      ['clocks', 'paxos', 'spanner'],
      ['paxos', 'megastore', 'spanner'],
    ]);
  });
});

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

function boxOf({ x, y, lines }: TextBlock): Box {
  const width = Math.max(...lines.map(measure));
  return { left: x, right: x + width, top: y - 11, bottom: y - 11 + lines.length * pathLineHeight - 3 };
}

function overlap(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

it('puts a path of one step in the middle of the stage, with whole titles', () => {
  const note = 'The Posttraumatic Stress Disorder Checklist for DSM-5: Development and Initial Psychometric Evaluation';
  const { marks } = pathLayout(
    { chains: [['a', 'b']], paperOf: (name) => ({ name, note }), stepOf: () => ({ says: 'b cites a', takes: '' }) },
    { width: 1040, height: 800, measureName: measure, measureNote: measure },
  );
  for (const mark of marks) {
    expect(mark.note.lines.join(' ')).toBe(note);
    expect(Math.abs(mark.y - 400)).toBeLessThan(40);
  }
});
