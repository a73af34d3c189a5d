/** Requests of several sentences in the box, and the sentences that open an answer. */
import { readFile } from 'node:fs/promises';
import { box, column, expect, open, ready, suggestions, test } from './support.ts';

test('a request gets its main answer, says how it was read, and offers its other part', async ({ page }) => {
  await open(page, '/');
  await box(page).fill(
    "I'm a backend engineer reading theanalyst/awesome-distributed-systems. Explain the difference between Lamport timestamps and vector clocks. Also, what does eventual consistency mean?",
  );
  await box(page).press('Enter');
  const request = page.getByRole('complementary', { name: 'Your request' });
  await expect(request).toContainText('Read as: How do Lamport clocks and vector clocks differ?');
  await expect(column(page)).toContainText('Vector clocks can tell that two events were concurrent');
  await expect(column(page)).toContainText('Written by a language model.');
  await request.getByRole('button', { name: /eventual consistency/ }).click();
  await expect(column(page)).toContainText('Eventual consistency means that');
  await column(page).getByRole('button', { name: 'What to read first' }).click();
  await ready(page);
  await expect(request).toBeHidden();
  await expect(column(page).locator('.paper-title b')).toContainText(['Bayou', 'Dynamo']);
});

test('a request that is not understood runs nothing', async ({ page }) => {
  await open(page, '/');
  await box(page).fill('My team runs Raft and Paxos in one service. Please fix the error in my config file.');
  await box(page).press('Enter');
  await expect(page.getByText('Stemma is not sure what you ask.')).toBeVisible();
  await expect(suggestions(page).first()).toHaveAttribute('aria-selected', 'false');
  await expect(page).toHaveURL(/\/$/);
});

test('a plan leaves out what the request says the reader knows', async ({ page }) => {
  await open(page, '/');
  await box(page).fill(
    'I have read Paxos Made Simple. Please make me a four-week study plan for consensus that includes Zab.',
  );
  await box(page).press('Enter');
  const names = column(page).locator('.paper-title b');
  await expect(names.filter({ hasText: /^Zab$/ })).toBeVisible();
  await expect(names.filter({ hasText: 'Paxos Made Simple' })).toHaveCount(0);
});

for (const [words, title] of [
  ['BibTeX for Raft', 'Understandable Consensus'],
  ['export what builds on Dynamo', 'Cassandra'],
]) {
  test(`"${words}" downloads these papers`, async ({ page }) => {
    await open(page, '/');
    await box(page).fill(words);
    const download = page.waitForEvent('download');
    await box(page).press('Enter');
    expect(await readFile(await (await download).path(), 'utf8')).toContain(title);
  });
}

test('words that ask nothing known get questions about their subject', async ({ page }) => {
  await open(page, '/');
  await box(page).fill('is Raft still relevant');
  await expect(page.getByText('Stemma is not sure what you want to know about "Raft".')).toBeVisible();
  await suggestions(page).filter({ hasText: 'What builds on Raft?' }).click();
  await expect(page).toHaveURL(/stemma=/);
});
