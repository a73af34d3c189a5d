/** The frame, the wide list and the paper pane, and what a reader keeps in them. */
/// <reference lib="dom" />
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { type Served, serve } from './served.ts';
import {
  column,
  expect,
  open,
  panel,
  paxos,
  raft,
  ready,
  row,
  rows,
  tab,
  test,
  tray,
  violations,
  yearsOfRows,
} from './support.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const idsOfRows = (page: Page) => rows(page).evaluateAll((all) => all.map((each) => each.dataset.paper!));
const title = (page: Page) => page.locator('#paper-title');

test('each tab opens its view at the top, and the first visit says what Stemma is', async ({ page }) => {
  await open(page, '/');
  await expect(column(page)).toContainText(/^Stemma shows which papers build on which.*This is a demo/);
  for (const [name, heading] of [
    ['Papers', 'All papers'],
    ['Study plan', /^Study plan for/],
    ['Story', /^How did/],
    ['Network', /^Network: How the whole field developed/],
    ['Saved', 'Saved papers'],
    ['Map', 'Distributed systems'],
  ] as const) {
    await column(page).evaluate((list) => list.scrollTo(0, 400));
    await tab(page, name).press('Enter');
    await expect(column(page).getByRole('heading', { name: heading, level: 2 })).toBeFocused();
    await expect(tab(page, name)).toHaveAttribute('aria-current', 'page');
    expect(await column(page).evaluate((list) => list.scrollTop)).toBe(0);
  }
});

test('the pane follows the arrow keys from stage to stage, and Escape returns to the row', async ({ page }) => {
  await open(page, '/?plan=Raft');
  await expect(title(page)).toContainText('Time, Clocks');
  await rows(page).first().locator('.paper-row').focus();
  for (let presses = await rows(page).count(); presses > 1; presses--) await page.keyboard.press('ArrowDown');
  await expect(title(page)).toContainText('Understandable Consensus');
  await expect(panel(page)).toContainText(/Diego Ongaro.*\d+ citations.*Why it is here/);
  await page.keyboard.press('Enter');
  await expect(title(page)).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(row(page, raft).locator('.paper-row')).toBeFocused();
});

test('the filter and the order decide what is selected and downloaded', async ({ page }) => {
  await open(page, '/?list=');
  await page.getByLabel('Filter by words or author').fill('LAMPORT paxos');
  await page.getByLabel('From year').fill('2000');
  await page.getByLabel('Order of the list').selectOption('newest first');
  const years = await yearsOfRows(page);
  expect(years.length).toBeGreaterThan(2);
  expect(years).toEqual(years.toSorted((a, b) => b - a));
  expect(years.at(-1)).toBe(2001);
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Download BibTeX').click()]);
  expect(readFileSync(await file.path(), 'utf8').match(/^@/gm)).toHaveLength(years.length);
  await rows(page).first().locator('.paper-row').press('a');
  await expect(tray(page)).toContainText(`${years.length} selected`);
});

test('a long list draws the rows near the window, and the keys reach all of them', async ({ page, request }) => {
  const { papers } = await (await request.get('/api/field?limit=3000')).json();
  await open(page, '/?list=');
  await expect(column(page)).toContainText(`${papers.length} papers.`);
  expect(await rows(page).count()).toBeLessThan(200);
  const seen = new Set<string>();
  await expect(async () => {
    for (const id of await idsOfRows(page)) seen.add(id);
    await column(page).evaluate((list) => list.scrollTo(0, (list.scrollTop + 1800) % list.scrollHeight));
    expect(seen.size).toBe(papers.length);
  }).toPass({ intervals: [100], timeout: 40_000 });
  await rows(page).first().locator('.paper-row').press('End');
  await expect(rows(page).last().locator('.paper-row')).toBeFocused();
});

test('the selection survives Back and a reload', async ({ page }) => {
  await open(page, '/?search=paxos');
  await row(page, paxos).getByRole('checkbox').check();
  await tab(page, 'Papers').click();
  await row(page, raft).getByRole('checkbox').check();
  await page.goBack();
  await expect(column(page).getByRole('heading', { name: 'Search for “paxos”' })).toBeVisible();
  await expect(tray(page)).toContainText('2 selected');
  await page.getByRole('button', { name: 'Skip to the list' }).press('Enter');
  await page.reload();
  await expect(tray(page)).toContainText('2 selected');
});

test.describe('on a server of its own, with a token', () => {
  const token = 'open-sesame-please';
  let home: string;
  let server: Served;
  const withToken = (page: Page) => page.addInitScript((value) => localStorage.setItem('stemma-token', value), token);
  const headers = { Authorization: `Bearer ${token}` };
  test.describe.configure({ timeout: 180_000 });
  test.beforeAll(async () => {
    home = mkdtempSync(join(tmpdir(), 'stemma-frame-'));
    cpSync(process.env.STEMMA_BROWSER_HOME!, home, { recursive: true });
    server = await serve(home, { env: { STEMMA_TOKEN: token } });
  });
  test.afterAll(async () => {
    await server.stop();
    rmSync(home, { recursive: true, force: true });
  });

  test('a collection is filled from the pane and a selection, emptied, renamed and deleted', async ({ page }) => {
    await withToken(page);
    await open(page, `${server.url}/?search=paxos&paper=${raft}`);
    await button(page, 'Save').press('Enter');
    await page.getByLabel('New collection').fill('Thesis <b>2</b>');
    await page.keyboard.press('Enter');
    await expect(page.getByLabel('Thesis <b>2</b>')).toBeChecked();
    expect(await violations(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(button(page, 'Saved')).toBeFocused();
    await row(page, paxos).getByRole('checkbox').check();
    await button(page, 'Save').click();
    await page.getByLabel('Thesis <b>2</b>').click();
    await expect(row(page, paxos)).toContainText('Saved');
    await button(page, 'Clear').click();

    await tab(page, 'Saved').click();
    await button(page, 'Thesis <b>2</b>').click();
    await expect.poll(() => idsOfRows(page)).toEqual([raft, paxos]);
    await button(page, 'Saved').click();
    await page.getByRole('checkbox', { name: 'Thesis <b>2</b>' }).click();
    await expect.poll(() => idsOfRows(page)).toEqual([paxos]);
    await page.keyboard.press('Escape');
    await button(page, 'Rename').click();
    await page.getByLabel('Name of the collection').fill('Consensus');
    await page.keyboard.press('Enter');
    await expect(column(page).getByRole('heading', { name: 'Consensus' })).toBeVisible();
    await button(page, 'Delete').click();
    await button(page, 'Delete').click();
    await expect(column(page)).toContainText('None yet.');
  });

  test('a note typed without the token is added to the hidden one', async ({ page, request, expectFailures }) => {
    expectFailures.yes = true;
    await request.put(`${server.url}/api/notes/${raft}`, { data: { text: 'First thought' }, headers });
    await open(page, `${server.url}/?paper=${raft}`);
    await expect(page.getByLabel('Your note')).toHaveValue('');
    await page.getByLabel('Your note').fill('<i>Second</i>');
    await page.getByLabel(/STEMMA_TOKEN/).fill(token);
    await page.keyboard.press('Enter');
    await expect(page.locator('.paper-note')).toContainText('Saved');
    await open(page, `${server.url}/?notes=`);
    await expect(row(page, raft)).toContainText('<i>Second</i>');
    await expect(page.getByLabel('Your note')).toHaveValue('First thought\n\n<i>Second</i>');
  });

  test('a plan remembers Skip and Add, and the first screen continues it', async ({ page }) => {
    await withToken(page);
    await open(page, `${server.url}/?plan=consensus`);
    const [first, skipped] = await idsOfRows(page);
    await row(page, skipped).getByRole('button', { name: /^Skip/ }).click();
    await expect(row(page, skipped)).toHaveCount(0);
    await button(page, 'Add a paper').click();
    await page.getByLabel('Title or author of the paper to add').fill('Bitcoin peer-to-peer electronic cash');
    await page
      .getByRole('checkbox', { name: /^Bitcoin/ })
      .first()
      .click();
    await expect(rows(page).filter({ hasText: 'Bitcoin' })).toHaveCount(1);
    await page.keyboard.press('Escape');
    await row(page, first)
      .getByRole('button', { name: /: read$/ })
      .click();
    const changed = await idsOfRows(page);

    await open(page, server.url);
    await expect(column(page)).toContainText(`1 of ${changed.length} read`);
    await button(page, 'Continue your plan').click();
    await expect.poll(() => idsOfRows(page)).toEqual(changed);
    await button(page, 'Unread').click();
    await expect.poll(() => idsOfRows(page)).toEqual(changed.filter((id) => id !== first));
    await button(page, /^Undo/).first().click();
    await expect(column(page)).not.toContainText('You skipped');
  });

  test('a later visit opens the last workspace, but a link opens what it names', async ({ page, context, request }) => {
    await request.post(`${server.url}/api/workspaces`, { data: { name: 'peat' }, headers });
    await page.goto(`${server.url}/w/peat/`);
    await page.waitForFunction(() => Object.values(localStorage).includes('peat'));
    const later = await context.newPage();
    await later.goto(server.url, { waitUntil: 'commit' });
    await expect(later).toHaveURL(/\/w\/peat\/$/);
    const linked = await context.newPage();
    await linked.goto(`${server.url}/?plan=Raft`);
    await ready(linked);
    await expect(row(linked, raft)).toBeVisible();
  });
});
