/**
 * What browser tests share: the page with a guard on its console, papers by name, and what the map says it drew. Nothing
 * here looks into the page's own modules.
 */
/// <reference lib="dom" />
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { AxeBuilder } from '@axe-core/playwright';
import { test as base, expect, type Page } from '@playwright/test';

export const paxos = 'doi:10.1145/279227.279229';
export const dynamo = 'doi:10.1145/1294261.1294281';
export const raft = 'title:2e24cd395902157b';
export const clocks = 'doi:10.1145/359545.359563';

export function served(): string {
  const url = process.env.STEMMA_BROWSER_URL;
  if (url === undefined) throw new Error('No server was started: global-setup.ts did not run.');
  return url;
}

/** Tests fail on any console error (the security policy's refusals too) unless they say that they expect failures. */
export const test = base.extend<{ expectFailures: { yes: boolean } }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads the pattern
  expectFailures: async ({}, use) => use({ yes: false }),
  baseURL: async ({ baseURL: _ }, use) => use(served()),
  page: async ({ page, expectFailures }, use) => {
    const problems: string[] = [];
    page.on('pageerror', (error) => problems.push(`uncaught: ${error.message}`));
    page.on('console', (message) => {
      const isNetwork = /Failed to load resource/.test(message.text());
      if (message.type() === 'error' && !(expectFailures.yes && isNetwork)) problems.push(message.text());
    });
    await use(page);
    expect(problems, 'errors on the console').toEqual([]);
  },
});

/** Until the answer is drawn; a server that was just started on a busy machine takes its time for the first. */
export async function ready(page: Page): Promise<void> {
  // A wide list is ready without a picture.
  const drawn = page.locator('.is-wide[data-ready=true], .view:not(.is-wide) :is(.map, .drawing)[data-ready=true]');
  await expect(drawn.first()).toBeVisible({ timeout: 30_000 });
  await page.evaluate(() => document.fonts.ready);
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
}

export async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await ready(page);
}

/** The question with its list: wide, or beside the picture. */
export const column = (page: Page) => page.getByRole('region', { name: 'List' });
export const box = (page: Page) => page.getByRole('combobox', { name: 'Ask about a paper or a topic' });
export const suggestions = (page: Page) => page.getByRole('listbox', { name: 'Suggestions' }).getByRole('option');
export const tab = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Views' }).getByRole('link', { name });
export const tray = (page: Page) => page.getByRole('region', { name: 'Selection' });
export const panel = (page: Page) => page.locator('.paper');
export const rows = (page: Page) => page.locator('.paper-list li');
export const row = (page: Page, id: string) => page.locator(`.paper-list li[data-paper="${id}"]`);

/** Where the map drew a paper, in pixels of the page. */
export async function placeOf(page: Page, id: string): Promise<{ x: number; y: number }> {
  const place = await page.locator('.map').evaluate((element, paper) => {
    const { stemmaMap } = element as unknown as {
      stemmaMap: { placeOf(id: string): { x: number; y: number } | null };
    };
    const at = stemmaMap.placeOf(paper);
    const box = element.getBoundingClientRect();
    return at === null ? null : { x: box.x + at.x, y: box.y + at.y };
  }, id);
  if (place === null) throw new Error(`${id} is not on the map.`);
  return place;
}

const axeScript = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Violations of WCAG 2.2 AA, as lines that say where. */
export async function violations(page: Page): Promise<string[]> {
  // Load axe here, once and minified: the builder would load its full source twice for each check.
  if (await page.evaluate(() => !('axe' in window))) await page.evaluate(axeScript);
  const { violations: found } = await new AxeBuilder({ page, axeSource: ';' })
    // The page has no frames, so axe needs no second page; and describing all that passed takes longer than the checks.
    .setLegacyMode()
    .options({ resultTypes: ['violations'] })
    .withTags(['wcag2a', 'wcag2aa', 'wcag21aa', 'wcag22aa', 'best-practice'])
    .analyze();
  return found.flatMap(({ id, help, nodes }) =>
    nodes.map(({ target, failureSummary }) => `${id}: ${help}: ${target.join(' ')} ${failureSummary ?? ''}`),
  );
}

/** With `STEMMA_PICTURES=1`, saves a screenshot in `test-results/pictures`. No test reads it. */
export async function picture(page: Page, name: string): Promise<void> {
  if (process.env.STEMMA_PICTURES === '1') await page.screenshot({ path: `test-results/pictures/${name}.png` });
}

/** Saves what is shown in one of the ways that Share offers, and returns the file's path. */
export async function saved(page: Page, way: string): Promise<string> {
  await page.getByText('Share', { exact: true }).click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: way }).click(),
  ]);
  const path = test.info().outputPath(download.suggestedFilename());
  await download.saveAs(path);
  return path;
}

export { expect };

/** The year of each listed paper. It follows the name, or is part of a label such as "Kessler 1995". */
export const yearsOfRows = (page: Page) =>
  rows(page).evaluateAll((all) =>
    all.map((item) => {
      const byline = item.querySelector('.paper-byline');
      if (byline !== null) return Number(/\d{4}/.exec(byline.textContent!)?.[0]);
      const beside = item.querySelector('.paper-row > .muted:not(.paper-says)')!.textContent!;
      return Number((/\d{4}/.exec(beside) ?? /\d{4}$/.exec(item.querySelector('b')!.textContent!))?.[0]);
    }),
  );
