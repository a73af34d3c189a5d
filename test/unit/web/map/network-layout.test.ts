import fc from 'fast-check';
import { expect, it } from 'vitest';
import { networkScene } from '../../../../web/layouts/network-scene.ts';
import { networkLayout } from '../../../../web/map/network-layout.ts';

const stage = { width: 800, height: 600 };
const anyGraph = fc
  .tuple(fc.nat(25), fc.array(fc.tuple(fc.nat(24), fc.nat(24)), { maxLength: 50 }))
  .map(([count, pairs]) => ({
    papers: Array.from({ length: count }, (_, at) => ({ id: `p${at}`, cluster: at % 4 === 0 ? undefined : at % 3 })),
    citations: pairs.map(([a, b]) => ({ citing: `p${a}`, cited: `p${b}` })),
  }));

it('gives any graph the same places in any order, all different and on the stage', () => {
  fc.assert(
    fc.property(anyGraph, ({ papers, citations }) => {
      const places = networkLayout(papers, citations);
      expect(networkLayout(papers.toReversed(), citations.toReversed())).toEqual(places);
      const placed = [...places].map(([id, place]) => ({ id, citations: 1, ...place }));
      const { nodes } = networkScene(placed, [], stage);
      expect(new Set(nodes.map(({ x, y }) => `${x} ${y}`)).size).toBe(papers.length);
      expect(nodes.filter(({ x, y }) => !(x > 0 && x < stage.width && y > 0 && y < stage.height))).toEqual([]);
    }),
    { numRuns: 25 },
  );
});

it('puts papers that cite each other together, even without clusters', () => {
  const papers = Array.from({ length: 18 }, (_, at) => ({ id: `p${at}`, cluster: undefined, group: at % 3 }));
  const citations = papers.flatMap((a) =>
    papers.filter((b) => a.group === b.group && a.id < b.id).map((b) => ({ citing: a.id, cited: b.id })),
  );
  const places = networkLayout(papers, citations);
  const distances = (isSameGroup: boolean) =>
    papers.flatMap((a) =>
      papers
        .filter((b) => a !== b && (a.group === b.group) === isSameGroup)
        .map((b) => Math.hypot(places.get(a.id)!.x - places.get(b.id)!.x, places.get(a.id)!.y - places.get(b.id)!.y)),
    );
  const mean = (values: number[]) => values.reduce((sum, value) => sum + value) / values.length;
  expect(mean(distances(true))).toBeLessThan(0.7 * mean(distances(false)));
});

it('does not let one distant paper squeeze the others', () => {
  const nodes = Array.from({ length: 100 }, (_, at) => ({
    id: `p${at}`,
    citations: 1,
    x: at === 99 ? 1e6 : at,
    y: at,
  }));
  const xs = networkScene(nodes, [], stage).nodes.map(({ x }) => x);
  expect(xs[98] - xs[0]).toBeGreaterThan(0.7 * stage.width);
});
