/** What the page says when there is nothing to show, nobody answers, or too much was asked for. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Route } from '@playwright/test';
import { type Served, serve } from './served.ts';
import {
  box,
  clocks,
  column,
  expect,
  open,
  panel,
  paxos,
  picture,
  raft,
  ready,
  rows,
  test,
  violations,
} from './support.ts';

test.describe('when the server goes away', () => {
  let server: Served;
  test.beforeAll(async () => {
    const home = process.env.STEMMA_BROWSER_HOME;
    if (home === undefined) throw new Error('STEMMA_BROWSER_HOME is not set: global-setup.ts did not run.');
    server = await serve(home);
  });
  test.afterAll(() => server.stop());

  test('the page says so, keeps what it has, and goes on when the server is back', async ({ page, expectFailures }) => {
    // Two servers are started and one ended on the way.
    test.slow();
    expectFailures.yes = true;
    await open(page, `${server.url}/?stemma=${paxos}`);
    const shown = await rows(page).count();
    const port = Number(new URL(server.url).port);
    await server.stop();
    await page.getByLabel('Distance').selectOption('3 citations away');
    await expect(page.getByRole('alert')).toContainText('The server does not answer.');
    expect(shown).toBeGreaterThan(10);
    await expect(rows(page)).toHaveCount(shown);
    await box(page).fill('raft');
    await expect(page.locator('.search-foot')).toContainText('The server does not answer.');
    await page.keyboard.press('Escape');
    await picture(page, 'state-offline');
    expect(await violations(page)).toEqual([]);
    server = await serve(process.env.STEMMA_BROWSER_HOME!, { port });
    await page.getByRole('button', { name: 'Try again' }).first().click();
    await ready(page);
    await expect(page.getByRole('alert')).toHaveCount(0);
    await expect(column(page)).toContainText(/\d+ papers/);
  });
});

test('a paper that is not in the graph is named as the trouble', async ({ page, expectFailures }) => {
  expectFailures.yes = true;
  await page.goto('/?stemma=doi:10.1/none&paper=doi:10.1/none');
  await expect(page.getByRole('alert')).toContainText('10.1/none');
  await expect(panel(page)).toContainText('This paper cannot be shown');
  await picture(page, 'state-not-found');
  expect(await violations(page)).toEqual([]);
});

test('a paper on which nothing builds says so and offers the other way', async ({ page, request }) => {
  const { papers } = (await (await request.get('/api/field?limit=1000')).json()) as {
    papers: { paper: { id: string; counts: { references: number; citations: number } } }[];
  };
  const newest = papers.find(({ paper: { counts } }) => counts.citations === 0 && counts.references > 3)?.paper;
  expect(newest).toBeDefined();
  await open(page, `/?stemma=${encodeURIComponent(newest!.id)}`);
  await expect(page.getByText('No paper fetched so far builds on it')).toBeVisible();
  await picture(page, 'state-nothing-builds-on-it');
  expect(await violations(page)).toEqual([]);
  await page.getByRole('button', { name: 'Look both ways' }).click();
  await expect(page).toHaveURL(/way=both/);
});

test('an answer too large for one picture says how many are shown, and gives the rest', async ({ page }) => {
  await open(page, `/?stemma=${clocks}&depth=all`);
  await expect(column(page)).toContainText(/90 of \d+ papers/);
  await page.getByRole('button', { name: /^Show (all|\d+)/ }).click();
  await expect(column(page)).not.toContainText(/\d+ of \d+ papers/);
});

test('waiting shows, and the answer replaces it', async ({ page }) => {
  const asked = new Promise<Route>((resolve) => void page.route('**/api/stemma?**', resolve));
  await page.goto(`/?stemma=${raft}`);
  await expect(page.getByText('Loading …')).toBeVisible();
  await picture(page, 'state-loading');
  await (await asked).continue();
  await ready(page);
  await expect(page.getByText('Loading …')).toHaveCount(0);
});

test('an empty graph says how to fill it', async ({ page }) => {
  const home = mkdtempSync(join(tmpdir(), 'stemma-empty-'));
  const { runCli } = await import('../support/run-cli.ts');
  await runCli(['ingest', '-', '--json'], { home, input: '# Nothing\n' });
  const server = await serve(home);
  try {
    await page.goto(server.url);
    await expect(page.getByText('No papers yet.')).toBeVisible();
    await expect(page.getByText('Loading …')).toHaveCount(0);
    await picture(page, 'state-empty');
    expect(await violations(page)).toEqual([]);
  } finally {
    await server.stop();
    rmSync(home, { recursive: true, force: true });
  }
});

test('titles are text, whatever they say and in whatever direction', async ({ page }) => {
  const hostile = '<img src=x onerror=alert(1)> العنوان الطويل جدا לבדיקה '.repeat(8);
  await page.route('**/api/stemma?**', async (route) => {
    const response = await route.fetch();
    const answer = (await response.json()) as { papers: { paper: { title: string; shortName?: string } }[] };
    const [first] = answer.papers;
    delete first!.paper.shortName;
    first!.paper.title = hostile;
    await route.fulfill({ json: answer });
  });
  await open(page, `/?stemma=${paxos}`);
  const hostileRow = rows(page).filter({ hasText: 'onerror' });
  await expect(hostileRow).toHaveCount(1);
  expect(await page.locator('img').count()).toBe(0);
  await picture(page, 'state-right-to-left');
});
