/** From a new home to a field of one's own, and on to papers that outlast a restart. The sources are a mock server. */
/// <reference lib="dom" />
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { buildCorpus } from '../standin/corpus/corpus.ts';
import { madeUpTopic, transport } from '../standin/corpus/made-up-topic.ts';
import { type Standin, startStandin } from '../standin/start-standin.ts';
import { wosExport } from '../support/made-exports.ts';
import { type Served, serve } from './served.ts';
import { box, column, expect, open, panel, picture, ready, row, rows, tab, test, violations } from './support.ts';

test.describe.configure({ timeout: 300_000 });
/** Each job runs in a process of its own, at the hosts' pace. */
const job = { timeout: 120_000 };
const withAbstracts = (papers) =>
  papers.map((paper) => Object.assign(paper, { abstract: paper.abstract ?? 'We prove a bound.' }));
const power = withAbstracts(madeUpTopic('power transformer'));

let home: string;
let mock: Standin;
let server: Served;
let demoPapers: number;
const get = async (path: string) => (await fetch(server.url + path)).json();
const start = (port = 0) => serve(home, { port, env: { ...mock.env, STEMMA_OFFLINE: '0' } });

test.beforeEach(async ({ page }) => {
  home = mkdtempSync(join(tmpdir(), 'stemma-first-field-'));
  cpSync(process.env.STEMMA_BROWSER_HOME!, home, { recursive: true });
  mock = await startStandin({
    corpus: buildCorpus([...withAbstracts(transport), ...power]),
    holes: false,
    crowding: 0,
  });
  server = await start();
  demoPapers = (await get('/api/stats')).papers;
  page.context().setDefaultTimeout(45_000);
  await open(page, server.url);
});
test.afterEach(async ({ page }) => {
  await page.close();
  await Promise.all([server.stop(), mock.close()]);
  rmSync(home, { recursive: true });
});

/** Saves the last paper of the list that is not among `saved` and returns its id. */
async function saveAnother(page: Page, saved: readonly string[]): Promise<string> {
  const ids = await rows(page).evaluateAll((all) => all.map((each) => each.getAttribute('data-paper')!));
  const id = ids.findLast((each) => each?.startsWith('doi:') && !saved.includes(each))!;
  await row(page, id).locator('.paper-row').click();
  const title = await row(page, id).locator('.paper-title').textContent();
  await expect(panel(page).getByRole('heading').first()).toContainText(title!);
  await panel(page).getByText('Save', { exact: true }).click();
  await panel(page).getByRole('checkbox', { name: 'Reading list' }).click();
  await expect(panel(page).getByText('Saved', { exact: true })).toBeVisible();
  await page.keyboard.press('Escape');
  return id;
}

/** Goes on from a plan: an abstract, three papers from two answers, a restart, their BibTeX. */
async function keepPapers(page: Page, workspace: string, abstract: RegExp): Promise<void> {
  await expect(column(page).getByRole('heading', { level: 2 })).toHaveAccessibleName(/^Study plan/);
  await ready(page);
  const saved = [await saveAnother(page, [])];
  await expect(panel(page).getByText(abstract).first()).toBeInViewport();
  saved.push(await saveAnother(page, saved));
  await tab(page, 'Papers').click();
  await expect(column(page).getByRole('heading', { level: 2 })).not.toHaveAccessibleName(/^Study plan/);
  await ready(page);
  saved.push(await saveAnother(page, saved));

  // A later visit in a new tab opens the last workspace.
  await page.goto('about:blank');
  await server.stop();
  server = await start(Number(new URL(server.url).port));
  const later = await page.context().newPage();
  await later.goto(server.url);
  await later.waitForURL(`**/w/${workspace}/`);
  await tab(later, 'Saved').click();
  await expect(rows(later)).toHaveCount(3);
  const download = later.waitForEvent('download');
  await column(later).getByRole('button', { name: 'Download BibTeX' }).click();
  const dois = readFileSync(await (await download).path(), 'utf8').match(/(?<=doi *= \{)[^}]+/g)!;
  expect(dois.map((doi) => `doi:${doi}`).sort()).toEqual(saved.sort());
  await later.close();
  expect((await get('/api/stats')).papers).toBe(demoPapers);
  expect((await get('/api/workspaces')).items.map(({ name }) => name)).toEqual(['default', workspace]);
}

test('a topic leads to a plan and to saved papers', async ({ page }) => {
  await page.getByRole('button', { name: 'A topic' }).click();
  await page.getByLabel('Topic', { exact: true }).fill('optimal transport');
  await page.keyboard.press('Enter');
  await expect(page.getByText(/^Found 4\d papers on the topic/)).toBeVisible(job);
  await picture(page, 'first-field-counts');
  await page.waitForURL(/\/w\/optimal-transport\/\?plan=/, job);
  await keepPapers(page, 'optimal-transport', /^We (prove|study)/);
});

test('a DOI leads to a plan and to saved papers', async ({ page, expectFailures }) => {
  // The DOI is not understood at first.
  expectFailures.yes = true;
  await box(page).fill(power[1]!.doi!);
  await box(page).press('Enter');
  await page.waitForURL(/\/w\/stable-flows-type\/\?stemma=/, job);
  await expect(page.getByRole('heading', { name: /^Family tree/ })).toBeVisible();
  await tab(page, 'Study plan').click();
  await keepPapers(page, 'stable-flows-type', /^We (prove|study)/);
});

test('a dropped export leads to a plan and to saved papers', async ({ page }) => {
  // An export needs no source.
  await page.goto('about:blank');
  await server.stop();
  server = await serve(home);
  await open(page, server.url);
  const words = 'estuary salinity sediment current shelf delta plume front wave'.split(' ');
  const text = wosExport(40, 12, [words]).replace(/^TI (.*)/gm, 'TI Tidal mixing of $1\nAB We measured the tide.');
  await page.evaluate((content) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([content], 'savedrecs.txt'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, text);
  await page.waitForURL('**/w/tidal-mixing/', job);
  await ready(page);
  await expect(column(page).getByRole('heading', { name: 'Tidal mixing', exact: true })).toBeVisible();
  await picture(page, 'first-field-export');
  expect(await violations(page)).toEqual([]);
  await tab(page, 'Study plan').click();
  await keepPapers(page, 'tidal-mixing', /^We measured/);
});

test('what is not found leaves no workspace, and a line that is not found is told before one opens', async ({
  page,
  expectFailures,
}) => {
  expectFailures.yes = true;
  await page.getByRole('button', { name: 'Add papers' }).click();
  await page.getByRole('textbox', { name: /^Titles/ }).fill('10.9999/unknown');
  await page.keyboard.press('Control+Enter');
  await expect(page.getByRole('alert')).toContainText('nothing was added', job);
  await expect.poll(async () => (await get('/api/workspaces')).items.length).toBe(1);
  await page.getByRole('button', { name: 'Add more' }).click();
  await page
    .getByRole('textbox', { name: /^Titles/ })
    .fill(`${power[0]!.doi}\nUnderwater weaving of the nineteenth century`);
  await page.keyboard.press('Control+Enter');
  const link = page.getByRole('link', { name: 'Open the workspace convex-maps-type' });
  await expect(link).toBeVisible(job);
  await expect(page.getByRole('heading', { name: '1 not found' })).toBeVisible();
  await picture(page, 'first-field-review');
  await link.click();
  await page.waitForURL('**/w/convex-maps-type/');
});
