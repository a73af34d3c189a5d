import { join } from 'node:path';
import request from 'supertest';
import { describe, expect, it } from 'vitest';
import { ingest, prune } from '../../ingest/index.ts';
import { backUpLibrary, restoreLibrary } from '../../ingest/library/backup/backup.ts';
import { smallBibliography, smallList } from '../support/small-bibliography.ts';
import { temporaryFolder, temporaryStores } from '../support/temporary-store.ts';
import { testServer } from './test-server.ts';

const [paxos, clocks] = ['doi:10.1145/279227.279229', 'doi:10.1145/359545.359563'];
const idsOf = (papers: { id: string }[]) => papers.map(({ id }) => id);
const bib = (origin: string, doi = '') => ({
  origin,
  name: `${origin}.bib`,
  text: `@article{a, title={Bee dances in the dark}, author={Frisch, Karl}, year=1967, journal={Bees}, doi={${doi}}}`,
});

async function served(env = {}) {
  const stores = await temporaryStores();
  const lists = [{ origin: 'list', name: 'list.md', text: smallList }, bib('bees')];
  await ingest(stores, { lists, collections: [smallBibliography()], sources: [smallBibliography()] });
  const { app, engine } = await testServer({ stores, env });
  const get = async (path: string) => (await request(app).get(path).expect(200)).body;
  const save = (name: string, change: object) => request(app).patch(`/api/collections/${name}`).send(change);
  const note = (id: string, text: string) => request(app).put(`/api/notes/${id}`).send({ text });
  return { stores, app, engine, get, save, note, bees: (await engine.search('bee dances', 1))[0]!.id };
}

describe('a collection', () => {
  it('holds each paper once, in the order of saving, and exports as a list', async () => {
    const { app, get, save } = await served();
    await save('My Thesis', { add: ['10.1145/359545.359563', paxos] }).expect(200);
    const { body } = await save('my-thesis', { add: [clocks] });
    expect(body).toMatchObject({ id: 'saved:my-thesis', name: 'My Thesis', papers: [clocks, paxos] });
    await save('saved:my-thesis', { remove: ['10.1145/359545.359563'] }).expect(200);
    for (const list of ['saved:my-thesis', 'My Thesis']) {
      const { text } = await request(app).get('/api/export').query({ list }).expect(200);
      expect(text.match(/^@\w+\{\w+/gm)).toEqual([expect.stringContaining('lamport1998')]);
    }
    expect(idsOf((await get('/api/lists')).items)).toContain('saved:my-thesis');
    expect((await request(app).delete('/api/collections/My Thesis')).body.items).toEqual([]);
    await request(app).get('/api/collections/My Thesis').expect(404);
  });

  it('stays as it is after a change with an unknown paper or a name that is taken', async () => {
    const { get, save } = await served();
    await save('a', { add: [paxos] });
    await save('b', {});
    await save('a', { add: [clocks, 'doi:10.1000/none'] }).expect(404);
    await save('a', { name: 'B' }).expect(400);
    await save('***', {}).expect(400);
    await save('a', { name: 'Über C++' }).expect(200);
    expect((await get('/api/collections')).items).toEqual([
      { id: 'saved:b', name: 'b', papers: [] },
      { id: 'saved:uber-c-plus-plus', name: 'Über C++', papers: [paxos] },
    ]);
  });

  it('is no subject and changes no ranking', async () => {
    const { engine, save, bees } = await served();
    const answers = async () => {
      const meanings = await engine.subjects('Paxos');
      return [meanings, await engine.plan({ of: meanings[0] }), await engine.field({}), await engine.store.version()];
    };
    const before = await answers();
    await save('Paxos', { add: [bees, clocks, paxos] }).expect(200);
    expect(await answers()).toEqual(before);
  });

  it('reports a paper that left the graph, and has it again when it returns', async () => {
    const { stores, app, get, save, bees } = await served();
    await save('a', { add: [bees] });
    await ingest(stores, { lists: [], collections: [], sources: [], removeLists: ['bees'] });
    expect((await request(app).get('/api/export?list=saved:a')).text).toContain('Left out');
    await save('a', { add: [paxos] });
    await ingest(stores, { lists: [bib('bees')], collections: [], sources: [] });
    expect((await get('/api/collections/a')).papers).toEqual([bees, paxos]);
  });

  it('keeps its papers from being pruned', async () => {
    const stores = await temporaryStores();
    await ingest(stores, {
      lists: [{ origin: 'a', name: 'a.md', text: smallList }],
      collections: [],
      sources: [smallBibliography()],
    });
    const { app, engine } = await testServer({ stores });
    await request(app)
      .patch('/api/collections/a')
      .send({ add: [paxos] })
      .expect(200);
    const [list] = await stores.graph.lists();
    await ingest(stores, { lists: [], collections: [], sources: [], removeLists: [list!.id] });
    expect((await prune(stores, { dry: false })).papers).toBeGreaterThan(0);
    expect((await engine.paper(paxos)).status).toBe('full');
  });
});

describe('a note', () => {
  it('is kept as written, never exported, and deleted by an empty text', async () => {
    const { app, get, note } = await served();
    const text = '<b>secret</b> \\cite{x}\n\n  ü\u0000';
    await note(paxos, text).expect(200);
    expect((await get(`/api/papers/${paxos}`)).note).toBe(text);
    expect((await request(app).get(`/api/export?id=${paxos}`).expect(200)).text).not.toContain('secret');
    await note(paxos, ' ').expect(200);
    expect(await get(`/api/papers/${paxos}`)).not.toHaveProperty('note');
  });

  it('needs the token even where reading is open', async () => {
    const { app, get, note, save } = await served({ STEMMA_TOKEN: 'a-long-enough-token' });
    const token = { Authorization: 'Bearer a-long-enough-token' };
    await note(paxos, 'secret').expect(401);
    await save('a', {}).expect(401);
    await note(paxos, 'secret').set(token).expect(200);
    await request(app).get('/api/notes').expect(401);
    expect(await get(`/api/papers/${paxos}`)).not.toHaveProperty('note');
    expect((await request(app).get(`/api/papers/${paxos}`).set(token)).body.note).toBe('secret');
  });
});

describe('a skipped paper', () => {
  it('leaves the plan, while the papers that it builds on stay', async () => {
    const { get } = await served();
    const planned = async (query: string): Promise<string[]> =>
      (await get(`/api/plan?of=Raft${query}`)).stages.flatMap(({ papers }) => papers.map(({ paper }) => paper.id));
    const usual = await planned('');
    expect(usual.length).toBeGreaterThan(2);
    const skipped = usual.at(-2)!;
    const others = usual.filter((id) => id !== skipped);
    const changed = await planned(`&skip=${skipped}`);
    expect(changed).not.toContain(skipped);
    expect(changed).toEqual(expect.arrayContaining(others));
  });
});

describe('what a reader keeps', () => {
  it('follows a paper that gets a DOI, and comes back from a backup', async () => {
    const { stores, app, get, save, note, bees } = await served();
    await save('a', { add: [bees] });
    await note(bees, 'mine');
    await request(app)
      .put(`/api/plan-choices?of=${bees}`)
      .send({ skip: [bees], include: [paxos] })
      .expect(200);
    await request(app).put(`/api/plan-choices?of=${bees}`).expect(400);
    await ingest(stores, { lists: [bib('more', '10.1000/bees')], collections: [], sources: [] });
    const now = 'doi:10.1000/bees';
    const kept = async () => {
      const { skip, include } = await get(`/api/plan-choices?of=${now}`);
      return [(await get('/api/collections/a')).papers, (await get('/api/notes')).items, idsOf(skip), idsOf(include)];
    };
    const expected = [[now], [{ id: now, text: 'mine' }], [now], [paxos]];
    expect(await kept()).toEqual(expected);

    const file = join(await temporaryFolder(), 'backup.db');
    await backUpLibrary(stores.library.location, file);
    await note(now, '');
    expect((await save('a', { remove: [now] })).body.papers).toEqual([]);
    expect((await get('/api/notes')).items).toEqual([]);
    await restoreLibrary(stores.library.location, file, new Date());
    expect(await kept()).toEqual(expected);
  });
});
