/** What is known of a citation beyond who asserts it. */
import { expect, it } from 'vitest';
import type { Citation, Influence } from '../../../graph/model/citation.ts';
import { citation, collect, storedPaper } from '../../support/store-fixtures.ts';
import type { Current } from './harness.ts';

const papers = ['a', 'b', 'c'].map((id) => storedPaper(id));
const everything: Influence = {
  ...{ mentions: 3, where: ['introduction', 'design', 'design'], intents: ['background', 'methodology'] },
  ...{ influential: false, how: 'builds-on', takes: 'its quorums' },
  quote: { text: 'We build on its quorums [3].', source: 'pdf', page: 2 },
};
const told: Citation = { ...citation('a', 'b'), ...everything };
const citations = [told, citation('a', 'c'), { ...citation('b', 'c', ['s2']), mentions: 0, influential: true }];
const unchanged = { created: 0, updated: 0, removed: 0, unchanged: 0 };

export function influenceContract(use: Current): void {
  it('comes back in every field, wherever citations are read', async () => {
    const { store } = use();
    await store.apply({ papers, citations });
    expect(await collect(store.allCitations())).toEqual(citations);
    expect(await collect(store.influences())).toEqual([citations[0], citations[2]]);
    expect(await store.citationsAmong(['a', 'b', 'c'])).toEqual(citations);
    expect((await store.neighbours('a', 'references', { limit: 9 })).items).toEqual(citations.slice(0, 2));
    expect((await store.neighbours('c', 'citations', { limit: 9 })).items).toEqual(citations.slice(1));
  });

  it('counts as an update when it changes, and only then', async () => {
    const { store } = use();
    const { version } = await store.apply({ papers, citations });
    expect(await store.apply({ citations })).toMatchObject({ citations: { ...unchanged, unchanged: 3 }, version });
    const more = await store.apply({ citations: [{ ...told, mentions: 4 }, citations[1]!] });
    expect(more.citations).toEqual({ ...unchanged, updated: 1, unchanged: 1 });
    expect(more.version).toBeGreaterThan(version);
    const both = await store.apply({ citations: [{ ...told, sources: ['dblp'] }] });
    expect(both.citations).toEqual({ ...unchanged, updated: 1 });
  });

  it('is replaced whole, and goes when nothing is known any more', async () => {
    const { store } = use();
    await store.apply({ papers, citations });
    await store.apply({ citations: [{ ...citation('a', 'b'), how: 'answers' }] });
    expect(await store.citationsAmong(['a', 'b'])).toEqual([{ ...citation('a', 'b'), how: 'answers' }]);
    expect((await store.apply({ citations: [citation('a', 'b')] })).citations).toEqual({ ...unchanged, updated: 1 });
    expect(await store.citationsAmong(['a', 'b'])).toEqual([citation('a', 'b')]);
    expect(await store.citationsAmong(['b', 'c'])).toEqual([citations[2]]);
  });

  it('goes with its citation, and does not come back with it', async () => {
    const { store } = use();
    await store.apply({ papers, citations });
    await store.apply({ whole: [told.citing] });
    await store.apply({ removePapers: ['c'] });
    await store.apply({ papers, citations: citations.map(({ citing, cited }) => citation(citing, cited)) });
    expect(await collect(store.allCitations())).toEqual(citations.map(({ citing, cited }) => citation(citing, cited)));
  });
}
