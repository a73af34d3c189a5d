import fc from 'fast-check';
import { expect, it } from 'vitest';
import { atOnce } from '../../../../graph/lineage/arrays/steps.ts';
import { buildGraph } from '../../../../graph/lineage/loading/build-graph.ts';
import { changeGraph } from '../../../../graph/lineage/loading/change-graph.ts';
import { withoutHashTables } from '../../../support/hash-tables.ts';

interface Paper {
  readonly id: string;
  readonly year: number | null;
  readonly publishedOn: string | null;
  readonly stub: boolean;
  readonly cites: readonly string[];
}

/** Few years make cycles and ties; many make long chains that a change shifts. */
function histories(ids: number, years: number, references: number) {
  const id = fc.nat(ids).map((number) => `p${number}`);
  const date = fc
    .tuple(
      fc.option(fc.integer({ min: 2000, max: 2000 + years })),
      fc.constantFrom('', '', '', '-03', '-07', '-07-02', '-07-20'),
    )
    .map(([year, rest]) => ({ year, publishedOn: year === null || rest === '' ? null : `${year}${rest}` }));
  const edit = fc.record({
    id,
    date,
    keepsDate: fc.boolean(),
    stub: fc.boolean(),
    cites: fc.array(id, { maxLength: references }),
  });
  const step = fc.record({ edits: fc.array(edit, { maxLength: 4 }), removed: fc.array(id, { maxLength: 1 }) });
  const first = fc.record({ edits: fc.array(edit, { minLength: ids, maxLength: 2 * ids }), removed: fc.constant([]) });
  return fc.tuple(first, fc.array(step, { minLength: 1, maxLength: 5 })).map(([one, others]) => [one, ...others]);
}

function built(papers: ReadonlyMap<string, Paper>) {
  const handles = new Map([...papers.keys()].map((id, handle) => [id, handle]));
  const rows = [...papers.values()].map((paper, handle) => {
    return { ...paper, handle, references: paper.cites.flatMap((cited) => handles.get(cited) ?? []) };
  });
  return buildGraph(rows).graph;
}

it.each([
  [8, 0, 3],
  [12, 2, 2],
  [40, 1, 1],
  [40, 3, 2],
  [60, 20, 4],
])('gives the graph that is built from all papers: %i ids, %i years apart, %i references', (...sizes) => {
  fc.assert(
    fc.property(histories(...sizes), (steps) => {
      const papers = new Map<string, Paper>();
      let graph = built(papers);
      for (const { edits, removed } of steps) {
        for (const { date, keepsDate, ...edit } of edits)
          papers.set(edit.id, { ...date, ...(keepsDate && papers.get(edit.id)), ...edit });
        for (const id of removed) papers.delete(id);
        const ids = new Set([...edits.map(({ id }) => id), ...removed]);
        const all = [...papers.values()].flatMap(({ id, cites }) => cites.map((cited) => ({ citing: id, cited })));
        const { ids: formerIds } = graph;
        const change = {
          touched: new Set([...ids].flatMap((id) => formerIds.numberOf(id) ?? [])),
          papers: [...ids].flatMap((id) => papers.get(id) ?? []),
          citations: all.filter(({ citing, cited }) => ids.has(citing) || ids.has(cited)),
        };
        graph = atOnce(changeGraph(graph, change)).graph;
        expect(withoutHashTables(graph)).toEqual(withoutHashTables(built(papers)));
      }
    }),
    { numRuns: 60 },
  );
});
