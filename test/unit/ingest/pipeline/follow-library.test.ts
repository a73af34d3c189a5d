/** A graph that follows the library step by step is the one that is filled from it at once. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { GraphStore } from '../../../../graph/store/graph-store.ts';
import type { Evidence } from '../../../../ingest/evidence.ts';
import { followLibrary } from '../../../../ingest/pipeline/follow-library.ts';
import type { Decided } from '../../../../ingest/works/merge/clusters.ts';
import { numberOf } from '../../../standin/seeded.ts';
import { decisions, evidence } from '../../../support/evidence-arbitrary.ts';
import { collect, storedPaper } from '../../../support/store-fixtures.ts';
import { temporaryLibrary, temporaryStore } from '../../../support/temporary-store.ts';

async function contentsOf(graph: GraphStore) {
  const papers = await collect(graph.allPapers());
  const aliases = await Promise.all(papers.map(async ({ id }) => [id, await graph.aliasesOf(id)]));
  return { papers, aliases, citations: await collect(graph.allCitations()) };
}

describe('a graph that follows the library', () => {
  it('is one that is filled anew, after anything came, went and was decided, with imported papers among it', async () => {
    await fc.assert(
      fc.asyncProperty(evidence, evidence, fc.array(decisions), fc.nat(), async (first, second, said, seed) => {
        const library = await temporaryLibrary();
        const graph = await temporaryStore();
        importSome(library);
        // Under the same keys the second replaces some of the first.
        const steps = [...toPieces(first, ''), ...toPieces(second, numberOf(seed, 0, 'key') < 0.5 ? '' : '-later')]
          .map((piece, at) => ({ piece, place: numberOf(seed, at, 'order') }))
          .sort((a, b) => a.place - b.place);
        let decided: Decided = { same: [], different: [] };
        for (const [at, { piece }] of steps.entries()) {
          const now = numberOf(seed, at, 'decide') < 0.3 ? (said[at % (said.length + 1)] ?? decided) : decided;
          const decidedIds = now === decided ? [] : idsIn(decided, now);
          library.evidence.write({ ...piece, decided: now, decidedIds });
          decided = now;
          if (numberOf(seed, at, 'follow') < 0.4) await followLibrary(library, graph);
        }
        const keys = steps.flatMap(({ piece }) => [
          ...piece.records.map(({ key }) => key),
          ...piece.references.map(({ record }) => record),
        ]);
        const gone = keys.filter((_, at) => numberOf(seed, at, 'gone') < 0.3);
        library.evidence.write({ records: [], references: [], removed: gone, decided });
        await followLibrary(library, graph);
        const fresh = await temporaryStore();
        await followLibrary(library, fresh);
        expect(await contentsOf(graph)).toEqual(await contentsOf(fresh));
      }),
      { numRuns: Number(process.env.STEMMA_ORDER_ROUNDS ?? 30) },
    );
  });

  it('has both papers when another ingest is stored while it is being filled', async () => {
    const [library, graph] = [await temporaryLibrary(), await temporaryStore()];
    const add = (name: string) => {
      const records = [
        {
          ...storedPaper(`doi:10.1/${name}`),
          key: name,
          source: 'test',
          title: `On the ${name} of snails`,
          identifiers: { doi: `10.1/${name}` },
        },
      ];
      library.evidence.write({ records, references: [], decided: { same: [], different: [] } });
    };
    add('shells');
    await followLibrary(library, graph, () => add('horns'));
    expect((await contentsOf(graph)).papers.map(({ id }) => id).sort()).toEqual(['doi:10.1/horns', 'doi:10.1/shells']);
  });
});

function idsIn(...decided: readonly Decided[]): string[] {
  return decided.flatMap(({ same, different }) => [...same, ...different].flat());
}

/** Papers that some evidence has too, by their DOI, and one that nobody else knows. */
function importSome({ imports, notes }: Awaited<ReturnType<typeof temporaryLibrary>>): void {
  const ids = ['doi:10.1/a', 'doi:10.1/b', 'ready:c'];
  const rows = ids.map((id) => imports.write(id, 'ready', storedPaper(id)).n);
  imports.cite(
    new Map([
      [rows[0]!, new Set([rows[1]!, rows[2]!])],
      [rows[2]!, new Set([rows[0]!])],
    ]),
  );
  notes.note({ papers: ids });
}

function toPieces({ records, references }: Evidence, ending: string): Evidence[] {
  return [
    ...records.map((record) => ({ records: [{ ...record, key: `${record.key}${ending}` }], references: [] })),
    ...references.map((reference) => ({
      records: [],
      references: [{ ...reference, record: `${reference.record}${ending}` }],
    })),
  ];
}
