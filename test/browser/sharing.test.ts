/** Passing on what is shown: a picture, a drawing, and one page that works without Stemma and without a network. */
/// <reference lib="dom" />
import { readFileSync, statSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { runCli } from '../support/run-cli.ts';
import { expect, open, paxos, picture, saved, test, violations } from './support.ts';

test.describe.configure({ timeout: 180_000 });

test('the field is saved as a picture and as a drawing with title, legend and source', async ({ page }) => {
  await open(page, '/');
  const drawing = readFileSync(await saved(page, 'Drawing'), 'utf8');
  for (const text of ['The whole field', 'Paper, larger the more it is cited', 'Made with Stemma']) {
    expect(drawing).toContain(`>${text}`);
  }
  const pixels = readFileSync(await saved(page, 'Picture'));
  expect(pixels.subarray(1, 4).toString()).toBe('PNG');
  expect(pixels.readUInt32BE(16)).toBeGreaterThan(2000);
});

test('a saved tree and a saved path name their colors', async ({ page }) => {
  for (const address of [`/?stemma=${paxos}`, '/?path=Lamport+clocks&to=Spanner']) {
    await open(page, address);
    await expect(page.locator('.legend-colors, .drawing-colors')).toContainText('Consensus, Byzantine faults');
    expect(readFileSync(await saved(page, 'Drawing'), 'utf8')).toContain('>Consensus, Byzantine faults<');
  }
});

test('one page holds the field of 300 papers in under 1 MB, and works from disk without a network', async ({
  page,
  context,
}) => {
  await open(page, '/');
  const drawn = await page.locator('.map').evaluate((map) => {
    const { stemmaMap } = map as unknown as { stemmaMap: { model: { scene: { nodes: unknown[] } } } };
    return stemmaMap.model.scene.nodes.length;
  });
  const path = await saved(page, 'One page');
  expect(statSync(path).size).toBeLessThan(1_000_000);
  await context.setOffline(true);
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  await page.goto(pathToFileURL(path).href);
  await expect(page.getByRole('heading', { name: 'The whole field' })).toBeVisible();
  await expect(page.locator('circle[data-paper]')).toHaveCount(drawn);
  await picture(page, 'one-page');

  await page.getByRole('searchbox', { name: 'Find a paper' }).fill('lamport 1998');
  await page.getByRole('button', { name: /^Paxos/ }).press('Enter');
  await expect(page.getByRole('heading', { name: 'Paxos', exact: true })).toBeFocused();
  await expect(page.getByText(/^mentioned \d+ times.*source: bundled/).first()).toBeVisible();
  await expect(page.locator(`circle[data-paper="${paxos}"]`)).not.toHaveClass(/is-dim/);
  expect(await violations(page)).toEqual([]);
  await picture(page, 'one-page-paper');

  await page.getByLabel('Select for BibTeX').check();
  const [bibtex] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download BibTeX', exact: true }).click(),
  ]);
  const text = readFileSync(await bibtex.path(), 'utf8');
  expect(text).toMatch(/^@article\{lamport1998/);
  expect(text).toContain('10.1145/279227.279229');
  expect(asked.filter((url) => !/^(?:file|data|blob):/.test(url))).toEqual([]);
});

test('stemma export writes the same page for a reading list', async ({ page }) => {
  const path = test.info().outputPath('list.html');
  const asked = ['export', '--list', 'distributed-systems', '--format', 'html', '--output', path];
  expect(await runCli(asked, { home: process.env.STEMMA_BROWSER_HOME! })).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/^Left out because no paper is matched: lines 15, .*\n$/),
  });
  await page.goto(pathToFileURL(path).href);
  await expect(page.getByRole('heading', { name: 'Distributed systems' })).toBeVisible();
  await expect(page.locator(`circle[data-paper="${paxos}"]`)).toBeVisible();
});
