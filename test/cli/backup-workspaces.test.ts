import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, renameSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openStemma } from '../../app/open-stemma.ts';
import { releaseClosedFiles } from '../../graph/sqlite/closed-files.ts';
import { driverProblem } from '../../graph/sqlite/driver.ts';
import { backUpLibrary } from '../../ingest/library/backup/backup.ts';
import { homeWith } from '../released/releases.ts';
import { runCli, servedAt, startCli } from '../support/run-cli.ts';

/** Each workspace has one list of its own name. */
async function homeOf(...workspaces: string[]) {
  const place = await homeWith();
  const add = async (workspace: string, list = workspace) => {
    const entry = `@article{k, title={On the ${list} of snails}, author={Ann Lee}, year=2001, doi={10.4321/${list}}}`;
    writeFileSync(join(place.home, `${list}.bib`), entry);
    await place.stemma(`ingest ${list}.bib --no-bundled-lookup --workspace ${workspace}`);
  };
  for (const name of workspaces) {
    if (name !== 'default') await place.stemma(`workspaces create ${name}`);
    await add(name);
  }
  const listsOf = async (name: string) =>
    (await place.stemma(`lists --json --workspace ${name}`)).stdout.match(/(?<="id":")[^"]+/g);
  return { ...place, add, listsOf, at: (...path: string[]) => join(place.home, ...path) };
}

async function serve(home: string, workspace: string) {
  const server = startCli(['serve', '--port', '0', '--workspace', workspace], { home, env: { LOG_LEVEL: 'error' } });
  onTestFinished(() => void server.kill('SIGKILL'));
  return { server, url: await servedAt(server) };
}

describe('restore', () => {
  it('refuses a workspace that a backup of the home lacks, unless --from names another', async () => {
    const { stemma, add, listsOf } = await homeOf('default');
    await stemma('backup all.db');
    await stemma('workspaces create g');
    await add('g');
    await expect(stemma('restore all.db --workspace g')).rejects.toThrow('has no workspace "g"');
    expect(await listsOf('g')).toEqual(['g']);
    await stemma('restore all.db --from default --workspace g');
    expect(await listsOf('g')).toEqual(['default']);
  });

  it('puts a backup of one workspace under its name, or where it is told to', async () => {
    const [from, to] = [await homeOf('b'), await homeOf('default')];
    await from.stemma('backup --workspace b', to.at('b.db'));
    await to.stemma('restore b.db');
    await to.stemma('restore b.db --workspace c');
    expect([await to.listsOf('default'), await to.listsOf('b'), await to.listsOf('c')]).toEqual([
      ['default'],
      ['b'],
      ['b'],
    ]);
  });

  it('puts an older backup without manifest into the workspace that has its library', async () => {
    const { stemma, at, add, listsOf } = await homeOf('default', 'b');
    await backUpLibrary(at('workspaces/b/stemma.db'), at('old.db'));
    await add('b', 'later');
    await stemma('restore old.db');
    expect([await listsOf('default'), await listsOf('b')]).toEqual([['default'], ['b']]);
  });

  it('of a damaged library is followed by a server and an open library', async () => {
    const { home, stemma, at, add, listsOf } = await homeOf('b');
    await stemma('backup b.db --workspace b');
    await add('b', 'later');
    const { url } = await serve(home, 'b');
    const library = await openStemma({ home, workspace: 'b', offline: true });
    onTestFinished(() => library.close());
    const damage = `new (require('libsql'))(process.argv[1]).exec("UPDATE read_lists SET body = '{'")`;
    execFileSync(process.execPath, ['-e', damage, at('workspaces/b/stemma.db')]);
    expect((await runCli(['restore', 'b.db'], { home })).stdout).toContain('The damaged file is kept');
    expect((await (await fetch(`${url}api/lists`)).json()).items).toMatchObject([{ id: 'b' }]);
    await library.ingest(at('own.bib'));
    expect(await listsOf('b')).toEqual(['b', 'own']);
  });
});

describe('backup and doctor', () => {
  it.each([
    ['default', 'stemma.db', 'b'],
    ['b', 'workspaces/b/stemma.db', 'default'],
  ])('name the damaged workspace %s, and the others are saved', async (damaged, file, sound) => {
    const [from, to] = [await homeOf('default', 'b'), await homeOf()];
    expect((await runCli(['doctor'], from)).stdout).toBe('Nothing is wrong.\n');
    await releaseClosedFiles();
    truncateSync(from.at(file), 5000);
    const incomplete = { status: 3, stderr: expect.stringContaining(`workspace ${damaged} was not`) };
    expect(await from.stemma('backup', to.at('all.db'))).toMatchObject(incomplete);
    expect(await to.stemma('restore all.db')).toMatchObject(incomplete);
    expect(await to.listsOf(sound)).toEqual([sound]);
    await expect(from.stemma(`restore --workspace ${damaged}`, to.at('all.db'))).rejects.toThrow('could not be saved');
    expect(await from.stemma('doctor')).toMatchObject({
      status: 3,
      stdout: expect.stringContaining(`stemma restore FILE --workspace ${damaged} `),
    });
  });

  it('follow a linked workspace, and say when its disk is away', async () => {
    const { stemma, at } = await homeOf('far');
    await stemma('workspaces use far');
    await releaseClosedFiles();
    renameSync(at('workspaces/far'), at('disk'));
    symlinkSync(at('disk'), at('workspaces/far'), 'junction');
    expect((await stemma('backup one.db')).stdout).toContain('1 list of the workspace far');
    renameSync(at('disk'), at('away'));
    expect(await stemma('backup two.db')).toMatchObject({
      status: 3,
      stderr: expect.stringContaining('cannot be reached'),
    });
    expect(await stemma('doctor')).toMatchObject({ status: 3, stdout: expect.stringContaining('Workspace far') });
    await expect(stemma('ingest own.bib')).rejects.toThrow('cannot be reached');
  });

  it('doctor finds and removes what killed runs left, and nothing of a running one', async () => {
    const { stemma, at } = await homeOf('b');
    const dead = 2 ** 22 + 1;
    const left = [
      `.backup-${dead}/b.part`,
      `saved.bak.${dead}.part`,
      `workspaces/b/stemma.db.restoring-${dead}`,
      'workspaces/.removed-c-1/stemma.db',
    ];
    const running = `.backup-${process.ppid}/b.part`;
    for (const file of [...left, running]) {
      mkdirSync(at(file, '..'), { recursive: true });
      writeFileSync(at(file), '');
    }
    writeFileSync(at(`.backup-${dead}/target`), at('saved.bak'));
    expect((await stemma('doctor')).stdout).toContain('stemma doctor --mend --workspace b removes');
    await stemma('doctor --mend');
    expect([...left, running].filter((file) => existsSync(at(file)))).toEqual([running]);
  });
});

it('a served workspace cannot be renamed or removed until its server ends, even by a kill', async () => {
  const { home, stemma, listsOf } = await homeOf('b');
  const { server } = await serve(home, 'b');
  for (const command of ['workspaces rename b c', 'workspaces remove b --yes'])
    await expect(stemma(command)).rejects.toThrow(`in use by stemma serve (process ${server.pid})`);
  server.kill('SIGKILL');
  await once(server, 'close');
  await stemma('workspaces rename b c');
  expect(await listsOf('c')).toEqual(['b']);
});

it('says what to install when the native binary of SQLite is missing', async () => {
  const { home, at } = await homeOf();
  const hide = `const Module = require('node:module'), load = Module._load;
    Module._load = (name, ...rest) => load(name.replace('@libsql/', '@missing/'), ...rest);`;
  writeFileSync(at('hide.cjs'), hide);
  writeFileSync(at('stemma.db'), '');
  const { code, stderr } = await runCli(['doctor'], {
    home,
    env: { NODE_OPTIONS: `--require ${JSON.stringify(at('hide.cjs'))}` },
  });
  expect([code, stderr]).toEqual([1, expect.stringMatching(/^stemma: The SQLite driver .+\n {2}Install .+\n$/)]);
  const unloadable = Object.assign(new Error('The specified module could not be found.'), {
    code: 'ERR_DLOPEN_FAILED',
  });
  expect(driverProblem(unloadable, { platform: 'win32', arch: 'x64' }).hint).toContain('Visual C++');
});
