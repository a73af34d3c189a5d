import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { followChanges } from '../../../../graph/engine/memory/follow-changes.ts';
import { readHeldGraph } from '../../../../graph/engine/memory/held-graph.ts';
import type { Citation } from '../../../../graph/model/citation.ts';
import type { StoredPaper } from '../../../../graph/model/paper.ts';
import type { GraphChanges, GraphStore } from '../../../../graph/store/graph-store.ts';
import { withoutHashTables } from '../../../support/hash-tables.ts';
import { storedPaper, storeWith } from './small-graph.ts';

const readAll = async (store: GraphStore) => readHeldGraph(store, await store.version());

const id = fc.integer({ min: 1, max: 14 }).map((number) => `title:${number}`);
const word = fc.oneof(
  fc.constantFrom('paxos', 'Paxos', 'clocks', 'logs:', 'tutorial', 'survey'),
  fc.stringMatching(/^[a-cé論]{2,3}$/),
);
const paper: fc.Arbitrary<StoredPaper> = fc
  .record({
    id,
    title: fc.array(word, { minLength: 1, maxLength: 4 }).map((words) => words.join(' ')),
    year: fc.option(fc.integer({ min: 2000, max: 2003 })),
    authors: fc.array(
      word.map((name) => ({ name: `A. ${name}` })),
      { maxLength: 2 },
    ),
    status: fc.constantFrom('full' as const, 'stub' as const),
    shortNames: fc.array(word, { maxLength: 1 }),
    notes: fc.option(fc.record({ adds: word, topics: fc.array(word, { maxLength: 2 }) }), { nil: undefined }),
  })
  .map(({ notes, ...fields }) => storedPaper({ ...fields, ...(notes === undefined ? {} : { notes }) }));
const citation: fc.Arbitrary<Citation> = fc
  .record({ citing: id, cited: id, mentions: fc.option(fc.nat(9), { nil: undefined }) })
  .map(({ mentions, ...ends }) => ({ ...ends, sources: ['test'], ...(mentions === undefined ? {} : { mentions }) }));
const papers = fc.uniqueArray(paper, { selector: (one) => one.id, maxLength: 6 });
const citations = fc.uniqueArray(citation, { selector: ({ citing, cited }) => `${citing} ${cited}`, maxLength: 25 });
const step = fc.record({
  moves: fc.array(fc.record({ from: id, to: id }), { maxLength: 1 }),
  removePapers: fc.array(id, { maxLength: 2 }),
  papers,
  whole: fc.array(id, { maxLength: 2 }),
  citations,
});

/** Citations of papers that are not there would be refused. */
async function withKnownEnds(
  store: GraphStore,
  { citations: all, ...changes }: Required<Pick<GraphChanges, 'citations'>>,
) {
  await store.apply(changes);
  const known = await store.resolve(all.flatMap(({ citing, cited }) => [citing, cited]));
  const isThere = (paper: string) => known.get(paper) === paper;
  await store.apply({ citations: all.filter(({ citing, cited }) => isThere(citing) && isThere(cited)) });
}

describe('what is held of a graph', () => {
  it('is after any changes what reading the whole store gives', async () => {
    await fc.assert(
      fc.asyncProperty(
        fc.uniqueArray(paper, { selector: (one) => one.id, minLength: 14, maxLength: 14 }),
        citations,
        fc.array(step, { minLength: 1, maxLength: 3 }),
        async (first, cited, steps) => {
          const store = await storeWith({ papers: first, citations: cited });
          const held = await readAll(store);
          for (const changes of steps) await withKnownEnds(store, changes);
          const followed = await followChanges(store, held, await store.version());
          const now = await readAll(store);
          expect(withoutHashTables(followed?.graph)).toEqual(withoutHashTables(now.graph));
          expect(withoutHashTables(followed?.known)).toEqual(withoutHashTables(now.known));
          await store.close();
        },
      ),
      { numRuns: 40 },
    );
  });

  it('keeps what is known of a citation whose paper is merged into another reference', async () => {
    const store = await storeWith({
      papers: ['a', 'b', 'c'].map((name) => storedPaper({ id: name })),
      citations: [
        { citing: 'c', cited: 'a', sources: ['test'], mentions: 5 },
        { citing: 'c', cited: 'b', sources: ['test'] },
      ],
    });
    const held = await readAll(store);
    const { version } = await store.apply({ moves: [{ from: 'a', to: 'b' }] });
    expect(withoutHashTables(await followChanges(store, held, version))).toEqual(
      withoutHashTables(await readAll(store)),
    );
  });

  it('is read whole when the store does not know what changed', async () => {
    const store = await storeWith({ papers: [storedPaper({ id: 'a' })] });
    const held = await readAll(store);
    await store.apply({ clear: true, papers: [storedPaper({ id: 'b' })] });
    expect(await followChanges(store, held, await store.version())).toBeNull();
  });
});
