import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compareByScore, topPapers } from '../../../../graph/lineage/arrays/ranked-papers.ts';
import { draw } from '../../../support/graphs.ts';

describe('topPapers', () => {
  it('is the front of the whole sorted list, ties by age included', () => {
    fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 0, max: 4 }), { minLength: 1, maxLength: 40 }),
        fc.nat(45),
        (raw, limit) => {
          const papers = Object.fromEntries(raw.map((_, i) => [`p${i}`, i % 7 === 0 ? null : 2000 + (i % 3)]));
          const { graph } = draw({ papers, citations: [] });
          const scores = Float64Array.from(raw);
          const all = raw.map((_, paper) => paper);
          const expected = [...all].sort((a, b) => compareByScore(graph, scores, a, b)).slice(0, limit);
          expect(topPapers(graph, new Uint32Array(all.reverse()), scores, limit)).toEqual(expected);
        },
      ),
    );
  });

  it.each<[string, (paper: number) => number]>([
    ['scattered, some below zero', (paper) => Math.sin(paper)],
    ['equal in single precision', (paper) => 1 + Math.sin(paper) * 1e-12],
    ['mostly ties', (paper) => paper % 3],
    ['high only where the sample looks', (paper) => (paper % 10 === 0 ? 5 : 0) + Math.sin(paper)],
    ['low only where the sample looks', (paper) => (paper % 10 === 0 ? 0 : 5) + Math.sin(paper)],
  ])('is that for long lists too, with scores %s', (_, scoreOf) => {
    const all = Uint32Array.from({ length: 2000 }, (_, paper) => paper);
    const papers = Object.fromEntries(Array.from(all, (paper) => [`p${paper}`, 2000 + (paper % 7)]));
    const { graph } = draw({ papers, citations: [] });
    const scores = Float64Array.from(all, scoreOf);
    const sorted = [...all].sort((a, b) => compareByScore(graph, scores, a, b));
    for (const [limit, least] of [
      [120, -9],
      [120, 0.999],
      [1500, -9],
    ] as const) {
      const expected = sorted.filter((paper) => scores[paper]! >= least).slice(0, limit);
      expect(topPapers(graph, all, scores, limit, least)).toEqual(expected);
    }
  });

  it('puts papers without a year after all others of the same score', () => {
    const { graph } = draw({ papers: { a: null, b: 2020, c: 1990 }, citations: [] });
    const ids = topPapers(graph, Uint32Array.of(0, 1, 2), new Float64Array(3), 3).map((paper) => graph.ids.at(paper));
    expect(ids).toEqual(['c', 'b', 'a']);
  });
});
