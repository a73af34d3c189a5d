import { readdir, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { type Engine, type GraphStore, openEngine } from '../../../../graph/index.ts';
import { graphList, listLine } from '../../../support/store-fixtures.ts';
import {
  chubby,
  clocks,
  parliament,
  raft,
  smallGraph,
  storedPaper,
  storeWith,
  temporaryFolder,
} from './small-graph.ts';

const epaxos = storedPaper({ id: 'doi:10.1145/2517349.2517350', title: 'There Is More Consensus', year: 2013 });
const arrival = {
  papers: [epaxos],
  citations: [{ citing: epaxos.id, cited: parliament, sources: ['test'] }],
};

async function descendantsOf(engine: Engine, id: string): Promise<string[]> {
  const { papers } = await engine.lineage({ ids: [id], direction: 'descendants', depth: 'all' });
  return papers.map(({ paper }) => paper.id);
}

/** Counts how often the store's topology is read, and lets something happen in the middle of it. */
function watched(store: GraphStore, between: () => Promise<void> = async () => {}): { loads: number } {
  const watch = { loads: 0 };
  const read = store.topology.bind(store);
  store.topology = async function* () {
    watch.loads++;
    for await (const batch of read()) {
      await between();
      yield batch;
    }
  };
  return watch;
}

/** An engine with loaded arrays, whose next load cannot end before `release` is called. */
async function withHeldBackLoad() {
  const store = await storeWith(smallGraph);
  const engine = openEngine({ store });
  await engine.warmUp();
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  const markOf = store.markOf.bind(store);
  store.markOf = (version) => released.then(() => markOf(version));
  return { store, engine, release };
}

describe('during a change that the engine was told of', () => {
  it('questions do not wait for the new arrays, and the change ends only when these are loaded', async () => {
    const { store, engine, release } = await withHeldBackLoad();
    const before = await descendantsOf(engine, parliament);
    let isOver = false;
    const applied = store.apply(arrival);
    const change = engine.whileChanging(() => applied).finally(() => (isOver = true));
    await applied;
    expect(await descendantsOf(engine, parliament)).toEqual(before);
    expect(await engine.meanings('Paxos')).not.toEqual([]);
    expect(isOver).toBe(false);
    release();
    expect(await change).toBe(await applied);
    store.markOf = () => Promise.reject(new Error('Loaded again.'));
    expect(await descendantsOf(engine, parliament)).toContain(epaxos.id);
  });

  it('a question waits if it names a new paper or a paper was removed', async () => {
    const { store, engine, release } = await withHeldBackLoad();
    await engine.whileChanging(async () => {
      await store.apply({ ...arrival, removePapers: [raft] });
      const answers = Promise.all([descendantsOf(engine, epaxos.id), descendantsOf(engine, parliament)]);
      await setImmediate();
      release();
      const [ofNew, ofOld] = await answers;
      expect(ofNew).toEqual([]);
      expect(ofOld).toContain(epaxos.id);
      expect(ofOld).not.toContain(raft);
    });
  });

  it('what was stored before a failure is seen afterwards, and so are later changes', async () => {
    const { store, engine, release } = await withHeldBackLoad();
    release();
    const failing = () => store.apply(arrival).then(() => Promise.reject(new Error('Stopped.')));
    await expect(engine.whileChanging(failing)).rejects.toThrow('Stopped.');
    expect(await descendantsOf(engine, parliament)).toContain(epaxos.id);
    await store.apply({
      papers: [storedPaper({ id: 'later' })],
      citations: [{ ...arrival.citations[0]!, citing: 'later' }],
    });
    expect(await descendantsOf(engine, parliament)).toContain('later');
  });
});

describe('the arrays', () => {
  it('follow what another writer of the same file does', async () => {
    const folder = await temporaryFolder();
    const engine = openEngine({ store: await storeWith(smallGraph, { folder }) });
    expect(await descendantsOf(engine, parliament)).not.toContain(epaxos.id);
    const other = await storeWith({}, { folder });
    await other.apply(arrival);
    expect(await descendantsOf(engine, parliament)).toContain(epaxos.id);
    await other.apply({ removePapers: [raft] });
    expect(await descendantsOf(engine, parliament)).not.toContain(raft);
  });

  it('are loaded once for all questions that wait, and not again while nothing changes', async () => {
    const store = await storeWith(smallGraph);
    const watch = watched(store);
    const engine = openEngine({ store });
    await Promise.all(Array.from({ length: 20 }, () => descendantsOf(engine, clocks)));
    await descendantsOf(engine, clocks);
    expect(watch.loads).toBe(1);
  });

  it('stay when only a list changes', async () => {
    const store = await storeWith(smallGraph);
    const watch = watched(store);
    const engine = openEngine({ store });
    const first = await engine.clusters({ stubs: true });
    await store.apply({ lists: [{ list: graphList('systems'), entries: [] }], systems: [] });
    expect(await engine.clusters({ stubs: true })).toBe(first);
    expect(watch.loads).toBe(1);
  });

  it('give way to a list that names known papers only', async () => {
    const store = await storeWith(smallGraph);
    const engine = openEngine({ store });
    const isListed = async () => (await engine.stemma({ ids: [clocks], direction: 'descendants' })).roots[0].listed;
    expect(await isListed()).toBe(false);
    const entries = [listLine(0, [clocks])];
    await store.apply({ lists: [{ list: graphList('time'), entries }], origin: { library: 'a', change: 1 } });
    expect(await isListed()).toBe(true);
  });

  it('of a store that changes while they load are never answered from by whoever saw the change', async () => {
    const store = await storeWith(smallGraph);
    let changed = false;
    watched(store, async () => {
      if (changed) return;
      changed = true;
      await store.apply(arrival);
    });
    const engine = openEngine({ store });
    expect(await descendantsOf(engine, parliament)).toContain(epaxos.id);
  });

  it('are loaded a few times at most for a question about systems, however often the store changes', async () => {
    const store = await storeWith(smallGraph);
    const systems = Array.from({ length: 30 }, (_, at) => ({
      ...{ id: `s${at}`, name: `S${at}`, aliases: [], year: null, kind: '', what: '', url: null, from: [] },
      paper: `A missing title ${at}`,
    }));
    const engine = openEngine({ store, systems });
    await engine.warmUp();
    let loads = 0;
    const changedSince = store.changedSince.bind(store);
    store.changedSince = async (version) => {
      await store.apply({ papers: [storedPaper({ id: `new${loads++}` })] });
      return changedSince(version);
    };
    await store.apply(arrival);
    await engine.systems({ text: 'Raft', kind: 'paper', papers: [raft] });
    expect(loads).toBeLessThanOrEqual(3);
  });

  it('that fail to load are loaded again by the next question', async () => {
    const store = await storeWith(smallGraph);
    let failing = true;
    watched(store, async () => {
      if (failing) throw new Error('the disk is gone');
    });
    const engine = openEngine({ store });
    await expect(descendantsOf(engine, parliament)).rejects.toThrow('the disk is gone');
    failing = false;
    expect(await descendantsOf(engine, parliament)).toContain(chubby);
  });

  it('answer for a merged paper under its former id', async () => {
    const store = await storeWith(smallGraph);
    const engine = openEngine({ store });
    await descendantsOf(engine, chubby);
    await store.apply({
      removePapers: [chubby],
      papers: [storedPaper({ id: 'doi:10.1/chubby', year: 2006 })],
      aliases: [{ alias: chubby, paper: 'doi:10.1/chubby' }],
      citations: [{ citing: raft, cited: 'doi:10.1/chubby', sources: ['test'] }],
    });
    expect(await descendantsOf(engine, chubby)).toEqual([raft]);
  });
});

describe('the snapshot', () => {
  async function snapshotIn(folder: string): Promise<string> {
    const [name, ...others] = (await readdir(folder)).filter((file) => file.includes('.snapshot'));
    expect(others).toEqual([]);
    return join(folder, name!);
  }

  async function written(): Promise<{ folder: string; file: string }> {
    const folder = await temporaryFolder();
    const engine = openEngine({ store: await storeWith(smallGraph, { folder }), snapshotDir: folder });
    await engine.warmUp();
    await engine.close();
    return { folder, file: await snapshotIn(folder) };
  }

  async function reopened(folder: string): Promise<{ engine: Engine; loads: () => number; warnings: string[] }> {
    const store = await storeWith({}, { folder });
    const watch = watched(store);
    const warnings: string[] = [];
    const engine = openEngine({ store, snapshotDir: folder, onWarning: (message) => warnings.push(message) });
    return { engine, loads: () => watch.loads, warnings };
  }

  it('spares the next start reading the store, and gives the same answers', async () => {
    const { folder } = await written();
    const { engine, loads, warnings } = await reopened(folder);
    expect((await descendantsOf(engine, clocks)).length).toBe(5);
    expect(loads()).toBe(0);
    expect(warnings).toEqual([]);
    await engine.close();
  });

  it('that is older than the store is brought up to date with the changes since, and replaced', async () => {
    const { folder, file } = await written();
    const before = await readFile(file);
    await (await storeWith({}, { folder })).apply(arrival);
    const { engine, loads } = await reopened(folder);
    expect(await descendantsOf(engine, parliament)).toContain(epaxos.id);
    expect(loads()).toBe(0);
    await engine.close();
    expect((await readFile(file)).equals(before)).toBe(false);
  });

  it('is no base for the changes of another database that took its place, though all counts agree', async () => {
    const { folder } = await written();
    for (const name of await readdir(folder)) if (!name.endsWith('.snapshot')) await rm(join(folder, name));
    await (await storeWith(smallGraph, { folder })).apply(arrival);
    const { engine, loads } = await reopened(folder);
    await engine.warmUp();
    expect(loads()).toBe(1);
    await engine.close();
  });

  it.each([
    ['cut short', async (file: string) => truncate(file, 200)],
    ['cut in the middle', async (file: string) => truncate(file, 1024)],
    ['emptied', async (file: string) => truncate(file, 0)],
    ['of another kind', async (file: string) => writeFile(file, 'no snapshot at all'.repeat(100))],
    [
      'altered by one bit',
      async (file: string) => {
        const bytes = await readFile(file);
        bytes[bytes.length - 100]! ^= 1;
        bytes[700]! ^= 1;
        await writeFile(file, bytes);
      },
    ],
  ])('that is %s is never believed', async (_, damage) => {
    const { folder, file } = await written();
    await damage(file);
    const { engine, loads } = await reopened(folder);
    expect((await descendantsOf(engine, clocks)).length).toBe(5);
    expect(loads()).toBe(1);
    await engine.close();
  });

  it('of another database of the same age in the same place is not believed', async () => {
    const { file } = await written();
    const folder = await temporaryFolder();
    const store = await storeWith({ papers: [storedPaper({ id: 'x' }), storedPaper({ id: 'y' })] }, { folder });
    const first = openEngine({ store, snapshotDir: folder });
    await first.warmUp();
    await first.close();
    await writeFile(await snapshotIn(folder), await readFile(file));
    const { engine } = await reopened(folder);
    expect(await descendantsOf(engine, 'x')).toEqual([]);
    await engine.close();
  });

  it('holds what is known of papers too, and is replaced with a warning when it is damaged', async () => {
    const { folder, file } = await written();
    const of = { text: 'Raft', kind: 'paper', papers: [raft] } as const;
    const planned = async () => {
      const { engine, warnings } = await reopened(folder);
      let reads = 0;
      const read = engine.store.allPapers.bind(engine.store);
      engine.store.allPapers = () => {
        reads++;
        return read();
      };
      const plan = await engine.plan({ of });
      await engine.close();
      return { plan, reads, warnings };
    };
    const kept = await planned();
    expect(kept).toMatchObject({ reads: 0, warnings: [] });
    const bytes = await readFile(file);
    bytes[bytes.length >> 1]! ^= 1;
    await writeFile(file, bytes);
    expect(await planned()).toEqual({ ...kept, reads: 1, warnings: [expect.stringContaining('checksum')] });
    expect(await planned()).toEqual(kept);
  });

  it('that cannot be written is a warning, and the answer comes all the same', async () => {
    const folder = await temporaryFolder();
    const blocked = join(folder, 'file');
    await writeFile(blocked, '');
    const warnings: string[] = [];
    const engine = openEngine({
      store: await storeWith(smallGraph),
      snapshotDir: blocked,
      onWarning: (message) => warnings.push(message),
    });
    expect((await descendantsOf(engine, clocks)).length).toBe(5);
    await engine.close();
    expect(warnings.join()).toContain('could not be written');
  });
});
