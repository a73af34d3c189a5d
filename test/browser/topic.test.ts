/** From the demo to a field of one's own, against the mock server, by a topic. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildCorpus } from '../standin/corpus/corpus.ts';
import { madeUpTopic, transport } from '../standin/corpus/made-up-topic.ts';
import { type Standin, startStandin } from '../standin/start-standin.ts';
import { type Served, serve } from './served.ts';
import { box, column, expect, open, picture, ready, test, violations } from './support.ts';

test.describe.configure({ timeout: 300_000 });
/** Each job runs in a process of its own, at the hosts' pace. */
const job = { timeout: 120_000 };
const [power, vision] = [madeUpTopic('power transformer'), madeUpTopic('vision transformer')];

let home: string;
let mock: Standin;
let server: Served;
let demoPapers: number;
const get = async (path: string) => (await fetch(server.url + path)).json();
const workspaces = async () => (await get('/api/workspaces')).items.map(({ name }) => name);

test.beforeAll(async () => {
  home = mkdtempSync(join(tmpdir(), 'stemma-topic-'));
  cpSync(process.env.STEMMA_BROWSER_HOME!, home, { recursive: true });
  mock = await startStandin({ corpus: buildCorpus([...transport, ...power, ...vision]), holes: false, crowding: 0 });
  server = await serve(home, { env: { ...mock.env, STEMMA_OFFLINE: '0' } });
  demoPapers = (await get('/api/stats')).papers;
});
test.afterAll(async () => {
  await Promise.all([server.stop(), mock.close()]);
  rmSync(home, { recursive: true });
});

test('a topic typed as a question leads to its plan and BibTeX in a workspace of its own', async ({ page }) => {
  await open(page, server.url);
  await expect(page.getByRole('navigation', { name: 'Start your own field' })).toContainText(/A topic.*A paper.*Files/);
  await picture(page, 'topic-first-screen');
  const sent = mock.log.length;
  await box(page).fill('what should I read first about optimal transport');
  await expect(page.getByText('“optimal transport” is not in this graph.')).toBeVisible();
  await picture(page, 'topic-offer');
  expect(mock.log).toHaveLength(sent);
  await page.getByRole('button', { name: 'Fetch this topic' }).click();
  await expect(page.getByRole('progressbar', { name: 'Fetching the topic' })).toBeVisible();
  await picture(page, 'topic-progress');
  await page.waitForURL(/\/w\/optimal-transport\/\?plan=optimal/, job);
  await ready(page);
  await expect(column(page).getByRole('heading', { level: 2 })).toHaveAccessibleName(
    /^Study plan for optimal transport/,
  );
  await picture(page, 'topic-plan');
  const download = page.waitForEvent('download');
  await column(page).getByRole('button', { name: 'Download BibTeX' }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toContain(transport[0]!.doi);
  expect((await get('/api/stats')).papers).toBe(demoPapers);
});

test('a topic without hits leaves no workspace, and one with several meanings offers them', async ({ page }) => {
  const before = await workspaces();
  await open(page, server.url);
  await box(page).fill('how did underwater weaving develop?');
  await box(page).press('Enter');
  await expect(page.getByLabel('Topic', { exact: true })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('alert')).toContainText('No paper was found for "underwater weaving"', job);
  await page.getByLabel('Topic', { exact: true }).fill('transformer');
  await page.keyboard.press('Enter');
  await expect(page.getByText('“transformer” has several meanings.')).toBeVisible(job);
  expect(await workspaces()).toEqual(before);
  expect(await violations(page)).toEqual([]);
  await picture(page, 'topic-meanings');
  await page.getByRole('button', { name: 'vision transformer' }).click();
  await page.waitForURL(/\/w\/vision-transformer\/\?story=vision/, job);
});
