/** The network of an answer or a selection: what Cytoscape holds, and what mouse and keyboard can do with it. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import type { Core } from 'cytoscape';
import { column, dynamo, expect, open, panel, paxos, placeOf, raft, ready, tab, test, tray } from './support.ts';

const ofRaft = `/?view=network#node=${raft}&expand=${raft}`;

function elements(page: Page) {
  return page.locator('.map').evaluate((element) => {
    const { core } = (element as unknown as { stemmaMap: { core: Core } }).stemmaMap;
    return {
      nodes: Object.fromEntries(core.nodes().map((node) => [node.id(), node.position()])),
      edges: core.edges().map((edge) => `${edge.source().id()} ${edge.target().id()}`),
    };
  });
}
const nodeCount = async (page: Page) => Object.keys((await elements(page)).nodes).length;

async function drag(page: Page, from: { x: number; y: number }, by: number): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + by, from.y + by, { steps: 4 });
  await page.mouse.up();
}

async function saved(page: Page, name: string | RegExp): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);
  return readFile(await file.path(), 'utf8');
}

test('a tree becomes a network with an edge for every citation, the same after a reload, and a tree again', async ({
  page,
  request,
}) => {
  const scripts: string[] = [];
  page.on('request', (asked) => scripts.push(asked.url()));
  await open(page, `/?stemma=${dynamo}`);
  expect(scripts.filter((url) => url.includes('load-network'))).toEqual([]);
  await tab(page, 'Network').click();
  await expect(column(page).getByRole('heading', { name: 'Network: What builds on Dynamo' })).toBeFocused();
  await ready(page);
  expect(scripts.filter((url) => url.includes('load-network'))).toHaveLength(1);
  const drawn = await elements(page);
  const { citations } = await (await request.post('/api/graph', { data: { ids: Object.keys(drawn.nodes) } })).json();
  expect(citations.length).toBeGreaterThan(100);
  expect(drawn.edges).toEqual(citations.map(({ citing, cited }) => `${citing} ${cited}`));
  await expect(page.getByRole('list', { name: 'Colors of the clusters' })).toContainText('Storage engines');
  await page.reload();
  await ready(page);
  expect(await elements(page)).toEqual(drawn);
  await page.getByRole('button', { name: '← What builds on Dynamo' }).click();
  await expect(column(page).getByRole('heading', { name: 'What builds on Dynamo', exact: true })).toBeVisible();
  await expect.poll(async () => (await elements(page)).edges).toEqual([]);
});

for (const address of ['plan=Raft', 'path=Lamport+clocks&to=Spanner', 'compare=Paxos&with=Raft', 'subject=0']) {
  test(`the answer to ${address} has a network`, async ({ page }) => {
    await open(page, `/?${address}&view=network`);
    expect((await elements(page)).edges.length).toBeGreaterThan(2);
  });
}

test('a dragged paper stays where it was put, in a saved drawing too', async ({ page }) => {
  await open(page, ofRaft);
  const [before, other] = [await placeOf(page, paxos), await placeOf(page, raft)];
  await drag(page, before, 30);
  const after = await placeOf(page, paxos);
  expect([after.x - before.x, after.y - before.y]).toEqual([expect.closeTo(30, -1), expect.closeTo(30, -1)]);
  expect(await placeOf(page, raft)).toEqual(other);
  await page.getByText('Share', { exact: true }).click();
  const drawing = await saved(page, /^Drawing/);
  const [, x] = new RegExp(`<circle cx="([\\d.]+)"[^>]*data-paper="${paxos}"`).exec(drawing)!;
  expect(Number(x)).toBeCloseTo((await elements(page)).nodes[paxos].x, 0);
  expect(drawing).toContain('>Consensus, Byzantine faults<');
});

test('a box selects papers, which become a network of their own and are exported', async ({ page }) => {
  await open(page, '/?view=network');
  const { x, y } = await placeOf(page, paxos);
  await page.keyboard.down('Shift');
  await drag(page, { x: x - 70, y: y - 70 }, 140);
  await page.keyboard.up('Shift');
  await expect(tray(page)).toBeVisible();
  const selected = new URLSearchParams(new URL(page.url()).hash.slice(1)).getAll('selected');
  expect(selected).toContain(paxos);
  await tray(page).getByRole('button', { name: 'As a network' }).click();
  await expect(
    column(page).getByRole('heading', { name: `Network: ${selected.length} selected papers` }),
  ).toBeVisible();
  await expect.poll(() => nodeCount(page)).toBe(selected.length);
  const graphml = await saved(page, 'GraphML');
  expect(graphml.match(/<node /g)).toHaveLength(selected.length);
  expect(graphml.match(/<edge /g)).toHaveLength((await elements(page)).edges.length);
});

test('a double click adds the neighbours of a paper, and a button removes them', async ({ page }) => {
  await open(page, `/?view=network#node=${raft}&node=${dynamo}`);
  const { x, y } = await placeOf(page, dynamo);
  await page.mouse.dblclick(x, y);
  await expect.poll(() => nodeCount(page)).toBeGreaterThan(20);
  await page.getByRole('button', { name: 'Remove the added papers' }).click();
  await expect.poll(() => nodeCount(page)).toBe(2);
});

test('the keyboard walks the network, expands, selects and opens', async ({ page }) => {
  await open(page, ofRaft);
  const before = await nodeCount(page);
  await page.locator('.map').focus();
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('.paper-tip')).toContainText('The Part-Time Parliament');
  await page.keyboard.press('e');
  await expect.poll(() => nodeCount(page)).toBeGreaterThan(before);
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Space');
  const selected = new URLSearchParams(new URL(page.url()).hash.slice(1)).get('selected')!;
  expect((await placeOf(page, selected)).x).toBeGreaterThan((await placeOf(page, paxos)).x);
  await page.keyboard.press('Enter');
  await expect(panel(page).getByRole('button', { name: 'Add its neighbours' })).toBeVisible();
});
