import fc from 'fast-check';
import { expect, it } from 'vitest';
import { landmarkLayout } from '../../../../web/layouts/landmark-layout.ts';
import { LabelsLayer } from '../../../../web/map/labels-layer.ts';
import { randomField } from './random-answer.ts';

const measure = (text: string) => text.length * 6;
const sizes = [
  { width: 1100, height: 800, marginTop: 24, gutter: 150 },
  { width: 390, height: 520, marginTop: 24, gutter: 0 },
];
const title = 'Polar factorization and monotone rearrangement of vector-valued functions';

function drawn(given, citations, size) {
  const papers = given.map((paper) => ({ cluster: 0, ...paper, hasTitle: true, labelWidth: 184 }));
  const scene = landmarkLayout(papers, citations, size);
  const looks = new Map(
    papers.map(({ id, citations: importance }) => [id, { label: id, title, suffix: '', slot: 0, importance }]),
  );
  const layer = new LabelsLayer({ kind: 'field', scene, looks, highlighted: null }, { slots: [] }, measure);
  return { scene, labelsAt: (zoom) => layer.ordinary({ zoom, panX: 0, panY: 0, width: 1e5, height: 1e5 }) };
}

it('flags every landmark at every zoom, and no flag meets another, a mark or the edge', () => {
  const meets = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  fc.assert(
    fc.property(randomField, fc.constantFrom(...sizes), fc.constantFrom(1, 1.3, 2, 5), ({ papers }, size, zoom) => {
      const { scene, labelsAt } = drawn(papers, [], size);
      const labels = labelsAt(zoom);
      expect(scene.nodes.length + scene.undated.length).toBe(papers.length);
      const landmarks = scene.nodes.filter(({ labelSide }) => labelSide !== 'auto').map(({ id }) => id);
      expect(labels.map(({ id }) => id)).toEqual(expect.arrayContaining(landmarks));
      const marks = scene.nodes.map(({ x, y, radius: r }) => {
        return { left: (x - r) * zoom, right: (x + r) * zoom, top: (y - r) * zoom, bottom: (y + r) * zoom };
      });
      for (const [at, label] of labels.entries()) {
        expect([...labels.slice(at + 1), ...marks].filter((other) => meets(label, other))).toEqual([]);
        expect(label.left >= size.gutter && label.right <= size.width * zoom && label.top >= 24).toBe(true);
      }
    }),
  );
});

const lane = Array.from({ length: 60 }, (_, at) => ({ id: `p${at}`, year: 1965 + at, citations: at === 0 ? 90 : 1 }));
const size = { ...sizes[0], height: 110 };

it('joins the most cited paper with the newest through the papers between', () => {
  const chain = lane.slice(1).map(({ id }, at) => ({ citing: id, cited: `p${at}`, strength: 1 }));
  const { lines } = drawn(lane, chain, size).scene;
  const parents = new Map(lines.map(({ citing, cited }) => [citing, cited]));
  let oldest = 'p59';
  while (parents.has(oldest)) oldest = parents.get(oldest);
  expect(oldest).toBe('p0');
  expect(lines.length).toBeLessThan(5);
});

it('shows more titles on zooming in', () => {
  const { labelsAt } = drawn(lane, [], size);
  expect(labelsAt(3).length).toBeGreaterThan(2 * labelsAt(1).length);
});
