/** A reader's Zotero library on the page, against a mock of Zotero. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startZotero } from '../standin/zotero.ts';
import { serve } from './served.ts';
import { clocks, expect, open, panel, paxos, picture, row, rows, test, tray, violations } from './support.ts';

test('a library is read, marked, left out of a ranking, and gets what it lacks', async ({ page }) => {
  test.setTimeout(180_000);
  const [zotero, home] = [await startZotero(), mkdtempSync(join(tmpdir(), 'stemma-zotero-'))];
  const creators = [{ creatorType: 'author', firstName: 'Leslie', lastName: 'Lamport' }];
  const key = zotero.own.save({
    itemType: 'journalArticle',
    title: 'The part-time parliament',
    date: '1998',
    DOI: paxos.slice(4),
    creators,
  });
  cpSync(process.env.STEMMA_BROWSER_HOME!, home, { recursive: true });
  const server = await serve(home, { env: { ...zotero.env, STEMMA_OFFLINE: '1' } });
  try {
    await open(page, server.url);
    await page.getByRole('button', { name: 'A paper', exact: true }).click();
    await page.getByRole('checkbox', { name: /Add to the demo/ }).check();
    await picture(page, 'zotero-adding');
    await page.getByRole('button', { name: 'Read my Zotero library' }).click();
    await expect
      .poll(async () => (await fetch(`${server.url}/api/lists/zotero`)).status, { timeout: 120_000 })
      .toBe(200);

    await open(page, `${server.url}/?most-cited=`);
    await expect(row(page, paxos)).toContainText('In Zotero');
    await row(page, paxos).locator('.paper-row').click();
    await expect(panel(page).getByRole('link', { name: 'Show in Zotero' })).toHaveAttribute(
      'href',
      `zotero://select/library/items/${key}`,
    );
    for (const id of [paxos, clocks]) await row(page, id).getByRole('checkbox').check();
    await tray(page).getByRole('button', { name: 'Send to Zotero' }).click();
    await expect(tray(page)).toContainText(
      '1 paper will go to My Library, which is selected in Zotero. Zotero has 1 already.',
    );
    await picture(page, 'zotero-sending');
    expect([zotero.own.items.size, await violations(page)]).toEqual([1, []]);
    await tray(page).getByRole('button', { name: 'Add 1 paper' }).click();
    await expect(tray(page)).toContainText('1 paper added to My Library');
    expect(zotero.own.items.size).toBe(2);

    const filter = page.getByRole('combobox', { name: 'Leave out a list' });
    await filter.selectOption('zotero');
    await expect(row(page, paxos)).toHaveCount(0);
    await expect(rows(page)).toHaveCount(20);
    await open(page, `${server.url}/?search=lamport`);
    await expect(row(page, paxos)).toBeVisible();
    await filter.selectOption('zotero');
    await expect(row(page, paxos)).toHaveCount(0);
    await picture(page, 'zotero-filter');
  } finally {
    await Promise.all([server.stop(), zotero.close()]);
    rmSync(home, { recursive: true });
  }
});
