import { expect, it } from 'vitest';
import { buildGraph } from '../../../../graph/lineage/loading/build-graph.ts';
import { corridor } from '../../../../graph/lineage/paths/corridor.ts';
import { randomNumbers } from '../../../bench/data/copying-model.ts';
import { papersBetween } from '../../../support/search-paths.ts';

it('finds the same papers between an older one and two newer ones as plain walks do', () => {
  const random = randomNumbers(3);
  const below = (bound: number) => Math.floor(random() * bound);
  const papers = Array.from({ length: 500 }, (_, paper) => paper);
  const { graph } = buildGraph(
    papers.map((handle) => ({
      handle,
      id: `p${handle}`,
      year: 1000 + handle,
      publishedOn: null,
      stub: false,
      references: [Math.max(0, handle - below(20)), Math.max(0, handle - below(90)), below(500)],
    })),
  );
  let found = 0;
  for (let round = 0; round < 300; round++) {
    const [older, newer] = [below(300), [below(500), below(500)]];
    const expected = new Set(newer.flatMap((end) => papersBetween(graph, end, older)));
    expect(new Set(papers.filter(corridor(graph, older, newer)))).toEqual(expected);
    found += expected.size;
  }
  expect(found).toBeGreaterThan(3000);
});
