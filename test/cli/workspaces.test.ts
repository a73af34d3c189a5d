import { once } from 'node:events';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readConfig } from '../../app/config.ts';
import { isUnrelated } from '../../app/unrelated-list.ts';
import {
  chooseWorkspace,
  chosenWorkspace,
  createWorkspace,
  inWorkspace,
  listWorkspaces,
  removeWorkspace,
  renameWorkspace,
} from '../../app/workspaces.ts';
import { runCli, servedAt, startCli } from '../support/run-cli.ts';
import { citation, graphList, listLine, storedPaper } from '../support/store-fixtures.ts';
import { temporaryFolder } from '../support/temporary-store.ts';
import { storeWith } from '../unit/graph/engine/small-graph.ts';

const bib = (title) => `@article{a, title={${title}}, author={Ada Novak}, year=2020, doi={10.4321/${title.length}}}`;

describe('workspaces', () => {
  it.each(['..', '../x', 'a/b', 'a\\b', '/x', '.hidden', '', 'NUL', 'c:', 'a'.repeat(51), 'Default'])(
    'refuses the name %j and creates nothing',
    async (name) => {
      const home = await temporaryFolder();
      await expect(createWorkspace(readConfig({ STEMMA_HOME: home }), name)).rejects.toMatchObject({
        code: 'bad-input',
      });
      expect(readdirSync(home)).toEqual([]);
    },
  );

  it('keeps the choice through a rename, and returns to the default after a removal', async () => {
    const config = readConfig({ STEMMA_HOME: await temporaryFolder() });
    await chooseWorkspace(config, await createWorkspace(config, 'Gene Editing'));
    await renameWorkspace(config, 'gene-editing', '基因');
    expect([chosenWorkspace(config), listWorkspaces(config)]).toEqual(['基因', ['default', '基因']]);
    await expect(removeWorkspace(config, 'default')).rejects.toThrow(/the home itself/);
    await removeWorkspace(config, '基因');
    expect([chosenWorkspace(config), listWorkspaces(config)]).toEqual(['default', ['default']]);
  });

  it('gives each its own store, embedded even if the default is on Neo4j', async () => {
    const config = readConfig({ STEMMA_HOME: await temporaryFolder(), STEMMA_STORE: 'bolt://127.0.0.1:1' });
    const embedded = inWorkspace(config, await createWorkspace(config, 'a'));
    await createWorkspace(config, 'b', { store: 'bolt://127.0.0.1:2', database: 'b' });
    expect(embedded).toMatchObject({ store: null, root: { home: config.home } });
    expect(inWorkspace(embedded, 'b')).toMatchObject({ store: 'bolt://127.0.0.1:2', neo4j: { database: 'b' } });
    expect(inWorkspace(embedded, 'default')).toMatchObject({ store: 'bolt://127.0.0.1:1', library: config.library });
  });

  it('keeps papers apart on the command line and over HTTP, under one token', async () => {
    const home = await temporaryFolder();
    const run = (...args) => runCli(args, { home });
    writeFileSync(join(home, 'a.bib'), bib('Tides of the Baltic'));
    await run('workspaces', 'create', 'sea');
    expect((await run('ingest', 'a.bib', '--workspace', 'sea')).code).toBe(0);
    expect(await run('workspaces', 'remove', 'sea')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('--yes'),
    });

    const token = 'a-token-of-some-length';
    const env = {
      STEMMA_WORKSPACE: 'sea',
      STEMMA_TOKEN: token,
      STEMMA_TRUSTED_PROXIES: '127.0.0.1',
      LOG_LEVEL: 'error',
    };
    const server = startCli(['serve', '--port', '0'], { home, env });
    onTestFinished(async () => void (server.kill() && (await once(server, 'close'))));
    const url = await servedAt(server);
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
    const send = (path, method = 'GET', body = undefined) =>
      fetch(url + path, { method, headers, body: JSON.stringify(body) });
    const titles = async (prefix) =>
      (await (await send(`${prefix}api/papers?q=novak`)).json()).items.map(({ title }) => title);

    await send('api/workspaces', 'POST', { name: 'land' });
    const job = await (
      await send('w/land/api/lists', 'POST', { name: 'b.bib', text: bib('Soils of the Alps') })
    ).json();
    expect((await send('api/workspaces/land', 'DELETE')).ok).toBe(false);
    await (await send(`w/land/api/jobs/${job.id}/events`)).text();
    await send('w/land/api/workspaces/land/rename', 'POST', { name: 'soil' });
    expect(await Promise.all(['', 'w/soil/', 'w/default/'].map(titles))).toEqual([
      ['Tides of the Baltic'],
      ['Soils of the Alps'],
      [],
    ]);
    for (const name of ['soil', 'none']) expect((await fetch(`${url}w/${name}/api/stats`)).status).toBe(401);
    expect((await send('w/..%2F..%2Fx/api/stats')).status).toBe(400);
    expect((await send('api/workspaces/sea', 'DELETE')).status).toBe(400);
    await send('api/workspaces/soil', 'DELETE');
    expect((await send('w/soil/api/stats')).status).toBe(404);
  });

  it('calls a list unrelated only if its references are known and no other list shares them', async () => {
    const graph = await storeWith({
      papers: [...'abcdxy'].map((id) => storedPaper(id)),
      citations: [citation('a', 'x'), citation('b', 'x'), citation('c', 'y')],
      lists: [...'abcd'].map((id) => ({ list: graphList(id), entries: [listLine(1, [id])] })),
    });
    expect(await Promise.all([...'bcd'].map((id) => isUnrelated(graph, id)))).toEqual([false, true, false]);
  });
});
