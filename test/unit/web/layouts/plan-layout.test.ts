import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type PlanInput, type PlanPaper, type PlanScene, planLayout } from '../../../../web/layouts/plan-layout.ts';

const measure = (text: string) => text.length * 7;

/** Plans as the server gives them: each paper comes from an older one, of the plan or of its basis, or from none. */
const plans = fc
  .array(
    fc.record({ year: fc.integer({ min: 1975, max: 2024 }), origin: fc.nat(), isDated: fc.nat(9), words: fc.nat(9) }),
    {
      minLength: 1,
      maxLength: 14,
    },
  )
  .chain((drawn) => fc.tuple(fc.constant(drawn), fc.nat(Math.min(3, drawn.length - 1)), fc.integer({ min: 1, max: 4 })))
  .map(([drawn, inBasis, stageCount]): PlanInput => {
    const sorted = [...drawn].sort((a, b) => a.year - b.year);
    const papers = sorted.map(({ year, origin, isDated, words }, at): PlanPaper => {
      const parent = at === 0 || origin % 4 === 0 ? null : `p${origin % at}`;
      const note = Array.from({ length: words }, () => 'what it takes').join(' ');
      return { id: `p${at}`, year: isDated === 0 ? null : year, parent, name: `Paper ${at}`, note };
    });
    const basis = papers.slice(0, inBasis);
    const planned = papers.slice(inBasis);
    const length = Math.ceil(planned.length / stageCount);
    const stages = Array.from({ length: Math.ceil(planned.length / length) }, (_, stage) => ({
      title: `Stage ${stage}`,
      papers: planned.slice(stage * length, (stage + 1) * length),
    }));
    return { stages, basis };
  });

const sizes = [
  { width: 1040, height: 820, isNarrow: false },
  { width: 690, height: 640, isNarrow: false },
  { width: 390, height: 300, isNarrow: true },
].map((size) => ({ ...size, measureName: measure, measureNote: measure }));

/** Papers whose mark lies on the line down from another to its heir. */
function marksOnLines({ papers }: PlanScene, { stages, basis }: PlanInput): string[] {
  const placed = new Map(papers.map((paper) => [paper.id, paper]));
  const all = [...basis, ...stages.flatMap((stage) => stage.papers)];
  return all.flatMap(({ id, parent }) => {
    const [heir, origin] = [placed.get(id)!, placed.get(parent ?? '')];
    if (origin === undefined) return [];
    const [top, bottom] = [Math.min(heir.y, origin.y), Math.max(heir.y, origin.y)];
    const between = papers.filter(({ x, y }) => Math.abs(x - origin.x) < 1 && y > top && y < bottom);
    return between.map((paper) => `${paper.id} on the line from ${parent} to ${id}`);
  });
}

describe('the picture of a plan', () => {
  it('has every paper once, in reading order from top to bottom, with room for its text', () => {
    fc.assert(
      fc.property(plans, fc.constantFrom(...sizes), (plan, size) => {
        const scene = planLayout(plan, size);
        const order = plan.stages.flatMap(({ papers }) => papers.map(({ id }) => id));
        const rows = [...scene.papers].sort((a, b) => a.y - b.y);
        expect(rows).toHaveLength(order.length + plan.basis.length);
        expect(rows.map(({ id }) => id).filter((id) => order.includes(id))).toEqual(order);
        rows.forEach(({ y, radius, textX, name, note }, at) => {
          const next = rows[at + 1];
          if (next !== undefined)
            expect(next.y - next.radius).toBeGreaterThanOrEqual(y + Math.max(radius, 16 * note.length));
          for (const line of [name, ...note]) expect(textX + measure(line)).toBeLessThanOrEqual(size.width);
        });
      }),
    );
  });

  it('has each paper right of the one that it comes from, and no mark on a line between two others', () => {
    fc.assert(
      fc.property(plans, fc.constantFrom(...sizes), (plan, size) => {
        const scene = planLayout(plan, size);
        const placed = new Map(scene.papers.map((paper) => [paper.id, paper]));
        for (const { id, parent } of [...plan.basis, ...plan.stages.flatMap(({ papers }) => papers)]) {
          if (parent !== null) expect(placed.get(id)!.x).toBeGreaterThan(placed.get(parent)!.x);
        }
        expect(marksOnLines(scene, plan)).toEqual([]);
      }),
    );
  });

  it('has no branch and no line of a year through a text, also where a paper comes from one further down', () => {
    const upright = (path: string) => {
      const lines = [];
      let [x, y] = [0, 0];
      for (const [, command, rest] of path.matchAll(/([A-Z])([^A-Z]+)/g)) {
        const numbers = rest.trim().split(/[ ,]+/).map(Number);
        const [toX, toY] = command === 'V' ? [x, numbers[0]] : command === 'H' ? [numbers[0], y] : numbers.slice(-2);
        if (command !== 'M' && Math.abs(toX - x) < 0.2)
          lines.push({ x, top: Math.min(y, toY), bottom: Math.max(y, toY) });
        [x, y] = [toX, toY];
      }
      return lines;
    };
    fc.assert(
      fc.property(plans, fc.boolean(), fc.constantFrom(...sizes), ({ stages, basis }, isReversed, size) => {
        const scene = planLayout({ stages: isReversed ? stages.toReversed() : stages, basis }, size);
        const texts = [
          ...scene.papers.flatMap(({ textX, y, name, note }) =>
            [name, ...note].map((text, at) => [textX, y + 16 * at, text]),
          ),
          ...scene.bands.flatMap(({ textX, top, title }) => (size.isNarrow ? [] : [[textX, top + 14, title]])),
        ];
        const lines = [...scene.branches, ...scene.years].flatMap(({ path }) => upright(path));
        expect(lines.length).toBeGreaterThanOrEqual(scene.years.length);
        const crossed = texts.filter(([left, y, text]) =>
          lines.some(({ x, top, bottom }) => x > left && x < left + measure(text) && top < y && y < bottom),
        );
        expect(crossed).toEqual([]);
      }),
    );
  });

  it('has years from left to right, each printed once', () => {
    fc.assert(
      fc.property(plans, (plan) => {
        const { years } = planLayout(plan, sizes[0]!);
        expect(years).toEqual([...years].sort((a, b) => a.year - b.year || a.x - b.x));
        expect(new Set(years.map(({ year }) => year)).size).toBe(years.length);
      }),
    );
  });
});
