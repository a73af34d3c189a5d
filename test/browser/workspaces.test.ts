/** The demo and a second field in two workspaces: neither shows in the other. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fieldCorpus, readWorks } from '../standin/corpus/field.ts';
import { startStandin } from '../standin/start-standin.ts';
import { serve } from './served.ts';
import { column, expect, picture, ready, test, violations } from './support.ts';

test.skip(process.env.STEMMA_CORPUS === undefined, 'STEMMA_CORPUS is not set');

test('an unrelated list moves to a workspace of its own, which is then renamed and removed', async ({ page }) => {
  test.setTimeout(240_000);
  const field = join(process.env.STEMMA_CORPUS, 'fields', 'crispr');
  const mock = await startStandin({ corpus: fieldCorpus(readWorks(field)) });
  const home = mkdtempSync(join(tmpdir(), 'stemma-workspaces-'));
  cpSync(process.env.STEMMA_BROWSER_HOME, home, { recursive: true });
  const server = await serve(home, { env: { ...mock.env, STEMMA_OFFLINE: '0' } });
  const get = async (path) => (await fetch(server.url + path)).json();
  const finds = (prefix) =>
    Promise.all(
      ['paxos', 'crispr'].map(async (word) => (await get(`${prefix}/api/papers?q=${word}`)).items.length > 0),
    );
  const click = (name) => page.getByRole('button', { name, exact: true }).click({ timeout: 120_000 });
  try {
    const { papers } = await get('/api/stats');
    await page.goto(server.url);
    await click('Add papers');
    await page.getByLabel('Add to the demo').check();
    await page.getByLabel('Choose files').setInputFiles(join(field, 'list.md'));
    await page.getByRole('button', { name: 'Move them to a new workspace' }).waitFor({ timeout: 120_000 });
    const requests = mock.log.length;
    await picture(page, 'workspace-offer');
    await click('Move them to a new workspace');
    await page.waitForURL(/\/w\/crispr/, { timeout: 120_000 });
    const name = /\/w\/([^/]+)/.exec(page.url())![1];
    await ready(page);
    await expect(column(page)).toContainText(/CRISPR/);
    await expect(page.locator('body')).not.toContainText(/Paxos|Raft/);
    expect([await finds(''), await finds(`/w/${name}`)]).toEqual([
      [true, false],
      [false, true],
    ]);
    expect((await get('/api/stats')).papers).toBe(papers);
    expect(mock.log.slice(requests), 'requests that the shared cache did not answer').toEqual([]);

    await click(`Workspaces: ${name}`);
    await click(`Rename ${name}`);
    await page.getByLabel('Name of the workspace').fill('gene editing');
    await picture(page, 'workspaces');
    expect(await violations(page)).toEqual([]);
    await click('Rename');
    await click('Workspaces: gene-editing');
    await page.getByRole('link', { name: 'default' }).click();
    await ready(page);
    await expect(column(page)).not.toContainText(/CRISPR/);
    await click('Workspaces: default');
    await click('Remove gene-editing');
    await click('Remove');
    await expect(page.getByRole('dialog').getByRole('link')).toHaveText(['default']);
  } finally {
    await page.goto('about:blank');
    await Promise.all([server.stop(), mock.close()]);
    rmSync(home, { recursive: true });
  }
});
