/** Adding papers with the keyboard: a pasted list and a file, a line that is reviewed, the picture that follows. */
/// <reference lib="dom" />
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Served, serve } from './served.ts';
import { expect, panel, paxos, picture, ready, test, violations } from './support.ts';

let home: string;
let server: Served;

// What is added must not show in other tests.
test.beforeAll(async () => {
  home = mkdtempSync(join(tmpdir(), 'stemma-adding-'));
  cpSync(process.env.STEMMA_BROWSER_HOME!, home, { recursive: true });
  server = await serve(home, { env: { STEMMA_OFFLINE: '1', STEMMA_TOKEN: 'open-sesame-please' } });
});
test.afterAll(async () => {
  await server.stop();
  rmSync(home, { recursive: true, force: true });
});

// Each list is read in a process of its own.
test.describe.configure({ timeout: 180_000 });

const lines = [
  'L. Lamport. Paxos Made Simple. 2001.',
  'Spanner: Google’s Globally-Distributed Database',
  'Distributed Algorithms',
  '<img src=x onerror=alert(1)> </script> \u202eno such paper',
];

test('a list is pasted, reviewed and shown with the keyboard alone', async ({ page, expectFailures }) => {
  // The first request lacks the token.
  expectFailures.yes = true;
  await page.goto(server.url);
  await ready(page);
  await page.getByRole('button', { name: 'Add papers' }).press('Enter');
  await expect(page.getByRole('textbox', { name: /Titles, references/ })).toBeFocused();
  await page.keyboard.insertText(lines.join('\n'));
  await page.getByLabel('Add to the demo').press('Space');
  await page.getByRole('button', { name: 'Add', exact: true }).press('Enter');
  await page.getByLabel(/STEMMA_TOKEN/).focus();
  await page.keyboard.type('open-sesame-please');
  await page.keyboard.press('Enter');

  await expect(page.getByRole('heading', { name: '2 to review' })).toBeVisible({ timeout: 120_000 });
  await expect(page.getByText('Stemma runs offline')).toBeVisible();
  await expect(page.getByRole('heading', { name: /2 found.*all here already/ })).toBeVisible();
  await expect(page.getByText(lines[3]!.slice(0, 20))).toBeVisible();
  await picture(page, 'adding');
  expect(await violations(page)).toEqual([]);

  await page
    .getByRole('button', { name: /^That is it: Distributed algorithms/i })
    .first()
    .press('Enter');
  await expect(page.getByRole('heading', { name: '3 found' })).toBeVisible();
  await expect(page.getByRole('heading', { name: '1 to review' })).toBeVisible();
  await expect(page.getByRole('heading', { name: '1 not found' })).toBeVisible();
  await ready(page);
  await expect(page).toHaveURL(/list=added-/);
  expect(await page.evaluate(() => document.activeElement?.closest('.adding') !== null)).toBe(true);
});

test('a file is added, and the token is asked for once', async ({ page, expectFailures }) => {
  expectFailures.yes = true;
  await page.goto(server.url);
  await page.evaluate(() => localStorage.setItem('stemma-token', 'open-sesame-please'));
  await ready(page);
  await page.getByRole('button', { name: 'Add papers' }).press('Enter');
  const file = (name: string, text: string) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text, 'latin1') });
  await page
    .getByLabel('Choose files')
    .setInputFiles([
      file('Café.bib', '@article{a, title = {Paxos Made Simple}, author = {José Lamport}, year = 2001}'),
      file('paper.pdf', '%PDF-1.7\n\u0001\u0002\u0000'),
    ]);
  await expect(page.getByRole('heading', { name: 'Café' })).toBeVisible({ timeout: 120_000 });
  await expect(page.getByRole('heading', { name: /1 found/ })).toBeVisible({ timeout: 120_000 });
  await expect(page.getByRole('alert')).toContainText('paper.pdf is truncated', { timeout: 120_000 });
});

test('a file that is dropped on the picture, beside an open paper, is added', async ({ page }) => {
  await page.goto(`${server.url}/?paper=${paxos}`);
  await ready(page);
  await expect(panel(page)).toBeVisible();
  await page.evaluate(() => {
    localStorage.setItem('stemma-token', 'open-sesame-please');
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(['@article{a, title = {Paxos Made Simple}, year = 2001}'], 'Locks.bib'));
    const over = document.querySelector('.map canvas')!;
    for (const name of ['dragover', 'drop']) {
      const event = new DragEvent(name, { dataTransfer, bubbles: true, cancelable: true });
      // Else the browser leaves the page for the file.
      if (over.dispatchEvent(event)) throw new Error(`${name} was left to the browser.`);
    }
  });
  await expect(panel(page)).toHaveCount(0);
  await expect(page.getByRole('heading', { name: 'Locks' })).toBeVisible({ timeout: 120_000 });
  await expect(page.getByRole('heading', { name: /1 found/ })).toBeVisible({ timeout: 120_000 });
});

test('the open lines of a reading list are reviewed from the list', async ({ page }) => {
  await page.goto(`${server.url}/?list=distributed-systems`);
  await ready(page);
  await page.evaluate(() => localStorage.setItem('stemma-token', 'open-sesame-please'));
  const review = page.getByRole('button', { name: /^Review \d+ lines$/ });
  const before = Number(/\d+/.exec((await review.textContent())!)![0]);
  await review.press('Enter');
  const open = page.getByRole('heading', { name: /to review Which/ });
  await expect(open).toContainText(`${before} to review`);
  await expect(page.locator('.open-line')).toHaveCount(before);
  const notFound = page.getByRole('heading', { name: /^\d+ not found/ });
  const missing = Number.parseInt((await notFound.textContent())!, 10);
  await page.getByRole('button', { name: 'None of these' }).first().press('Enter');
  await expect(notFound).toHaveText(`${missing + 1} not found`);
  await page.getByRole('button', { name: 'Search for another' }).first().press('Enter');
  await page.getByRole('searchbox').fill('Paxos Made Simple');
  await page
    .getByRole('button', { name: /^That is it: Paxos Made Simple/i })
    .last()
    .press('Enter');
  await expect(open).toContainText(`${before - 1} to review`);
});

test('two reading lists stand beside each other: what both name, and what only one does', async ({ page }) => {
  await page.goto(`${server.url}/?list=distributed-systems`);
  await ready(page);
  await page.getByLabel('Compare with another reading list').selectOption('Café');
  await expect(page.getByRole('heading', { name: 'Distributed systems and Café' })).toBeVisible();
  await expect(page.getByRole('list', { name: 'In both' })).toContainText('Paxos Made Simple');
  expect(
    await page.getByRole('list', { name: 'Only in Distributed systems' }).getByRole('listitem').count(),
  ).toBeGreaterThan(5);
});

test('a reading list is removed on its page, after asking', async ({ page }) => {
  await page.goto(server.url);
  await page.evaluate(() => localStorage.setItem('stemma-token', 'open-sesame-please'));
  await page.getByRole('button', { name: 'Reading list: Locks' }).click();
  await page.getByRole('button', { name: 'Remove this list' }).click();
  await page.getByRole('button', { name: 'Remove', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Reading list: Café' })).toBeVisible({ timeout: 120_000 });
  await expect(page.getByRole('button', { name: 'Reading list: Locks' })).toBeHidden();
});
