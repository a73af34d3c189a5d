import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { writeWhole } from '../../../../graph/files/write-whole.ts';
import { withDecision } from '../../../../ingest/library/decisions/decisions-edit.ts';
import { findDecisions } from '../../../../ingest/library/decisions/decisions-file.ts';
import type { Stores } from '../../../../ingest/library/stores.ts';
import { ingest } from '../../../../ingest/pipeline/ingest.ts';
import { identifierList, type ListText, postedList } from '../../../../ingest/pipeline/list-input.ts';
import { settle } from '../../../../ingest/pipeline/review/settle.ts';
import { bibliographyOf } from '../../../../ingest/sources/bibliography/bibliography-source.ts';
import type { MetadataSource } from '../../../../ingest/sources/metadata-source.ts';
import { contentsOf } from '../../../support/library-contents.ts';
import { smallBibliography, smallList, smallPapers } from '../../../support/small-bibliography.ts';
import { collect } from '../../../support/store-fixtures.ts';
import { temporaryFolder, temporaryStores } from '../../../support/temporary-store.ts';

const list: ListText = { origin: '/lists/consensus.md', name: 'consensus.md', text: smallList };
const none = { lists: [], collections: [], sources: [] };

/** A source that does something else while it is asked. */
function meanwhile(act: () => Promise<unknown>): MetadataSource {
  const source = smallBibliography();
  let hasActed = false;
  return {
    ...source,
    lookUp: async (keys) => {
      if (!hasActed) {
        hasActed = true;
        await act();
      }
      return source.lookUp(keys);
    },
  };
}

async function entriesIn(store: Stores) {
  const contents = store.library.lists.find('consensus');
  return contents!.entries.map(({ text, status, papers }) => ({ text, status, papers }));
}

describe('ingesting a list', () => {
  it('finds its papers in a source, follows their references, and accounts for every entry', async () => {
    const store = await temporaryStores();
    const report = await ingest(store, { ...none, lists: [list], sources: [smallBibliography()] });
    expect(report.lists[0]).toMatchObject({
      id: 'consensus',
      entries: 6,
      scholarly: 5,
      matched: 4,
      unresolved: 1,
      notAPaper: 1,
    });
    const entries = await entriesIn(store);
    expect(entries.map(({ status }) => status)).toEqual([
      'matched',
      'matched',
      'matched',
      'matched',
      'unresolved',
      'not-a-paper',
    ]);
    // Raft by its link, Paxos by title, Gray's notes as a stub that references know, the last by its own identifier.
    const papers = await store.graph.papers(entries.flatMap(({ papers: ids }) => ids));
    expect([...papers.values()].map(({ status }) => status)).toEqual(['full', 'full', 'stub', 'stub']);
    expect(entries[3]!.papers).toEqual(['arxiv:1408.5962']);
    // Only what the list names has a record; the rest of the source is not imported.
    expect(store.library.evidence.keysFrom('small:')).toEqual(['small:parliament', 'small:raft']);
    expect(await store.graph.stats()).toMatchObject({ full: 2, lists: 1 });
  });

  it('a citation carries the names of all sources that assert it', async () => {
    const store = await temporaryStores();
    const second = smallPapers.map((paper) => ({
      ...paper,
      record: { ...paper.record, source: 'other', key: paper.record.key.replace('small:', 'other:') },
      references: paper.references.map((reference) => ({
        ...reference,
        record: reference.record.replace('small:', 'other:'),
      })),
    }));
    await ingest(store, { ...none, collections: [smallBibliography(), smallBibliography('other', second)] });
    const citations = await collect(store.graph.allCitations());
    expect(citations.length).toBeGreaterThan(10);
    for (const { sources } of citations) expect(sources).toEqual(['other', 'small']);
    expect((await store.graph.stats()).full).toBe(smallPapers.length);
  });
});

describe('ingesting again', () => {
  it('the same inputs change nothing, not even the change counter', async () => {
    const store = await temporaryStores();
    const request = { ...none, lists: [list], collections: [smallBibliography()] };
    await ingest(store, request);
    const version = await store.graph.version();
    const report = await ingest(store, request);
    expect(report.changed).toEqual({ papers: 0, citations: 0, removedPapers: 0 });
    expect(await store.graph.version()).toBe(version);
  });

  it('in another order, or at once, the store holds the same', async () => {
    const [listFirst, collectionFirst, together] = [
      await temporaryStores(),
      await temporaryStores(),
      await temporaryStores(),
    ];
    const collection = { ...none, collections: [smallBibliography()] };
    const reading = { ...none, lists: [list], sources: [smallBibliography()] };
    await ingest(listFirst, reading);
    await ingest(listFirst, collection);
    await ingest(collectionFirst, collection);
    await ingest(collectionFirst, reading);
    await ingest(together, { ...reading, ...collection, lists: [list], sources: [smallBibliography()] });
    const expected = await contentsOf(together);
    expect(await contentsOf(collectionFirst)).toEqual(expected);
    // The first ingest knew Raft's link from the source; later ones know what the source told then.
    expect({ ...(await contentsOf(listFirst)), lists: null }).toEqual({ ...expected, lists: null });
    expect(await entriesIn(listFirst)).toEqual(await entriesIn(together));
  });

  it('a stub becomes full when its paper arrives; its former id still leads to it', async () => {
    const store = await temporaryStores();
    await ingest(store, {
      ...none,
      collections: [
        smallBibliography(
          'small',
          smallPapers.filter(({ record }) => record.key === 'small:simple'),
        ),
      ],
    });
    const stub = (await collect(store.graph.allPapers())).find(({ title }) => /parliament/i.test(title))!;
    expect(stub).toMatchObject({ status: 'stub' });
    await ingest(store, { ...none, collections: [smallBibliography()] });
    const now = (await store.graph.papers([stub.id])).get(stub.id)!;
    expect(now).toMatchObject({ id: 'doi:10.1145/279227.279229', status: 'full' });
    expect((await collect(store.graph.allPapers())).some(({ id }) => id === stub.id)).toBe(false);
  });

  it('an edited list changes only what changed', async () => {
    const store = await temporaryStores();
    const collections = [smallBibliography()];
    await ingest(store, { ...none, lists: [list], collections });
    const before = await contentsOf(store);
    const edited = {
      ...list,
      text: smallList.replace(/- \[Model Checking.*\n/, '').replace('A paper that nobody', 'Another that nobody'),
    };
    const report = await ingest(store, { ...none, lists: [edited], collections });
    expect(report.changed).toEqual({ papers: 0, citations: 0, removedPapers: 1 });
    const after = await contentsOf(store);
    expect(after.citations).toEqual(before.citations);
    expect(after.papers).toEqual(before.papers.filter(({ id }) => id !== 'arxiv:1408.5962'));
    expect((await entriesIn(store)).length).toBe(5);
  });

  it('an edited line changes its list and the works that the line brings, and no other', async () => {
    const stores = await temporaryStores();
    const reading = { ...none, sources: [smallBibliography()] };
    const second = {
      origin: '/second.md',
      name: 'second.md',
      text: '# Second\n\n- [Chubby](http://example.org/c.pdf)',
    };
    await ingest(stores, { ...reading, lists: [list, second] });
    const since = async (change: () => Promise<unknown>) => {
      const before = stores.library.notes.state().change;
      const noted = vi.spyOn(stores.library.notes, 'since');
      await change();
      const [result] = noted.mock.results;
      noted.mockRestore();
      return { before, changes: result?.value as ReturnType<typeof stores.library.notes.since> };
    };
    const text = `${smallList}- [The Byzantine Generals Problem](http://example.org/byzantine.pdf)\n`;
    const { changes } = await since(() => ingest(stores, { ...reading, lists: [{ ...list, text }] }));
    expect(changes!.lists).toEqual(['consensus']);
    expect(changes!.papers).toContain('doi:10.1145/357172.357176');
    expect(changes!.papers.length).toBeLessThan(5);
    const spaced = text.replace('# Consensus', '# Consensus\n\n');
    const again = await since(() => ingest(stores, { ...reading, lists: [{ ...list, text: spaced }] }));
    expect(again.changes).toEqual({ moves: [], papers: [], lists: ['consensus'], lines: [] });
  });

  it('a list keeps its id and decisions when another of the same title is added', async () => {
    const [z, a] = ['z.md', 'a.md'].map((name) => ({ origin: `/lists/${name}`, name, text: smallList }));
    const decisions = JSON.stringify({ version: 1, list: 'consensus', entries: {} });
    const stores = await temporaryStores();
    const ids = () => stores.library.lists.all().map(({ id, origin }) => [id, origin]);
    await ingest(stores, { ...none, lists: [{ ...z, decisions }] });
    await ingest(stores, { ...none, lists: [a] });
    expect(ids()).toEqual([
      ['a', a.origin],
      ['consensus', z.origin],
    ]);
    expect([...stores.library.lists.decisions()]).toEqual([['consensus', decisions]]);
    await ingest(stores, { ...none, removeLists: ['consensus'] });
    await ingest(stores, { ...none, lists: [a] });
    expect(ids()).toEqual([['a', a.origin]]);
  });

  it('lists whose names differ in a sign or after sixty letters are different lists, with ids that say so', async () => {
    const store = await temporaryStores();
    const long = 'Papers that everybody who works on distributed systems should have read by';
    const names = ['C++', 'C#', `${long} 2023`, `${long} 2024`];
    for (const name of names) {
      await ingest(store, { ...none, lists: [await postedList({ name, text: '- Paxos Made Simple' })] });
      await ingest(store, { ...none, lists: [{ origin: '-', name: '-', text: `# ${name}\n\n- Paxos Made Simple` }] });
    }
    const lists = await store.graph.lists();
    expect(lists.map(({ title }) => title).sort()).toEqual([...names, ...names].sort());
    expect(lists.map(({ id }) => id)).toEqual(expect.arrayContaining(['c-plus-plus', 'c-sharp']));
  });

  it('the bundled list has its id whoever else bears its title', async () => {
    const store = await temporaryStores();
    const named = {
      origin: '/a/mine.md',
      name: 'mine.md',
      text: '# Distributed systems\n\n- [A title of a paper](x.pdf)',
    };
    await ingest(store, { ...none, lists: [named] });
    await ingest(store, { ...none, lists: [{ ...named, origin: 'bundled:distributed-systems' }] });
    expect((await store.graph.lists()).map(({ id }) => id)).toEqual(['distributed-systems', 'mine']);
  });

  it('a list that is not given is read in its own format, and keeps what its own sources told', async () => {
    const store = await temporaryStores();
    const text: ListText = { origin: '/x/plain.md', name: 'plain.md', text: 'Paxos Made Simple\n', format: 'text' };
    await ingest(store, { ...none, lists: [text, list], sources: [smallBibliography()] });
    const before = await contentsOf(store);
    const other = { origin: '/other.md', name: 'other.md', text: '# Other\n\n- A line' };
    const unnamed = bibliographyOf(smallPapers, { name: 'small', names: false });
    const report = await ingest(store, { ...none, lists: [other], sources: [unnamed] });
    expect(report.changed).toEqual({ papers: 0, citations: 0, removedPapers: 0 });
    expect(store.library.lists.find('plain')).toEqual(before.lists.find((one) => one!.list.id === 'plain'));
    expect(store.library.lists.find('consensus')).toEqual(before.lists.find((one) => one!.list.id === 'consensus'));
  });

  it('a source of one run says nothing of the lists of another', async () => {
    const store = await temporaryStores();
    const named = { origin: '/n.md', name: 'n.md', text: '# Names\n\n- [Chubby](http://example.org/chubby.pdf)' };
    await ingest(store, { ...none, lists: [named] });
    await ingest(store, { ...none, lists: [list], sources: [smallBibliography()] });
    expect(store.library.lists.find('names')!.entries.map(({ status }) => status)).toEqual(['unresolved']);
    await ingest(store, { ...none, lists: [named], sources: [smallBibliography()] });
    expect(store.library.lists.find('names')!.entries.map(({ status }) => status)).toEqual(['matched']);
  });

  it('identifiers add up to one list, in whatever order they came', async () => {
    const [first, second] = [await temporaryStores(), await temporaryStores()];
    const keys = ['doi:10.1145/279227.279229', 'arxiv:1408.5962'];
    for (const key of keys)
      await ingest(first, { ...none, lists: [identifierList([key])], sources: [smallBibliography()] });
    for (const key of keys.toReversed())
      await ingest(second, { ...none, lists: [identifierList([key])], sources: [smallBibliography()] });
    expect(first.library.lists.find('papers-by-identifier')!.entries.map(({ papers }) => papers)).toEqual([
      ['arxiv:1408.5962'],
      ['doi:10.1145/279227.279229'],
    ]);
    expect(await contentsOf(first)).toEqual(await contentsOf(second));
  });

  it('a list that is removed takes along what only it prints', async () => {
    const [store, never] = [await temporaryStores(), await temporaryStores()];
    const collecting = { ...none, collections: [smallBibliography()] };
    await ingest(never, collecting);
    await ingest(store, { ...collecting, lists: [list] });
    const report = await ingest(store, { ...none, removeLists: ['consensus'] });
    expect(report.changed.removedPapers).toBe(1);
    expect(await contentsOf(store)).toEqual(await contentsOf(never));
  });
});

describe('an ingest that is broken off, or not alone', () => {
  const reading = { ...none, lists: [list], sources: [smallBibliography()] };
  const collecting = { ...none, collections: [smallBibliography()] };

  it('leaves the store as it was when it fails in the middle', async () => {
    const store = await temporaryStores();
    await ingest(store, collecting);
    const before = { ...(await contentsOf(store)), version: await store.graph.version() };
    const controller = new AbortController();
    const onEvent = ({ type, ...event }: { type: string; stage?: string }) => {
      // Within the transaction, before anything is written.
      if (type === 'stage' && event.stage === 'merge') controller.abort(new Error('pulled the plug'));
    };
    const broken = ingest(store, reading, { onEvent, signal: controller.signal });
    await expect(broken).rejects.toThrow('pulled the plug');
    expect({ ...(await contentsOf(store)), version: await store.graph.version() }).toEqual(before);
  });

  it('several at once end in the same graph as one after the other', async () => {
    const [alone, shared] = [await temporaryStores(), await temporaryStores()];
    await ingest(alone, reading);
    await ingest(alone, collecting);
    await Promise.all([ingest(shared, reading), ingest(shared, collecting)]);
    expect({ ...(await contentsOf(shared)), lists: null }).toEqual({ ...(await contentsOf(alone)), lists: null });
  });

  it('keeps a list that another ingest brought while its sources were asked', async () => {
    const store = await temporaryStores();
    await ingest(store, reading);
    const other = { origin: '/other.md', name: 'other.md', text: '# Other\n\n- [Raft](r.pdf)' };
    const source = meanwhile(() => ingest(store, { ...none, lists: [other] }));
    await ingest(store, { ...reading, sources: [source] });
    expect((await store.graph.lists()).map(({ id }) => id)).toEqual(['consensus', 'other']);
  });
});

describe('a person’s decisions', () => {
  const key = async (store: Stores, text: RegExp) =>
    store.library.lists.find('consensus')!.entries.find((entry) => text.test(entry.text))!.key;

  it('hold for the entry, survive a re-ingest without the file, and are gone when it is taken away', async () => {
    const store = await temporaryStores();
    const request = { ...none, lists: [list], collections: [smallBibliography()] };
    await ingest(store, request);
    const decisions = JSON.stringify({
      version: 1,
      entries: {
        [await key(store, /nobody knows/)]: { papers: ['10.1145/359545.359563'.replace(/^/, 'doi:')] },
        [await key(store, /Raft/)]: { notAPaper: true },
      },
    });
    const status = async () => (await entriesIn(store)).map(({ status: is, papers }) => `${is} ${papers.join()}`);
    await ingest(store, { ...request, lists: [{ ...list, decisions }] });
    expect((await status())[4]).toBe('matched doi:10.1145/359545.359563');
    expect((await status())[0]).toBe('not-a-paper ');
    await ingest(store, request);
    expect((await status())[4]).toBe('matched doi:10.1145/359545.359563');
    await ingest(store, { ...request, lists: [{ ...list, decisions: null }] });
    expect((await status())[4]).toBe('unresolved ');
    await ingest(store, { ...none, lists: [{ origin: '/other.md', name: 'other.md', text: '# Other\n\n- A line' }] });
    expect((await status())[4]).toBe('unresolved ');
  });

  it('that are made while the list is ingested hold afterwards, in file and store', async () => {
    const [store, home, folder] = [await temporaryStores(), await temporaryFolder(), await temporaryFolder()];
    const here = { ...list, origin: join(folder, 'consensus.md') };
    await writeFile(here.origin, smallList);
    const request = { ...none, home, lists: [here] };
    await ingest(store, { ...request, sources: [smallBibliography()] });
    const { list: stored, entries } = store.library.lists.find('consensus')!;
    const decide = async () => {
      const { path, json } = await findDecisions(stored, home);
      const { key, text } = entries[0]!;
      await writeWhole(path, withDecision(json, stored.id, { kind: 'not-a-paper', key, text }, '2026-01-31'));
      expect(await settle(store, stored.id, () => findDecisions(stored, home))).toHaveLength(1);
    };
    await ingest(store, { ...request, sources: [meanwhile(decide)] });
    expect(store.library.lists.find('consensus')!.entries[0]).toMatchObject({
      status: 'not-a-paper',
      decidedBy: 'person',
    });
    expect(store.library.lists.decisions().get('consensus')).toContain('notAPaper');
  });

  it.each([
    ['not JSON', '{', /not JSON/],
    ['of another version', '{"version": 2}', /expected "version": 1, found 2/],
    [
      'with papers that are no list',
      '{"version": 1, "entries": {"k": {"papers": "x"}}}',
      /entry "k": expected "papers" to be a list/,
    ],
    ['with an entry that is none', '{"version": 1, "entries": {"k": null}}', /entry "k": expected a JSON object/],
    ['with entries in a list', '{"version": 1, "entries": ["k"]}', /"entries" must be a JSON object/],
    ['with a word for a yes', '{"version": 1, "entries": {"k": {"notAPaper": "yes"}}}', /to be true or false/],
    ['with pairs that are none', '{"version": 1, "same": [["a"]]}', /"same": expected a list of pairs/],
  ])('a file %s is refused, and the store is as it was', async (_name, decisions, message) => {
    const store = await temporaryStores();
    await ingest(store, { ...none, collections: [smallBibliography()] });
    const version = await store.graph.version();
    await expect(ingest(store, { ...none, lists: [{ ...list, decisions }] })).rejects.toThrow(message);
    expect(await store.graph.version()).toBe(version);
  });
});
