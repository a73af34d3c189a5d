/** WCAG 2.2 AA by axe in each theme, state and width, and that nothing sticks out of a narrow screen. */
import type { Page } from '@playwright/test';
import { box, expect, open, panel, paxos, picture, raft, test, violations } from './support.ts';

const states: readonly (readonly [string, string])[] = [
  ['field', '/'],
  ['field with a paper', `/?paper=${raft}`],
  ['subject', '/?subject=0'],
  ['reading list', '/?list=distributed-systems'],
  ['plan', '/?plan=Raft'],
  ['picture of a plan', '/?plan=Raft&show=picture'],
  ['all papers', '/?list='],
  ['most cited with a paper', `/?most-cited=&paper=${raft}`],
  ['nothing saved', '/?saved='],
  ['path', '/?path=Lamport+clocks&to=Spanner'],
  ['comparison', '/?compare=Paxos&with=Raft'],
  ['story', '/?story=consensus'],
  ['network', `/?stemma=${paxos}&view=network#selected=${raft}`],
  ['stemma', `/?stemma=${paxos}&way=both#selected=${raft}`],
];

/** Checks what is shown in both themes. The page follows the system's theme at once, so it is loaded only once. */
async function checkThemes(page: Page, name: string): Promise<void> {
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
    await picture(page, `${name.replaceAll(' ', '-')}-${colorScheme}`);
    expect(await violations(page), `in ${colorScheme} colors`).toEqual([]);
  }
}

for (const [state, address] of states) {
  test(`${state} has no violation in either theme`, async ({ page }) => {
    await open(page, address);
    await checkThemes(page, state);
  });
}

test('search and open details have no violation in either theme', async ({ page }) => {
  await open(page, `/?paper=${paxos}`);
  // Parts of the panel come later, and would shift the places of the others.
  await page.waitForLoadState('networkidle');
  await expect(panel(page).getByRole('heading', { name: 'Systems built on it' })).toBeVisible();
  for (const summary of await panel(page).locator('summary').all()) await summary.click();
  await expect(panel(page).locator('.neighbours li').first()).toBeVisible();
  await box(page).fill('paxos');
  await expect(page.locator('.search-option').first()).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await checkThemes(page, 'search');
});

for (const [width, height] of [
  [1024, 768],
  [390, 844],
] as const) {
  test.describe(`at ${width} pixels`, () => {
    test.use({ viewport: { width, height } });
    for (const [state, address] of states) {
      test(`${state} fits`, async ({ page }) => {
        await open(page, address);
        await picture(page, `${state.replaceAll(' ', '-')}-${width}`);
        const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
        expect(overflow).toBeLessThanOrEqual(0);
        const [header, view] = await Promise.all(
          ['.view-tabs', '.view'].map((part) => page.locator(part).boundingBox()),
        );
        expect(header!.y + header!.height, 'the tabs end above the answer').toBeLessThanOrEqual(view!.y);
        const titles = await page
          .locator('.paper-title')
          .evaluateAll((all) => all.slice(0, 5).map((each) => each.clientWidth));
        for (const room of titles) expect(room, 'room for a title').toBeGreaterThan(250);
        // At 1024 pixels the page has the parts that it has at 1440.
        if (width < 700) expect(await violations(page)).toEqual([]);
      });
    }
  });
}

test('the theme can be changed and stays', async ({ page }) => {
  await open(page, '/');
  await page.getByRole('button', { name: 'Change to dark colors' }).click();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
});

test('the page opens in the dark theme of the system', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('/?saved=');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
});

test('nothing is asked of any other host', async ({ page }) => {
  const hosts = new Set<string>();
  page.on('request', (request) => {
    const { protocol, host } = new URL(request.url());
    if (protocol.startsWith('http')) hosts.add(host);
  });
  await open(page, `/?stemma=${paxos}&paper=${paxos}`);
  expect([...hosts]).toEqual([new URL(page.url()).host]);
});
