/** A study plan, how one paper led to another, and two papers beside each other: each journey with the keyboard alone. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { column, expect, open, panel, paxos, picture, raft, ready, test } from './support.ts';

/** Presses Tab until something of this name has the focus, as a person would. */
async function tabTo(page: Page, name: RegExp): Promise<void> {
  for (let presses = 0; presses < 60; presses++) {
    await page.keyboard.press('Tab');
    const focused = await page.evaluate(() => {
      const element = document.activeElement;
      return element?.getAttribute('aria-label') ?? element?.textContent ?? '';
    });
    if (name.test(focused)) return;
  }
  throw new Error(`Tab leads to nothing that is called ${name}.`);
}

test('a study plan: from a paper to the calendar, with a paper marked as read', async ({ page }) => {
  await open(page, `/?paper=${raft}`);
  await tabTo(page, /^What to read before it$/);
  await page.keyboard.press('Enter');
  await ready(page);
  await expect(page.getByRole('heading', { name: /^Study plan for/ })).toBeFocused();
  const steps = column(page).locator('.paper-list li');
  const marks = page.locator('.paper-shape:not(.is-basis)');
  await expect(marks).toHaveCount(await steps.count());
  await tabTo(page, /^Mark as read$/);
  await page.keyboard.press('Enter');
  await expect(column(page)).toContainText(/1 of \d+ papers read/);
  await expect(page.locator('.plan-mark.is-read')).toHaveCount(1);
  await page.reload();
  await ready(page);
  await expect(steps.first().getByRole('button', { pressed: true })).toBeVisible();
  await picture(page, 'plan-read');
  await tabTo(page, /^Download calendar$/);
  const download = page.waitForEvent('download');
  await page.keyboard.press('Enter');
  const calendar = await readFile(await (await download).path(), 'utf8');
  expect(calendar.match(/^BEGIN:VEVENT/gm)).toHaveLength(await steps.count());
  await steps.first().getByRole('button', { pressed: true }).press('Enter');
  await expect(column(page)).toContainText(/0 of \d+ papers read/);
});

test('numbers join the list and the picture of a plan', async ({ page }) => {
  await open(page, '/?plan=consensus&show=picture');
  const inList = await column(page)
    .locator('.paper-list li')
    .evaluateAll((steps) =>
      steps.map((step) => [step.getAttribute('data-paper'), step.querySelector('button')!.textContent]),
    );
  const inPicture = await page
    .locator('.paper-shape:has(.plan-number)')
    .evaluateAll((shapes) =>
      shapes.map((shape) => [shape.getAttribute('data-paper'), shape.querySelector('.plan-number')!.textContent]),
    );
  // A paper that was read has a tick in both.
  expect(inPicture).toEqual(inList.filter(([, place]) => place !== '✓'));
});

test('how one paper led to another: another end, another way, a paper on it', async ({ page }) => {
  await open(page, '/?path=Lamport+clocks&to=Spanner');
  await expect(column(page)).toContainText('Spanner does not cite Lamport clocks itself.');
  await tabTo(page, /^Through Megastore/);
  await page.keyboard.press('Enter');
  await expect(page.locator('.way-line.is-chosen')).toHaveCount(3);
  await tabTo(page, /^Megastore/);
  await page.keyboard.press('Enter');
  await expect(panel(page)).toContainText('Providing Scalable, Highly Available Storage');
  await page.goBack();
  await tabTo(page, /^The newer paper$/);
  await page.keyboard.type('Cassandra');
  await page.keyboard.press('Enter');
  await ready(page);
  await expect(page).toHaveURL(/to=Cassandra/);
  await expect(page.locator('.drawing')).toContainText('Cassandra');
});

test('two papers beside each other: the second is named, and all papers that build on both are a list', async ({
  page,
}) => {
  await open(page, `/?paper=${paxos}`);
  await tabTo(page, /^Compare it with another$/);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('textbox', { name: 'The second paper or topic' })).toBeFocused();
  await page.keyboard.type('Raft');
  await page.keyboard.press('Enter');
  await expect(column(page)).toContainText('Both are about consensus.');
  await tabTo(page, /^Builds on both$/);
  const total = Number(/Builds on both (\d+)/.exec((await column(page).textContent())!)![1]);
  await page.keyboard.press('Enter');
  await expect(column(page).locator('.paper-list li')).toHaveCount(total);
  await page.goBack();
  await expect(column(page).getByRole('heading', { name: 'Which to read first' })).toBeVisible();
});
