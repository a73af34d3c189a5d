/** Reading lists with their entries, and systems. */
import { expect, it } from 'vitest';
import type { System } from '../../../graph/model/system.ts';
import type { ListContents } from '../../../graph/store/graph-store.ts';
import { graphList, listLine, storedPaper } from '../../support/store-fixtures.ts';
import type { Current } from './harness.ts';

const papers = ['paxos', 'raft', 'dynamo'].map((id) => storedPaper(id));

const systems: ListContents = {
  list: graphList('systems', 'https://example.org/list.md'),
  entries: [
    listLine(1, ['paxos'], { section: [], prose: 'The classic.' }),
    listLine(2, ['raft', 'paxos'], { parent: 'entry 1#00000000', kind: 'thesis', decidedBy: 'person' }),
    listLine(3, [], { kind: 'video', status: 'not-a-paper', links: [] }),
    listLine(4, [], { status: 'ambiguous', confidence: 0.4 }),
    listLine(5, []),
  ],
};
const algorithms: ListContents = {
  list: graphList('algorithms'),
  entries: [listLine(1, ['paxos'])],
};

export function listContract(use: Current): void {
  it('gives a list back with entries in their order', async () => {
    const { store } = use();
    await store.apply({ papers, lists: [systems, algorithms] });
    expect(await store.list('systems')).toEqual(systems);
    expect(await store.list('algorithms')).toEqual(algorithms);
    expect(await store.list('nothing')).toBeUndefined();
  });

  it('sums up each list, by id', async () => {
    const { store } = use();
    await store.apply({ papers, lists: [systems, algorithms] });
    const counts = { entries: 5, scholarly: 4, matched: 2, ambiguous: 1, unresolved: 1, notAPaper: 1 };
    expect(await store.lists()).toEqual([
      {
        id: 'algorithms',
        title: 'List algorithms',
        url: null,
        entries: 1,
        scholarly: 1,
        matched: 1,
        ambiguous: 0,
        unresolved: 0,
        notAPaper: 0,
      },
      { id: 'systems', title: 'List systems', url: 'https://example.org/list.md', ...counts },
    ]);
    expect((await store.stats()).lists).toBe(2);
  });

  it('knows which entries of which lists mean a paper', async () => {
    const { store } = use();
    await store.apply({ papers, lists: [systems, algorithms] });
    expect(await store.entriesFor('paxos')).toEqual([
      { list: 'algorithms', entry: algorithms.entries[0] },
      { list: 'systems', entry: systems.entries[0] },
      { list: 'systems', entry: systems.entries[1] },
    ]);
    expect(await store.entriesFor('dynamo')).toEqual([]);
  });

  it('replaces a list whole and finds the same list just so', async () => {
    const { store } = use();
    await store.apply({ papers, lists: [systems, algorithms] });
    await store.apply({ lists: [systems] });
    expect(await store.list('systems')).toEqual(systems);
    const shorter: ListContents = { list: systems.list, entries: [listLine(1, ['raft'])] };
    await store.apply({ lists: [shorter] });
    expect(await store.list('systems')).toEqual(shorter);
    expect((await store.entriesFor('paxos')).map(({ list }) => list)).toEqual(['algorithms']);
    expect((await store.lists()).map((list) => list.entries)).toEqual([1, 1]);
  });

  it('replaces single lines, with their papers and the counts of their list', async () => {
    const { store } = use();
    await store.apply({ papers, lists: [systems, algorithms] });
    const none = { ...systems.entries[0]!, status: 'not-a-paper', confidence: null, papers: [] } as const;
    const found = { ...systems.entries[3]!, status: 'matched', decidedBy: 'person', papers: ['dynamo'] } as const;
    await store.apply({
      lines: [
        { list: 'systems', position: 0, line: none },
        { list: 'systems', position: 3, line: found },
        { list: 'systems', position: 9, line: found },
        { list: 'nothing', position: 0, line: found },
      ],
    });
    expect(await store.list('systems')).toEqual({ ...systems, entries: systems.entries.with(0, none).with(3, found) });
    expect(await store.list('algorithms')).toEqual(algorithms);
    expect((await store.lists())[1]).toMatchObject({
      entries: 5,
      scholarly: 3,
      matched: 2,
      ambiguous: 0,
      notAPaper: 2,
    });
    expect(await store.entriesFor('dynamo')).toEqual([{ list: 'systems', entry: found }]);
    expect((await store.entriesFor('paxos')).map(({ entry }) => entry.order)).toEqual([1, 2]);
  });

  it('sees the change of a single word in an entry or the list', async () => {
    const { store } = use();
    await store.apply({ papers, lists: [systems] });
    const [first, ...rest] = systems.entries;
    for (const changed of [
      { ...systems, entries: [{ ...first!, prose: 'A classic.' }, ...rest] },
      { ...systems, list: { ...systems.list, title: 'Systems' } },
    ]) {
      await store.apply({ lists: [changed] });
      expect(await store.list('systems')).toEqual(changed);
    }
  });

  it('keeps the entries of a list when a paper goes', async () => {
    const { store } = use();
    await store.apply({ papers, lists: [systems] });
    await store.apply({ removePapers: ['paxos'] });
    expect(await store.list('systems')).toEqual(systems);
    expect(await store.entriesFor('paxos')).toHaveLength(2);
  });

  it('keeps two entries with the same words apart', async () => {
    const { store } = use();
    const twins = [listLine(1, ['raft'], { key: 'same#0' }), listLine(2, ['raft'], { key: 'same#0' })];
    await store.apply({ papers, lists: [{ ...algorithms, entries: twins }] });
    expect((await store.list('algorithms'))?.entries).toEqual(twins);
    expect(await store.entriesFor('raft')).toHaveLength(2);
  });

  it('removes a list with its entries; unknown ids are ignored', async () => {
    const { store } = use();
    await store.apply({ papers, lists: [systems, algorithms] });
    await store.apply({ removeLists: ['systems', 'nothing'] });
    expect(await store.list('systems')).toBeUndefined();
    expect((await store.entriesFor('raft')).length + (await store.entriesFor('dynamo')).length).toBe(0);
    expect((await store.lists()).map((list) => list.id)).toEqual(['algorithms']);
  });

  it('replaces all systems, and gives them by id as they came', async () => {
    const { store } = use();
    const etcd: System = {
      ...{ id: 'etcd', name: 'etcd', aliases: ['etcd3'], year: 2013, kind: 'key-value store', what: 'Keeps settings' },
      url: 'https://etcd.io/',
      paper: 'nobody',
      from: [
        { to: 'raft', how: 'implements', what: 'consensus', source: 'https://example.org/1' },
        { to: 'bbolt', how: 'uses', what: 'pages on disk', source: 'https://example.org/2' },
      ],
      partition: { of: 'paxos', side: 'consistent', why: 'a majority must agree', source: 'https://example.org/3' },
    };
    const bbolt: System = {
      ...{ id: 'bbolt', name: 'bbolt', aliases: [], year: null, kind: 'store', what: 'Pages' },
      url: null,
      from: [],
    };
    await store.apply({ papers, systems: [etcd, bbolt] });
    expect(await store.systems()).toEqual([bbolt, etcd]);
    await store.apply({ lists: [algorithms] });
    expect(await store.systems()).toEqual([bbolt, etcd]);
    await store.apply({ systems: [bbolt] });
    expect(await store.systems()).toEqual([bbolt]);
  });
}
