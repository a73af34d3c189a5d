/** A database export with cited references needs no network and no demo. */
/// <reference lib="dom" />
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { wosExport } from '../support/made-exports.ts';
import { sheetOf, workbookOf } from '../support/office-files.ts';
import { runCli } from '../support/run-cli.ts';
import { type Served, serve } from './served.ts';
import { box, expect, open, picture, ready, test, tray } from './support.ts';

let home: string;
let server: Served;

test.beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), 'stemma-export-'));
  await runCli(['demo', 'remove'], { home });
  server = await serve(home);
});
test.afterEach(async ({ page }) => {
  // An open page would report its failed requests.
  await page.close();
  await server.stop();
  rmSync(home, { recursive: true, force: true });
});
test.describe.configure({ timeout: 180_000 });

async function drop(page: Page, name: string, content: Buffer): Promise<void> {
  await page.goto(server.url);
  await expect(box(page)).toBeVisible();
  await page.waitForLoadState('networkidle');
  await page.evaluate(
    (file) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([Uint8Array.from(file.bytes)], file.name));
      document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    { name, bytes: [...content] },
  );
}

test('a dropped Web of Science export gives clusters, a family tree and BibTeX', async ({ page }) => {
  const topics = ['tidal mixing estuary salinity sediment current', 'glacier melting snow alpine moraine retreat'];
  const text = wosExport(
    40,
    12,
    topics.map((words) => words.split(' ')),
  );
  await drop(page, 'savedrecs.txt', Buffer.from(text));
  await expect(page.getByRole('heading', { name: /40 found/ })).toBeVisible({ timeout: 120_000 });
  await expect
    .poll(async () => (await (await page.request.get(`${server.url}/api/stats`)).json()).lists, { timeout: 60_000 })
    .toBe(1);

  await open(page, server.url);
  for (const words of topics)
    await expect(
      page.locator('button.subject', { hasText: new RegExp(words.replaceAll(' ', '|'), 'i') }).first(),
    ).toBeVisible();

  await box(page).fill('what builds on 10.4321/made.0');
  await box(page).press('Enter');
  await expect(page.locator('.theme, .paper-list li').filter({ hasText: /tidal/ }).first()).toBeVisible();
  await ready(page);
  await picture(page, 'database-export');

  await page.getByRole('button', { name: 'Select all' }).click();
  const download = page.waitForEvent('download');
  await tray(page).getByRole('button', { name: 'Download BibTeX' }).click();
  const bibtex = readFileSync(await (await download).path(), 'utf8');
  // The records with even numbers are those of the first topic.
  const numbers = [...bibtex.matchAll(/doi\s*= \{10\.4321\/made\.(\d+)/g)].map(([, n]) => Number(n));
  expect(numbers.length).toBeGreaterThan(15);
  expect(numbers.filter((n) => n % 2 === 1)).toEqual([]);
});

test('a dropped workbook is read', async ({ page }) => {
  await drop(page, 'Peat.xlsx', workbookOf({ A: sheetOf(['Title', 'Year'], ['Salt wedges under ice', '2021']) }));
  await expect(page.getByRole('heading', { name: /1 found/ })).toBeVisible({ timeout: 120_000 });
});

const words = ['tidal mixing estuary salinity sediment current'.split(' ')];
const fileOf = (name: string, text: string) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
const jobsOf = async (page: Page) => (await (await page.request.get(`${server.url}/api/jobs`)).json()).running;
const listNamed = (page: Page, name: string) => page.locator('.added', { has: page.getByRole('heading', { name }) });

async function choose(page: Page, files: ReturnType<typeof fileOf>[]): Promise<void> {
  await page.goto(server.url);
  await page.getByRole('button', { name: 'Add papers' }).first().press('Enter');
  await page.getByLabel('Choose files').setInputFiles(files);
}

test('files that are added together are one job, and each is a list with its own papers', async ({ page }) => {
  await choose(page, [fileOf('first.txt', wosExport(12, 0, words))]);
  await expect(listNamed(page, 'first')).toContainText('0 here already, 12 new', { timeout: 120_000 });
  await choose(page, [fileOf('second.txt', wosExport(20, 0, words)), fileOf('third.txt', wosExport(30, 0, words))]);
  await expect(listNamed(page, 'second')).toContainText('12 here already, 8 new', { timeout: 120_000 });
  await expect(listNamed(page, 'third')).toContainText('12 here already, 18 new');
  await expect(page.getByRole('heading', { name: 'Added 50 lines' })).toBeVisible();
  expect(await jobsOf(page)).toMatchObject([{ title: '2 files', status: 'done' }, { title: 'first.txt' }]);
  await picture(page, 'files-together');
});

test('a file that cannot be read fails alone among those that are added with it', async ({ page }) => {
  await choose(page, [fileOf('empty.bib', '% nothing\n'), fileOf('good.txt', wosExport(12, 0, words))]);
  await expect(listNamed(page, 'good')).toContainText('12 found', { timeout: 120_000 });
  await expect(page.getByRole('alert')).toHaveCount(1);
  await expect(listNamed(page, 'empty.bib').getByRole('alert')).toContainText('empty.bib has no entries');
});
