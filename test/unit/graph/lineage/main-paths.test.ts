import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { lineageAmong, lineageDag } from '../../../../graph/lineage/arrays/lineage-dag.ts';
import { atOnce } from '../../../../graph/lineage/arrays/steps.ts';
import { mainPaths } from '../../../../graph/lineage/main-path/main-paths.ts';
import type { Collection, SearchPathMethod } from '../../../../graph/lineage/main-path/search-path-count.ts';
import { withChains } from '../../../../graph/lineage/paths/between.ts';
import { longestPath } from '../../../../graph/lineage/paths/ranked-paths.ts';
import { chain, diamond, draw, randomDrawing, referenceSets } from '../../../support/graphs.ts';
import { papersBetween } from '../../../support/search-paths.ts';

const pathsOf = (dag: Collection, routes: number, method: SearchPathMethod = 'spc') =>
  atOnce(mainPaths(dag, method, routes));

describe('main paths of a graph', () => {
  it('come with the share of all search paths that run through each citation', () => {
    const found = pathsOf(lineageDag(draw(diamond).graph), 1);
    expect(found.main).toEqual([0, 1, 3]);
    expect(found.citations).toEqual([
      { citing: 1, cited: 0, share: 0.5 },
      { citing: 3, cited: 1, share: 0.5 },
    ]);
    expect(10 ** found.collection.log10Paths).toBeCloseTo(2, 9);
  });

  it('name the citation that each key route was grown from, and give each route once', () => {
    const { routes, critical } = pathsOf(lineageDag(draw(diamond).graph), 4);
    expect(routes).toEqual([
      { key: { citing: 1, cited: 0, share: 0.5 }, papers: [0, 1, 3] },
      { key: { citing: 2, cited: 0, share: 0.5 }, papers: [0, 2, 3] },
    ]);
    expect(critical).toEqual({ length: 2, papers: [0, 1, 2, 3] });
  });

  it('of a graph without citations are none', () => {
    const { graph } = draw({ papers: { a: 2000, b: 2001 }, citations: [] });
    expect(pathsOf(lineageDag(graph), 10)).toMatchObject({ main: [], routes: [], critical: { papers: [] } });
  });

  it('among some papers ignore all others', () => {
    const { graph } = draw(chain(9));
    expect(pathsOf(lineageAmong(graph, [2, 3, 4, 7, 8]), 1).main).toEqual([2, 3, 4]);
  });

  it('between two papers begin and end with them and stay among what lies between', () => {
    fc.assert(
      fc.property(
        randomDrawing({ maxPapers: 14, density: 4 }),
        fc.nat(),
        fc.nat(),
        fc.constantFrom('spc', 'splc', 'spnp'),
        (drawing, a, b, method) => {
          const { graph } = draw(drawing);
          const newer = a % graph.paperCount;
          const older = b % graph.paperCount;
          const dag = lineageAmong(graph, papersBetween(graph, newer, older));
          const found = pathsOf({ ...lineageDag(graph), between: [older, newer] }, 10, method);
          expect(found).toEqual(pathsOf(dag, 10, method));
          const { main, routes } = found;
          const between = new Set(papersBetween(graph, newer, older));
          expect(routes.length > 0).toBe((withChains(graph, newer, older, longestPath) ?? []).length > 1);
          const references = referenceSets(graph, 'lineage');
          for (const { papers } of routes.length === 0 ? [] : [...routes, { papers: main }]) {
            expect([papers[0], papers.at(-1)]).toEqual([older, newer]);
            papers.slice(1).forEach((citing, i) => {
              expect(references[citing]!.has(papers[i]!)).toBe(true);
            });
            expect(papers.every((paper) => between.has(paper))).toBe(true);
          }
        },
      ),
      { numRuns: 300 },
    );
  });
});
