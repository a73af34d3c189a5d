/** A tree on a field without labels: its themes, the filter, their BibTeX, and what is saved of them. */
/// <reference lib="dom" />
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { runCli } from '../support/run-cli.ts';
import { citation, storedPaper } from '../support/store-fixtures.ts';
import { themedField } from '../support/themed-field.ts';
import { type Served, serve } from './served.ts';
import { expect, open, picture, ready, rows, saved, test, violations } from './support.ts';

let home: string;
let server: Served;

test.describe.configure({ timeout: 180_000 });
test.beforeAll(async () => {
  home = mkdtempSync(join(tmpdir(), 'stemma-themes-'));
  const { papers, citations } = themedField();
  // A second tree, of more papers than the usual limit.
  papers.push(storedPaper('x:large', { title: 'A theory of soils', year: 1990 }));
  for (let at = 0; at < 120; at++) {
    const title = `Study ${at} on ${['root fungi', 'wind erosion', 'peat bogs'][at % 3]}`;
    papers.push(storedPaper(`x:soil${at}`, { title, year: 1991 + (at >> 2) }));
    citations.push(citation(`x:soil${at}`, 'x:large'));
    if (at >= 3) citations.push(citation(`x:soil${at}`, `x:soil${at % 3}`));
  }
  const idOf = (id: string) => `https://openalex.org/W${1000 + papers.findIndex((paper) => paper.id === id)}`;
  const works = papers.map(({ id, title, year, authors }) => ({
    ...{ id: idOf(id), title, display_name: title, publication_year: year, type: 'article' },
    authorships: authors.map(({ name }) => ({ author: { display_name: name } })),
    referenced_works: citations.filter(({ citing }) => citing === id).map(({ cited }) => idOf(cited)),
  }));
  writeFileSync(join(home, 'works.jsonl'), works.map((work) => JSON.stringify(work)).join('\n'));
  expect(await runCli(['import', '--openalex', join(home, 'works.jsonl')], { home })).toMatchObject({ code: 0 });
  server = await serve(home);
});
test.afterAll(async () => {
  await server.stop();
  rmSync(home, { recursive: true, force: true });
});

const openTree = (page: Page) => open(page, `${server.url}/?stemma=openalex:W1000`);
const theme = (page: Page, name: string) => page.locator('.theme').filter({ hasText: new RegExp(`^${name}`) });
const copied = (page: Page) => page.evaluate(() => navigator.clipboard.readText());

/** The labels of the papers that Cytoscape draws, each with as much of its title as is shown. */
function drawn(page: Page): Promise<string[]> {
  return page.locator('.map').evaluate((map) => {
    const { core, model } = (map as unknown as { stemmaMap: Record<string, never> }).stemmaMap;
    return core
      .nodes()
      .map((node) => model.looks.get(node.id()))
      .map(({ label, note }) => `${label} ${note}`);
  });
}

test('a tree opens with its themes, a theme opens to all its papers, and the dense tree is one click away', async ({
  page,
}) => {
  await openTree(page);
  await expect(theme(page, 'Gradient flows')).toContainText(/8 papers, 1995–2002.*Start with Adler 1995 Stability/);
  await expect(page.locator('.theme h3').last()).toHaveText('Camera traps');
  const before = await drawn(page);
  expect(before).toContain('Adler 1995 Stability for some gradient flows in the plane');
  expect(before.join()).not.toMatch(/\d{4}[a-z]/);

  const cats = async () => (await drawn(page)).filter((label) => /camera traps/i.test(label)).length;
  expect(await cats()).toBeLessThan(16);
  await page.getByRole('button', { name: 'Camera traps', exact: true }).press('Enter');
  await expect(rows(page)).toHaveCount(16);
  await expect.poll(cats).toBe(16);

  await page.getByRole('button', { name: 'Show as one tree' }).click();
  await expect(rows(page)).toHaveCount(40);
  await expect(page.getByRole('button', { name: 'Show by themes' })).toBeFocused();
});

test('a large tree is requested once, and its themes have all their papers', async ({ page }) => {
  const requests: string[] = [];
  page.on('request', (request) => requests.push(new URL(request.url()).pathname));
  await open(page, `${server.url}/?stemma=openalex:W${1000 + themedField().papers.length}`);
  await expect(theme(page, 'Peat bogs')).toContainText('40 papers');
  expect(requests.filter((path) => path === '/api/stemma')).toHaveLength(1);
  await page.getByRole('button', { name: 'Peat bogs', exact: true }).click();
  await expect(rows(page)).toHaveCount(40);
});

test('a theme, and what the filter leaves, is BibTeX in one click', async ({ page }) => {
  await openTree(page);
  await theme(page, 'Traffic congestion')
    .getByRole('button', { name: /Copy BibTeX/ })
    .click();
  await expect.poll(async () => (await copied(page)).match(/^@/gm)?.length).toBe(8);
  expect(await copied(page)).not.toContain('gradient');

  await page.getByRole('searchbox', { name: 'Filter by words or author' }).fill('uniqueness');
  await expect(rows(page)).toHaveCount(3);
  await expect(page).toHaveURL(/about=uniqueness/);
  await page.getByRole('button', { name: 'Copy BibTeX: all papers' }).click();
  // With the root.
  await expect.poll(async () => (await copied(page)).match(/^@/gm)?.length).toBe(4);
});

test('a saved drawing and a shared page show the themes', async ({ page }) => {
  await openTree(page);
  const drawing = readFileSync(await saved(page, 'Drawing'), 'utf8');
  for (const text of ['>Gradient flows<', 'Stability for some gradient flows']) expect(drawing).toContain(text);
  await page.goto(pathToFileURL(await saved(page, 'One page')).href);
  await page.locator('svg text', { hasText: /^Camera traps/ }).click();
  await expect(page.locator('svg text', { hasText: 'cats in region' })).toHaveCount(15);
});

for (const [name, colorScheme, width] of [
  ['light', 'light', 1440],
  ['dark phone', 'dark', 390],
] as const) {
  test(`themes have no violation and can be walked with the keyboard: ${name}`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 800 });
    await openTree(page);
    await page.getByRole('button', { name: 'Gradient flows', exact: true }).click();
    await expect(rows(page)).toHaveCount(8);
    await ready(page);
    await picture(page, `themes-${colorScheme}`);
    expect(await violations(page)).toEqual([]);
    await page.locator('.map').focus();
    for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
    await expect(page.locator('#paper-title')).toContainText('Stability for some');
  });
}
