/** What people come for, from the first click to the file in their hands. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import type { MapModel } from '../../web/map/map-model.ts';
import {
  box,
  clocks,
  column,
  dynamo,
  expect,
  open,
  panel,
  paxos,
  picture,
  placeOf,
  raft,
  ready,
  row,
  rows,
  suggestions,
  test,
  tray,
  yearsOfRows,
} from './support.ts';

test('what builds on Paxos: from the search box to the BibTeX of all of it', async ({ page }) => {
  await open(page, '/');
  await box(page).fill('paxos');
  await page.getByRole('option', { name: /^What builds on Paxos/ }).click();
  await ready(page);
  await expect(page.getByRole('heading', { name: 'What builds on Paxos' })).toBeVisible();
  await page.getByRole('button', { name: 'Select all' }).click();
  const download = page.waitForEvent('download');
  await tray(page).getByRole('button', { name: 'Download BibTeX' }).click();
  const text = await readFile(await (await download).path(), 'utf8');
  expect(text.match(/^@\w+\{/gm)).toHaveLength(91);
  expect(text).toMatch(/@article\{lamport1998part/);
  expect(text).toContain('burrows2006chubby');
});

test('the same with the keyboard alone', async ({ page }) => {
  await open(page, '/');
  await page.keyboard.press('/');
  await page.keyboard.type('part-time parliament');
  await expect(page.getByRole('option', { name: /The Part-Time Parliament/ })).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await ready(page);
  await expect(page.getByRole('heading', { name: 'What builds on Paxos' })).toBeFocused();
  await rows(page).nth(2).getByRole('button').focus();
  await page.keyboard.press(' ');
  await expect(tray(page)).toContainText('1 selected');
  await page.keyboard.press('a');
  await expect(tray(page)).toContainText('91 selected');
  await page.keyboard.press('End');
  await expect(rows(page).last().getByRole('button')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(panel(page)).toBeVisible();
});

test('Enter right after typing waits for the suggestions and takes the first', async ({ page }) => {
  await open(page, '/');
  await page.keyboard.press('/');
  await page.keyboard.type('what builds on dynamo');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'What builds on Dynamo' })).toBeFocused();
});

/** The ids of the papers on the map, and the names of its lanes. */
function pictured(page: Page): Promise<{ ids: string[]; lanes: string[] }> {
  return page.locator('.map').evaluate((element) => {
    const { scene, laneNames } = (element as unknown as { stemmaMap: { model: MapModel } }).stemmaMap.model;
    return {
      ids: [...scene.nodes.map(({ id }) => id), ...scene.undated],
      lanes: scene.lanes.map(({ cluster }) => laneNames.get(cluster)!.name),
    };
  });
}

test('a cluster opens into the whole picture, with all its papers and a lane for each part', async ({ page }) => {
  await open(page, '/');
  const cluster = column(page).getByRole('button', { name: /^Consensus/ });
  const papers = Number(/\d+/.exec((await cluster.textContent())!)![0]);
  await cluster.click();
  await expect(column(page).getByRole('heading', { name: /^Consensus/ })).toBeFocused();
  await expect(rows(page).first()).toContainText('Paxos');
  await ready(page);
  const { ids, lanes } = await pictured(page);
  expect(ids).toHaveLength(papers);
  expect(lanes).toEqual(expect.arrayContaining(['Blockchains', 'Quorums']));
  await picture(page, 'subject');
  await page.getByRole('button', { name: 'How it developed' }).click();
  await expect(page).toHaveURL(/story=&cluster=0/);
});

test('a question about systems shows the tree with them, and its legend explains squares and colors', async ({
  page,
}) => {
  await open(page, '/?ask=How+did+Dynamo+influence+modern+databases');
  await expect(column(page).getByRole('link', { name: 'Riak KV' })).toBeVisible();
  expect((await pictured(page)).ids).toEqual(expect.arrayContaining([dynamo, 'system:riak']));
  await expect(page.locator('.legend')).toContainText(/Storage engines.*System that people run/);
});

test('the picture beside a list shows its papers, also those that the field leaves out', async ({ page }) => {
  await open(page, '/?ask=papers+similar+to+Raft&papers=5&show=picture');
  await expect(rows(page).first()).toBeVisible();
  const listed = await rows(page).evaluateAll((all) => all.map((each) => each.getAttribute('data-paper')));
  expect(listed.length).toBeGreaterThan(5);
  expect((await pictured(page)).ids).toEqual(expect.arrayContaining(listed));
});

test('a tree keeps well-known papers that cite its root, and says how it relates to all descendants', async ({
  page,
  request,
}) => {
  await open(page, `/?stemma=${clocks}`);
  expect((await pictured(page)).ids).toContain('doi:10.1145/214451.214456');
  const { answer } = await (await request.get('/api/ask?q=what+builds+on+Lamport+clocks')).json();
  await expect(column(page)).toContainText(`in passing: ${answer.truncated?.total ?? answer.papers.length} in all`);
});

/** Where the map has every paper, in pixels of the page. */
async function places(page: Page): Promise<unknown> {
  return page.locator('.map').evaluate((element) => {
    const { stemmaMap: map } = element as unknown as {
      stemmaMap: { placeOf(id: string): unknown; model: { scene: { nodes: { id: string }[] } } };
    };
    const { left, top, width, height } = element.getBoundingClientRect();
    return { left, top, width, height, papers: map.model.scene.nodes.map(({ id }) => [id, map.placeOf(id)]) };
  });
}

for (const [name, address] of [
  ['field', '/'],
  ['family tree', `/?stemma=${paxos}`],
] as const) {
  test(`opening a paper moves nothing in the ${name}, unless the pane covers that paper`, async ({ page }) => {
    await page.clock.install();
    await open(page, address);
    const before = await places(page);
    const { x, y } = await placeOf(page, paxos);
    await page.mouse.move(x, y);
    await expect(page.locator('.paper-tip')).toBeVisible();
    expect(await places(page)).toEqual(before);
    await page.mouse.click(x, y);
    await expect(panel(page)).toContainText('Part-Time Parliament', { ignoreCase: true });
    await page.clock.runFor(1000);
    expect(await places(page)).toEqual(before);

    await panel(page).getByRole('button', { name: 'Close the paper' }).click();
    const [last] = before.papers.reduce((a, b) => (b[1].x > a[1].x ? b : a));
    const covered = await placeOf(page, last);
    await page.mouse.click(covered.x, covered.y);
    await expect(panel(page)).toBeVisible();
    const edge = (await page.locator('.pane').boundingBox())!.x;
    expect(covered.x).toBeGreaterThan(edge);
    await expect.poll(async () => (await placeOf(page, last)).x).toBeLessThan(edge);
    await panel(page).getByRole('button', { name: 'Close the paper' }).click();
    await expect(panel(page)).toHaveCount(0);
    await expect.poll(async () => (await placeOf(page, last)).x).toBeCloseTo(covered.x);
  });
}

test('a drawing makes room for the pane, and on a phone takes only the height that it needs', async ({ page }) => {
  await open(page, `/?compare=Paxos&with=Raft&paper=${raft}`);
  const edges = (selector: string) => page.locator(selector).evaluate((each) => each.getBoundingClientRect().toJSON());
  await expect(panel(page)).toBeVisible();
  expect((await edges('.drawing svg')).right).toBeLessThanOrEqual((await edges('.pane')).left + 1);
  await page.setViewportSize({ width: 390, height: 800 });
  await open(page, '/?path=Paxos&to=Raft');
  expect((await edges('.column')).top - (await edges('.drawing svg')).bottom).toBeLessThan(20);
});

test('back and forward walk the way that was taken', async ({ page }) => {
  await open(page, `/?stemma=${paxos}`);
  const { x, y } = await placeOf(page, raft);
  await page.mouse.click(x, y);
  await panel(page)
    .getByRole('button', { name: /^What builds on it: all/ })
    .click();
  await expect(page.getByRole('heading', { name: 'What builds on Raft' })).toBeVisible();
  await page.goBack();
  await expect(panel(page)).toContainText('Understandable Consensus');
  await page.goBack();
  await expect(panel(page)).toHaveCount(0);
  await expect(page.getByRole('heading', { name: 'What builds on Paxos' })).toBeVisible();
  await page.goForward();
  await page.goForward();
  await expect(page.getByRole('heading', { name: 'What builds on Raft' })).toBeVisible();
});

test('the parts of a question can be changed', async ({ page }) => {
  // A tree by themes lists its themes, not its papers.
  await open(page, `/?stemma=${raft}&layout=dense`);
  await page.getByLabel('Direction').selectOption('What it builds on');
  await expect(page.getByRole('heading', { name: 'What Raft builds on' })).toBeVisible();
  await page.getByLabel('Distance').selectOption('3 citations away');
  await page.getByLabel('Years').selectOption('Since 2000');
  await expect(page).toHaveURL(/way=up&depth=3&from=2000/);
  await ready(page);
  await expect(rows(page).first()).toBeVisible();
  const years = await yearsOfRows(page);
  expect(years.length).toBeGreaterThan(5);
  for (const year of years) expect(year).toBeGreaterThanOrEqual(2000);
});

test('every line of a reading list is there, with what became of it and why', async ({ page, request }) => {
  const { items } = (await (await request.get('/api/lists/distributed-systems')).json()) as {
    items: { status: string }[];
  };
  await open(page, '/');
  await page.getByRole('button', { name: 'Reading list: Distributed systems' }).click();
  await expect(page.locator('.entry')).toHaveCount(items.length);
  for (const reason of await page.locator('.entry-reason').allTextContents()) {
    expect(reason).toMatch(
      /^(found|unclear|not found|not a paper|blog|book|course|list|talk|tool|venue|video) · line \d+ of the file · \S/,
    );
  }
  await page.getByRole('button', { name: /\d+ not found/ }).click();
  await expect(page.locator('.entry')).toHaveCount(items.filter(({ status }) => status === 'unresolved').length);
});

test('a question in words is answered as it was understood, and a missing paper is said to be missing', async ({
  page,
}) => {
  await open(page, '/');
  await box(page).fill('what builds on paxos since 2015');
  await expect(suggestions(page)).toHaveText(['What builds on Paxos since 2015?']);
  await box(page).press('Enter');
  await expect(page).toHaveURL(/stemma=.*from=2015/);
  await box(page).fill('attention is all you need');
  await expect(page.locator('.search-foot')).toContainText('“attention is all you need” is not in this graph.');
  // Search hits are offered, but no question about another paper.
  await expect(suggestions(page)).toHaveText([/visual attention/, /visual attention/]);
  await expect(page.getByRole('button', { name: 'Add it' })).toBeVisible();
  await box(page).fill('what hates paxos?');
  await expect(page.locator('.search-foot')).toContainText('not sure what you want to know about "Paxos"');
  await expect(suggestions(page).first()).toContainText('Paxos');
});

test('the questions to try have answers', async ({ page }) => {
  await open(page, '/');
  const examples = page.getByRole('navigation', { name: 'Questions to try' }).getByRole('button');
  await expect(examples).toHaveCount(3);
  for (const says of await examples.allTextContents()) {
    await page.getByRole('button', { name: says }).click();
    await expect(page.getByRole('alert')).toHaveCount(0);
    await expect(page).toHaveTitle(/ · Stemma$/);
    await expect(column(page).getByRole('heading', { level: 2 })).toBeFocused();
    await page.goBack();
    await expect(column(page).getByRole('heading', { name: 'Distributed systems' })).toBeVisible();
  }
});

test('a paper says what it takes from whom, and a system stands where it was built on one', async ({ page }) => {
  await open(page, `/?stemma=${dynamo}`);
  await page.getByRole('tab', { name: /^Systems/ }).click();
  await row(page, 'system:riak').getByRole('button').click();
  await expect(panel(page).getByRole('heading', { name: 'Riak KV' })).toBeVisible();
  await page.goBack();
  await page.goto(`/?paper=${dynamo}`);
  await expect(panel(page)).toContainText(/Consistent hashing\s*1997\s*builds on it: the ring/);
  await expect(
    panel(page)
      .getByText(/^Akka|Riak/)
      .first(),
  ).toBeVisible();
  await panel(page).getByRole('button', { name: 'Cite' }).click();
  await panel(page).getByRole('button', { name: 'Copy BibTeX' }).click();
  await expect(panel(page).getByRole('button', { name: 'BibTeX copied' })).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/^@\w+\{decandia2007/);
});

test('the papers that are cited only in passing are shown on request', async ({ page }) => {
  await open(page, `/?stemma=${paxos}&way=up&depth=1`);
  const before = await rows(page).count();
  await page.getByText('What is counted').click();
  await page.getByRole('button', { name: 'Show them' }).click();
  await expect.poll(() => rows(page).count()).toBeGreaterThan(before);
  await page.getByRole('button', { name: 'Hide them' }).click();
  await expect(rows(page)).toHaveCount(before);
});

test('the rows of a course add up to its hours', async ({ page }) => {
  await open(page, '/?plan=distributed-systems+(section)&weeks=12');
  await expect(page.getByRole('link', { name: 'CAP Theorem' })).toBeVisible();
  // A paper of unknown length shows no hours and counts as two; the total is then rounded.
  const texts = await page.locator('.plan-hours').allTextContents();
  const times = texts.map((text) => /([\d.]+) (h|min)$/.exec(text || '2 h'));
  const total = times.reduce((sum, [, number, unit]) => sum + Number(number) / (unit === 'h' ? 1 : 60), 0);
  await expect(page.locator('.plan-size')).toContainText(`of ${texts.includes('') ? Math.round(total) : total} hours`);
});
