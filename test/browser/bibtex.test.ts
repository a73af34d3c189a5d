import { readFile } from 'node:fs/promises';
import { column, expect, open, picture, ready, test, tray } from './support.ts';

for (const [name, address, opener] of [
  ['a reading list', '/', 'button:has-text("Reading list:")'],
  ['a cluster', '/', 'button.subject'],
  ['a path', '/?path=Lamport+clocks&to=Spanner', null],
]) {
  test(`${name} gives the same BibTeX on the clipboard and as a file`, async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await open(page, address);
    if (opener !== null) await page.locator(opener).first().click();
    await ready(page);
    await column(page).getByRole('button', { name: 'Copy BibTeX' }).click();
    await expect(page.getByRole('button', { name: 'BibTeX copied' })).toBeVisible();
    await page.getByRole('button', { name: 'Select all' }).click();
    const download = page.waitForEvent('download');
    await tray(page).getByRole('button', { name: 'Download BibTeX' }).click();
    const text = await readFile(await (await download).path(), 'utf8');
    await expect(tray(page)).toContainText(`${text.match(/^@/gm).length} selected`);
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(text);
    await picture(page, `bibtex-${name.split(' ').at(-1)}`);
  });
}
