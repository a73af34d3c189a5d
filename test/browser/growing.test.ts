/** From an empty home and one DOI to a tree, a plan and BibTeX, against the mock server; and the demo's buttons. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cong, deltcheva, hasCas9Field, jinek, startCas9Field } from '../support/cas9-field.ts';
import { runCli } from '../support/run-cli.ts';
import { serve } from './served.ts';
import { box, column, expect, open, panel, picture, ready, row, test, violations } from './support.ts';

test.describe.configure({ timeout: 300_000 });
/** Each job runs in a process of its own, at the hosts' pace. */
const job = { timeout: 120_000 };

let home: string;
let running: (() => Promise<void>)[];
test.beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'stemma-growing-'));
  running = [];
});
test.afterEach(async ({ page }) => {
  await page.close();
  for (const stop of running) await stop();
  rmSync(home, { recursive: true, force: true });
});

test('one DOI in the box leads to a tree that grows, a plan and BibTeX', async ({ page, expectFailures }) => {
  test.skip(!hasCas9Field, 'STEMMA_CORPUS has no fields/crispr');
  // The DOI is not understood at first.
  expectFailures.yes = true;
  const mock = await startCas9Field();
  await runCli(['demo', 'remove'], { home });
  const server = await serve(home, { env: { ...mock.env, STEMMA_OFFLINE: '0' } });
  running.push(server.stop, mock.close);
  await page.goto(server.url);
  await expect(page.getByText('No papers yet.')).toBeVisible();
  await picture(page, 'growing-empty');

  await box(page).fill(jinek);
  await box(page).press('Enter');
  await expect(page.getByRole('heading', { name: /^Family tree of J.nek 2012/ })).toBeVisible(job);
  await expect(column(page).getByText('200 of 16,986 citing papers are here.')).toBeVisible();
  await ready(page);
  expect(mock.log.length).toBeLessThanOrEqual(30);
  await picture(page, 'growing-tree');

  const before = { url: page.url(), picture: await page.locator('.map').getAttribute('data-drawn') };
  await page.getByRole('button', { name: 'Fetch more' }).click();
  await expect(page.getByRole('progressbar', { name: 'Fetch more' })).toBeVisible();
  await expect(column(page).getByText('300 of 16,986 citing papers are here.')).toBeVisible(job);
  await expect(column(page).getByText('Added 100 citing papers.')).toBeVisible();
  await ready(page);
  expect({ url: page.url(), picture: await page.locator('.map').getAttribute('data-drawn') }).toEqual(before);
  expect(await violations(page)).toEqual([]);

  await page.getByRole('button', { name: 'Show as one tree' }).click();
  await row(page, `doi:${cong}`).getByRole('button').first().click();
  await expect(panel(page).locator('.paper-abstract')).toBeVisible();
  await panel(page).getByRole('button', { name: 'Fetch references' }).click();
  await expect(panel(page).getByText(/Added \d+ references/)).toBeVisible(job);
  await expect(panel(page).getByRole('button', { name: 'Fetch references' })).toBeHidden();
  await picture(page, 'growing-paper');
  expect(await planAsBibtex(page)).toContain(jinek);

  await open(page, `${server.url}/?paper=doi:${jinek}`);
  expect(await planAsBibtex(page)).toContain(deltcheva);

  await open(page, server.url);
  await page.getByRole('button', { name: 'Check for new citing papers' }).click();
  await expect(page.getByText('Checked 1 listed paper and found no new citing papers')).toBeVisible(job);
  await picture(page, 'growing-field');
});

async function planAsBibtex(page): Promise<string> {
  await panel(page).getByRole('button', { name: 'What to read before it' }).click();
  const download = page.waitForEvent('download');
  await column(page).getByRole('button', { name: 'Download BibTeX' }).click();
  return readFileSync(await (await download).path(), 'utf8');
}

test('the demo is removed with the token and added again; offline, fetching says why not', async ({
  page,
  expectFailures,
}) => {
  expectFailures.yes = true;
  cpSync(process.env.STEMMA_BROWSER_HOME!, home, { recursive: true });
  const server = await serve(home, { env: { STEMMA_TOKEN: 'open-sesame-please' } });
  running.push(server.stop);
  await open(page, server.url);
  await page.getByRole('button', { name: 'Remove the demo' }).click();
  await page.getByRole('button', { name: 'Go on' }).click();
  await page.getByLabel(/STEMMA_TOKEN/).fill('open-sesame-please');
  await page.keyboard.press('Enter');
  await expect(page.getByText('No papers yet.')).toBeVisible(job);
  await page.getByRole('button', { name: 'Add the demo' }).click();
  await expect(page.getByRole('button', { name: 'Remove the demo' })).toBeVisible(job);
  await expect(page.getByText('No papers yet.')).toBeHidden();
  await page.getByRole('button', { name: 'Check for new citing papers' }).click();
  await expect(page.getByText('Nothing was fetched: Stemma runs offline.')).toBeVisible(job);
});
