import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { openEngine } from '../../../../graph/index.ts';
import { citation, storedPaper } from '../../../support/store-fixtures.ts';
import { storeWith } from './small-graph.ts';

/** Paper i is of the year 1950 + i. */
async function engineOn(size, pairs) {
  const papers = Array.from({ length: size }, (_, at) => storedPaper(`p:${at}`, { year: 1950 + at }));
  return openEngine({
    store: await storeWith({ papers, citations: pairs.map(([a, b]) => citation(`p:${a}`, `p:${b}`)) }),
  });
}

describe('answers of version 0.1', () => {
  it('orders papers as their reachability does, and plans none without what it requires', async () => {
    const all = [...Array(60).keys()];
    const edges = fc.uniqueArray(
      fc.tuple(fc.nat(59), fc.nat(59)).filter(([a, b]) => a > b),
      { minLength: 90, selector: String },
    );
    await fc.assert(
      fc.asyncProperty(edges, fc.subarray(all, { minLength: 36, maxLength: 45 }), async (pairs, asked) => {
        const below = [];
        for (const a of all) below[a] = new Set(pairs.filter(([x]) => x === a).flatMap(([, b]) => [b, ...below[b]]));
        const nearest = (a) =>
          asked.filter((b) => below[a].has(b) && !asked.some((c) => below[a].has(c) && below[c].has(b)));
        const ids = (some) => some.map((at) => `p:${at}`);
        const engine = await engineOn(60, pairs);
        const { order, plan } = await engine.readingOrder({
          ids: ids(asked).reverse(),
          known: [],
          weeks: 3,
          hoursPerWeek: 9,
        });
        expect(order.map(({ after }) => after)).toEqual(asked.map((a) => ids(nearest(a))));
        const planned = plan.weeks.flatMap(({ papers }) => papers);
        expect([...planned, ...plan.leftOut].sort()).toEqual(ids(asked).sort());
        expect(planned).toEqual(
          expect.arrayContaining(order.flatMap(({ paper, after }) => (planned.includes(paper.id) ? after : []))),
        );
        expect(plan.hours).toBeGreaterThan(0);
        expect(plan.hours).toBeLessThanOrEqual(27);
      }),
      { numRuns: 5 },
    );
  });

  it('names a paper with the same references as related, and gives nearness by its formula', async () => {
    const engine = await engineOn(4, [
      [3, 0],
      [3, 1],
      [2, 0],
      [2, 1],
    ]);
    const answer = await engine.prerequisites({ of: { kind: 'paper', text: '', papers: ['p:3'] } });
    expect(answer).toMatchObject({
      basis: 'references',
      query: { ids: ['p:3'], relatedLimit: 10 },
      related: [{ paper: { id: 'p:2' } }],
    });
    expect(answer.prerequisites[0].relevance).toBeCloseTo(0.75);
    const { papers } = await engine.stemma({ ids: ['p:1'], direction: 'descendants' });
    expect(papers.find(({ paper }) => paper.id === 'p:3').nearness).toBeCloseTo(-0.024);
  });
});
