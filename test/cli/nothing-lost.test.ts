/**
 * Random sequences of what users do, from the command line, a running server and an open library, against a model.
 * After each step, everything that was acknowledged is in the workspace where it was put, and nowhere else.
 */
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { openStemma } from '../../app/open-stemma.ts';
import { homeWith } from '../released/releases.ts';
import { numberOf, pickOf } from '../standin/seeded.ts';
import { servedAt, startCli } from '../support/run-cli.ts';
import { seed } from '../support/seed.ts';

/** Each is a set of list numbers. List n has the paper `paperOf(n)`, and one line that stays open until it is decided. */
interface Contents {
  readonly lists: Set<number>;
  readonly decided: Set<number>;
  readonly read: Set<number>;
}

const empty = (): Contents => ({ lists: new Set(), decided: new Set(), read: new Set() });
const paperOf = (n: number) => `doi:10.4321/n${n}`;
const textOf = (n: number) =>
  `# l${n}\n\n## Papers\n\n- [Snails of Region ${n}](https://doi.org/10.4321/n${n})\n- [An Essay That Nobody Has Catalogued](https://example.org/essay.pdf)\n`;
const sorted = (numbers: Iterable<number>) => [...numbers].sort((a, b) => a - b);
const numberIn = (id: string) => Number(/\d+$/.exec(id)![0]);
const names = ['first', 'a', 'b', 'c'];

async function start(run: number) {
  const { home, stemma } = await homeWith();
  await stemma('workspaces create first');
  const server = startCli(['serve', '--port', '0', '--workspace', 'first'], { home, env: { LOG_LEVEL: 'error' } });
  const url = await servedAt(server);
  let drawn = 0;
  const world = {
    home,
    stemma,
    model: new Map([
      ['default', empty()],
      ['first', empty()],
      ['a', empty()],
    ]),
    backups: [] as { file: string; saved: Map<string, Contents> }[],
    /** Decisions files outlive a restore, so a decision that was ever made may come back. */
    everDecided: new Set<number>(),
    served: new Set(['first']),
    opened: { name: 'a', library: await openStemma({ home, workspace: 'a', offline: true }) },
    lists: 0,
    pick: <T>(choices: Iterable<T>) => pickOf([...choices], seed, run, drawn++),
    send: (path: string, method = 'GET', body?: object) =>
      fetch(url + path, { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
    async ask(workspace: string, path: string, method?: string, body?: object) {
      world.served.add(workspace);
      const response = await world.send(`w/${workspace}/api/${path}`, method, body);
      expect(response.status, `${path} in ${workspace}`).toBe(200);
      return path.endsWith('events') ? response.text() : response.json();
    },
  };
  onTestFinished(async () => {
    await world.opened.library.close();
    if (server.kill()) await once(server, 'close');
  });
  await stemma('workspaces use default');
  await ingestBy('command', world, 'default');
  return world;
}
type World = Awaited<ReturnType<typeof start>>;

async function ingestBy(who: 'command' | 'server' | 'library', world, name: string): Promise<void> {
  const n = ++world.lists;
  const file = join(world.home, `l${n}.md`);
  writeFileSync(file, textOf(n));
  if (who === 'library') await world.opened.library.ingest(file);
  else if (who === 'command') await world.stemma(`ingest l${n}.md --no-bundled-lookup --workspace ${name}`);
  else {
    const job = await world.ask(name, 'lists', 'POST', { name: `l${n}`, text: textOf(n) });
    expect(await world.ask(name, `jobs/${job.id}/events`)).toContain('"status":"done"');
  }
  world.model.get(name).lists.add(n);
}

/** Renames or removes. It must be refused exactly when somebody else has the workspace open. */
async function move(world: World, to: string | null): Promise<void> {
  const name = world.pick([...world.model.keys()].filter((one) => one !== 'default'));
  const byServer = world.pick([true, false]);
  const isHeld = name === 'first' || name === world.opened.name || (!byServer && world.served.has(name));
  const request =
    to === null ? [`api/workspaces/${name}`, 'DELETE'] : [`api/workspaces/${name}/rename`, 'POST', { name: to }];
  const command = to === null ? `workspaces remove ${name} --yes` : `workspaces rename ${name} ${to}`;
  const isDone = byServer
    ? (await world.send(...request)).ok
    : await world.stemma(command).then(
        () => true,
        (error) => expect(error.message).toMatch(/in use by .+ \(process \d+\)/) && false,
      );
  expect(isDone).toBe(!isHeld);
  if (byServer && name !== 'first') world.served.delete(name);
  if (!isDone) return;
  if (to !== null) world.model.set(to, world.model.get(name)!);
  world.model.delete(name);
}

const unusedName = (world: World) =>
  world.pick([...names, `w${world.lists}x${world.model.size}`].filter((name) => !world.model.has(name)));
const someList = (world: World) =>
  world.pick([...world.model].flatMap(([name, contents]) => [...contents.lists].map((n) => ({ name, contents, n }))));

const steps: Record<string, (world: World) => Promise<void>> = {
  ingest: (world) => ingestBy('command', world, world.pick(world.model.keys())),
  post: (world) => ingestBy('server', world, world.pick(world.model.keys())),
  ingestByLibrary: (world) => ingestBy('library', world, world.opened.name),
  async decide(world) {
    const { name, contents, n } = someList(world);
    const { items } = await world.ask(name, `lists/l${n}`);
    await world.ask(name, `lists/l${n}/decisions`, 'POST', { key: items[1].key, notAPaper: true });
    for (const set of [contents.decided, world.everDecided]) set.add(n);
  },
  async mark(world) {
    const { name, contents, n } = someList(world);
    await world.ask(name, `read/${encodeURIComponent(paperOf(n))}`, 'PUT');
    contents.read.add(n);
  },
  async create(world) {
    const name = unusedName(world);
    await world.stemma(`workspaces create ${name}`);
    world.model.set(name, empty());
  },
  rename: (world) => move(world, unusedName(world)),
  remove: (world) => move(world, null),
  async openAnother(world) {
    const name = world.pick(world.model.keys());
    await world.opened.library.close();
    world.opened = { name, library: await openStemma({ home: world.home, workspace: name, offline: true }) };
  },
  async backup(world) {
    const file = `backup-${world.backups.length}.db`;
    const only = world.pick([null, world.pick(world.model.keys())]);
    expect((await world.stemma(`backup ${file}${only === null ? '' : ` --workspace ${only}`}`)).status).toBe(0);
    world.backups.push({
      file,
      saved: structuredClone(new Map([...world.model].filter(([name]) => (only ?? name) === name))),
    });
  },
  async restore(world) {
    if (world.backups.length === 0) return steps.backup!(world);
    const { file, saved } = world.pick(world.backups);
    const only = world.pick([null, world.pick(saved.keys())]);
    expect((await world.stemma(`restore ${file}${only === null ? '' : ` --workspace ${only}`}`)).status).toBe(0);
    for (const [name, contents] of saved) if ((only ?? name) === name) world.model.set(name, structuredClone(contents));
  },
};

/** Asks the holders first: a command would bring the graph up to date for them. */
async function expectModel(world: World): Promise<void> {
  const all = Array.from({ length: world.lists }, (_, at) => at + 1);
  const { name: open, library } = world.opened;
  const exported = await Promise.all(
    all.map((n) =>
      library.export({ ids: [paperOf(n)] }).then(
        () => [n],
        () => [],
      ),
    ),
  );
  expect(exported.flat()).toEqual(sorted(world.model.get(open)!.lists));
  for (const [name, { lists, decided, read }] of world.model) {
    const file = join(world.home, name === 'default' ? '' : `workspaces/${name}`, 'read.json');
    const isServed = world.served.has(name);
    const shown = isServed
      ? (await world.ask(name, 'lists')).items
      : (await world.stemma(`lists --json --workspace ${name}`)).stdout
          .split('\n')
          .filter(Boolean)
          .map((line) => JSON.parse(line));
    const marks = isServed
      ? (await world.ask(name, 'read')).items.map(({ id }) => id)
      : Object.keys(existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).read : {});
    const settled = shown.filter(({ notAPaper }) => notAPaper === 1).map(({ id }) => numberIn(id));
    expect({ name, lists: sorted(shown.map(({ id }) => numberIn(id))), read: sorted(marks.map(numberIn)) }).toEqual({
      name,
      lists: sorted(lists),
      read: sorted(read),
    });
    expect(settled).toEqual(expect.arrayContaining([...decided]));
    expect([...world.everDecided]).toEqual(expect.arrayContaining(settled));
  }
  const { items } = await (await world.send('api/workspaces')).json();
  expect(items.map(({ name }) => name).sort()).toEqual([...world.model.keys()].sort());
}

it.each([1, 2])('keeps all that was acknowledged through random sequence %i', { timeout: 300_000 }, async (run) => {
  const world = await start(run);
  const deck = [...Object.keys(steps), 'create', 'rename', 'remove', 'restore', 'mark'].flatMap((kind) => [kind, kind]);
  const order = deck
    .map((kind, at) => ({ kind, place: numberOf(seed, run, 'order', at) }))
    .sort((a, b) => a.place - b.place);
  for (const [at, { kind }] of order.entries()) {
    try {
      await steps[kind]!(world);
      await expectModel(world);
    } catch (cause) {
      throw new Error(
        `Seed ${seed}, after ${order
          .slice(0, at + 1)
          .map((step) => step.kind)
          .join(', ')}`,
        { cause },
      );
    }
  }
});
