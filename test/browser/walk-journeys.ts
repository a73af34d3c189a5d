/** Walks each journey with the mouse alone and with the keyboard alone, in at most five steps and without an axe violation. */
/// <reference lib="dom" />
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Download, expect, type Locator, type Page } from '@playwright/test';
import type { Corpus } from '../standin/corpus/corpus.ts';
import { startStandin } from '../standin/start-standin.ts';
import { runCli } from '../support/run-cli.ts';
import { type Field, type Hand, type Journey, journeys } from './journeys.ts';
import { type Served, serve } from './served.ts';
import { picture, placeOf, ready, row, rows, test, violations } from './support.ts';

const mostSteps = 5;
const mostTabs = 120;

function mouse(page: Page): Hand {
  return {
    choose: (what) => what.click(),
    async find({ id }) {
      await ready(page);
      const { x, y } = await placeOf(page, id);
      await page.mouse.click(x, y);
    },
    select: (paper) => row(page, paper).getByRole('checkbox').click(),
    async give(lines) {
      const chooser = page.waitForEvent('filechooser');
      await page.getByText('Choose files').click();
      await (await chooser).setFiles({ name: 'My list.txt', mimeType: 'text/plain', buffer: Buffer.from(lines) });
    },
  };
}

/** Looks the element up again only if the page has replaced it: a search by role takes longer than a key press. */
async function pressUntilFocused(page: Page, key: string, what: Locator): Promise<boolean> {
  let element = (await what.elementHandle())!;
  for (let presses = 0; presses < mostTabs; ) {
    const hasFocus = await element.evaluate((node) => (node.isConnected ? node === document.activeElement : null));
    if (hasFocus) return true;
    if (hasFocus === null) element = (await what.elementHandle())!;
    else await page.keyboard.press(key).then(() => presses++);
  }
  return false;
}

function keyboard(page: Page): Hand {
  /** Tab from where the focus is, as a person would. */
  const reach = async (what: Locator) => {
    await expect(what).toBeVisible();
    if (!(await pressUntilFocused(page, 'Tab', what))) throw new Error(`Tab does not lead to ${what}.`);
  };
  return {
    async choose(what) {
      await reach(what);
      await page.keyboard.press((await what.getAttribute('type')) === 'checkbox' ? 'Space' : 'Enter');
    },
    async find({ typed }) {
      // A name that is asked for has the focus already.
      const isAsked = await page.evaluate(() => document.activeElement?.localName === 'input');
      if (!isAsked) await page.keyboard.press('/');
      await page.keyboard.type(typed);
      await page.keyboard.press('Enter');
    },
    async select(paper) {
      const button = row(page, paper).getByRole('button');
      const isInList = await page.evaluate(() => document.activeElement?.closest('.paper-list') !== null);
      if (!isInList) await reach(rows(page).first().getByRole('button'));
      await pressUntilFocused(page, 'ArrowDown', button);
      await page.keyboard.press('Space');
    },
    async give(lines) {
      await page.keyboard.insertText(lines);
      await page.keyboard.press('Control+Enter');
    },
  };
}

interface Source {
  /** What the mock server serves. */
  corpus(): Corpus;
  /** Returns a home that has the field. It may fill the empty one, with settings that point at the mock server. */
  home(empty: string, env: Readonly<Record<string, string>>): Promise<string>;
}

/** Gives mouse and keyboard a copy of the home each, because journeys change it. */
export function walkOnCopies(field: Field, source: Source): void {
  let folder: string;
  let mock: Awaited<ReturnType<typeof startStandin>>;
  const servers = new Map<Tool, Served>();
  test.describe.configure({ timeout: 180_000 });
  test.beforeAll(async () => {
    test.setTimeout(300_000);
    folder = mkdtempSync(join(tmpdir(), 'stemma-journeys-'));
    mock = await startStandin({ corpus: source.corpus(), holes: false, crowding: 0 });
    const env = { ...mock.env, STEMMA_OFFLINE: '0' };
    const filled = await source.home(mkdtempSync(join(folder, 'empty-')), env);
    for (const tool of tools) {
      const home = join(folder, tool);
      cpSync(filled, home, { recursive: true });
      await runCli(['workspaces', 'create', 'second'], { home });
      servers.set(tool, await serve(home, { env }));
    }
  });
  test.afterAll(async () => {
    for (const server of servers.values()) await server.stop();
    await mock?.close();
    rmSync(folder, { recursive: true, force: true });
  });
  for (const tool of tools) walkJourneys(journeys, field, tool, () => servers.get(tool)!.url);
}

const tools = ['mouse', 'keyboard'] as const;
type Tool = (typeof tools)[number];

/**
 * The end of a walk with the mouse is checked at 1440 pixels, that of one with the keyboard at 390.
 * @param address of a server that the journeys may change
 */
export function walkJourneys(some: readonly Journey[], field: Field, tool: Tool, address: () => string): void {
  for (const { name, walk, arrive } of some) {
    test(`${field.name}: ${name}, with the ${tool} alone`, async ({ page }) => {
      page.setDefaultTimeout(60_000);
      await page.goto(address());
      await ready(page);
      const saved: Download[] = [];
      page.on('download', (file) => saved.push(file));
      const steps = { count: 0 };
      await walk(counted(tool === 'mouse' ? mouse(page) : keyboard(page), page, steps), page, field);
      await expect(async () => arrive(page, field, saved)).toPass({ timeout: 130_000 });
      expect(steps.count).toBeLessThanOrEqual(mostSteps);
      await expectFocus(page);
      if (tool === 'keyboard') await page.setViewportSize({ width: 390, height: 844 });
      await ready(page);
      expect(await violations(page)).toEqual([]);
      await picture(page, `journey-${field.name}-${name.replace(/\W+/g, '-')}-${page.viewportSize()!.width}`);
    });
  }
}

/** Counts the steps, and sees that none of them loses the focus. */
function counted(hand: Hand, page: Page, steps: { count: number }): Hand {
  const step =
    <T extends unknown[]>(act: (...how: T) => Promise<void>) =>
    async (...how: T) => {
      steps.count++;
      await act(...how);
      await expectFocus(page);
    };
  return { choose: step(hand.choose), find: step(hand.find), select: step(hand.select), give: step(hand.give) };
}

/** The page of another workspace is a new document, which begins without a focus. */
const expectFocus = (page: Page) =>
  page.waitForFunction(() => document.activeElement !== document.body || location.pathname !== '/', null, {
    timeout: 10_000,
  });
