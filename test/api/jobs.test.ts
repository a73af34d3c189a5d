import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import request from 'supertest';
import { describe, expect, it, onTestFinished } from 'vitest';
import { listsPlan } from '../../app/ingest-plan.ts';
import { type IngestEvent, type LineProgress, postedFiles, postedList, readPosted } from '../../ingest/index.ts';
import { ingest } from '../../ingest/pipeline/ingest.ts';
import { type IngestTask, Jobs, type RunTask, resumeJobs } from '../../server/index.ts';
import { runningJob } from '../../server/schemas/jobs.ts';
import { smallBibliography, smallList } from '../support/small-bibliography.ts';
import { temporaryFolder, temporaryLibrary, temporaryStores } from '../support/temporary-store.ts';
import { testServer } from './test-server.ts';

interface Told {
  readonly event: string;
  readonly data: Record<string, unknown>;
}

async function serverWith(run: RunTask) {
  const jobs = new Jobs(run);
  const home = await temporaryFolder();
  onTestFinished(() => jobs.close());
  return { ...(await testServer({ jobs, env: { STEMMA_HOME: home } })), jobs, home };
}

/** All events of a stream, until the server ends it. */
async function eventsOf(app: Awaited<ReturnType<typeof serverWith>>['app'], id: string): Promise<Told[]> {
  const server = app.listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await new Promise((resolve) => server.once('listening', resolve));
  const { port } = server.address() as AddressInfo;
  const response = await fetch(`http://127.0.0.1:${port}/api/jobs/${id}/events`);
  expect(response.headers.get('content-type')).toContain('text/event-stream');
  return (await response.text())
    .split('\n\n')
    .filter((block) => block.startsWith('event: '))
    .map((block) => {
      const [, event = '', data = ''] = /^event: (.*)\ndata: (.*)$/.exec(block) ?? [];
      return { event, data: JSON.parse(data) };
    });
}

const pathOf = (task: IngestTask) => (task as Extract<IngestTask, { kind: 'list' }>).path;

const list = { name: 'Consensus.md', text: smallList };

describe('an ingest of a posted list', () => {
  it('runs as a job whose events say what is done, how fast, and how it ended', async () => {
    const store = await temporaryStores();
    const run: RunTask = async (task: IngestTask, { onEvent, signal }) => {
      const given = await postedList(await readPosted(pathOf(task)));
      const asked = { lists: [given], collections: [], sources: [smallBibliography()], isWatched: true };
      return ingest(store, asked, { onEvent, signal });
    };
    const { app, home } = await serverWith(run);
    const { body } = await request(app).post('/api/lists').send(list).expect(200);
    expect(runningJob.parse(body)).toMatchObject({ title: 'Consensus.md', problem: null });
    const events = await eventsOf(app, body.id);
    const last = events.at(-1)!;
    expect(last).toMatchObject({ event: 'job', data: { status: 'done', report: { lists: [{ id: 'consensus' }] } } });
    expect(runningJob.parse(last.data).progress.map(({ stage }) => stage)).toContain('store');
    expect((await request(app).get('/api/jobs').expect(200)).body.running[0]).toEqual(last.data);
    expect((await store.graph.lists()).map(({ id }) => id)).toEqual(['consensus']);
    await expect.poll(() => postedFiles(home)).toEqual([]);
  });

  it('tells each line once it is read, and its paper once it is found, with whether it is new', async () => {
    const store = await temporaryStores();
    const told: LineProgress[][] = [];
    const add = async (text: string) => {
      const onEvent = (event: IngestEvent) => void (event.type === 'lines' && told.push([...event.lines]));
      const lists = [await postedList({ name: 'My papers', text, adds: true })];
      const asked = { lists, collections: [], sources: [smallBibliography()], isWatched: true };
      return ingest(store, asked, { onEvent });
    };
    await add('Paxos made simple\nA paper that nobody knows');
    await add('10.1145/359545.359563');
    const inWords = told.map((lines) =>
      lines.map(({ text, paper }) => [text, paper && [paper.year, paper.id === null]]),
    );
    const [clocks, simple, unknown] = ['10.1145/359545.359563', 'Paxos made simple', 'A paper that nobody knows'];
    expect(inWords).toEqual([
      [
        [unknown, null],
        [simple, null],
      ],
      [[simple, [2001, true]]],
      [
        [clocks, null],
        [unknown, null],
        [simple, null],
      ],
      [[simple, [2001, false]]],
      [[clocks, [1978, true]]],
    ]);
  });

  it('may be several files, which become lists of their own in one job', async () => {
    const store = await temporaryStores();
    const { app } = await serverWith(async (task, hooks) => {
      const plan = await listsPlan([], { bibliographies: [], names: true, bundledLookup: false, posted: pathOf(task) });
      return ingest(store, { ...(await plan.request()), sources: [smallBibliography()] }, hooks);
    });
    const ended = async (...files: [name: string, text: string][]) => {
      const sent = { name: 'Files', files: files.map(([name, text]) => ({ name, bytes: btoa(text) })) };
      const { body } = await request(app).post('/api/lists').send(sent).expect(200);
      return runningJob.parse((await eventsOf(app, body.id)).at(-1)!.data);
    };
    const paxos = '# Papers\n- Paxos made simple\n';
    expect(await ended(['a.md', paxos], ['b.md', `${paxos}- A paper that nobody knows\n`])).toMatchObject({
      report: {
        lists: [
          { matched: 1, entries: 1 },
          { matched: 1, entries: 2 },
        ],
      },
      lines: [
        { list: 0, paper: { year: 2001 } },
        { list: 1, paper: { year: 2001 } },
        { list: 1, paper: null },
      ],
    });
    expect((await ended(['c.md', paxos], ['c.md', smallList])).problem).toContain('different names');
    expect((await ended(['c.md', paxos], ['d.txt', '%PDF-1.7\n'])).problem).toContain('PDFs go in');
    expect(store.library.lists.ids()).toHaveLength(2);
  });

  it('is either a text or an address', async () => {
    const { app } = await serverWith(async () => {});
    const post = (body: object) => request(app).post('/api/lists').send(body);
    await post({ name: 'x' }).expect(400);
    await post({ ...list, url: 'https://example.org/list.md' }).expect(400);
    await post({ name: 'x', url: 'file:///etc/passwd' }).expect(400);
    await post({ name: 'x', url: 'https://example.org/list.md' }).expect(200);
  });

  it('is known by its whole name, and never leaves its folder', async () => {
    const origins: string[] = [];
    const { app, home } = await serverWith(async (task) => {
      expect(dirname(pathOf(task))).toBe(join(home, 'posted'));
      origins.push((await postedList(await readPosted(pathOf(task)))).origin);
    });
    const names = [
      '../../etc/passwd',
      'C++',
      'C#',
      '???',
      `${'A long name '.repeat(9)}2023`,
      `${'A long name '.repeat(9)}2024`,
    ];
    for (const name of names) await request(app).post('/api/lists').send({ name, text: 'x' }).expect(200);
    await expect.poll(() => origins.length).toBe(names.length);
    expect(new Set(origins).size).toBe(names.length);
  });

  it('goes on at the next start when the server is stopped before it is done', async () => {
    const first = await serverWith(
      (_, { signal }) => new Promise((resolve) => signal.addEventListener('abort', resolve)),
    );
    for (const name of ['One', 'Two'])
      await request(first.app)
        .post('/api/lists')
        .send({ ...list, name })
        .expect(200);
    await first.jobs.close();
    const done: string[] = [];
    const jobs = new Jobs(async (task) => void done.push((await readPosted(pathOf(task))).name));
    onTestFinished(() => jobs.close());
    await resumeJobs(jobs, await temporaryLibrary(), first.home);
    await expect.poll(() => done).toEqual(['One', 'Two']);
    await expect.poll(() => postedFiles(first.home)).toEqual([]);
  });

  it('waits for the one before, and can be cancelled while it waits or runs', async () => {
    const started: string[] = [];
    const { app } = await serverWith(
      (task, { signal }) =>
        new Promise((_, reject) => {
          started.push(pathOf(task));
          signal.addEventListener('abort', () => reject(new Error('stopped')));
        }),
    );
    const post = async () => (await request(app).post('/api/lists').send(list).expect(200)).body.id as string;
    const [first, second, third] = [await post(), await post(), await post()];
    const cancel = (id: string) => request(app).post(`/api/jobs/${id}/cancel`).expect(200);
    expect((await cancel(second!)).body.status).toBe('cancelled');
    await cancel(first!);
    await expect.poll(async () => (await request(app).get(`/api/jobs/${first}`)).body.status).toBe('cancelled');
    await expect.poll(() => started.length).toBe(2);
    expect((await request(app).get(`/api/jobs/${third}`)).body.status).toBe('running');
    await cancel(third!);
    expect((await eventsOf(app, third!)).at(-1)).toMatchObject({ data: { status: 'cancelled', problem: null } });
  });

  it('that fails says why, and the next one runs', async () => {
    let count = 0;
    const { app } = await serverWith(async () => {
      if (++count === 1) throw new Error('no entries in it');
    });
    const first = (await request(app).post('/api/lists').send(list)).body.id;
    const second = (await request(app).post('/api/lists').send(list)).body.id;
    expect((await eventsOf(app, first)).at(-1)!.data).toMatchObject({ status: 'failed', problem: 'no entries in it' });
    expect((await eventsOf(app, second)).at(-1)!.data).toMatchObject({ status: 'done' });
  });

  it('is refused when too many wait, when it is none, and by a server that takes none', async () => {
    const { app, home } = await serverWith(
      (_, { signal }) => new Promise((resolve) => signal.addEventListener('abort', resolve)),
    );
    const statuses: number[] = [];
    for (let sent = 0; sent < 54; sent++) statuses.push((await request(app).post('/api/lists').send(list)).status);
    const taken = statuses.filter((status) => status === 200).length;
    expect(taken).toBe(51);
    expect(await postedFiles(home)).toHaveLength(taken);
    await request(app).post('/api/lists').send({ name: '', text: 'x' }).expect(400);
    await request(app).get('/api/jobs/none/events').expect(404);
    const reader = await testServer({ env: { STEMMA_HOME: await temporaryFolder() } });
    expect((await request(reader.app).post('/api/lists').send(list)).body.code).toBe('not-supported');
  });
});
