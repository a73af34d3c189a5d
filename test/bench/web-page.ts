/// <reference lib="dom" />
/**
 * What the page costs in a browser, in milliseconds of its main thread: from the address to a field of 300 papers that
 * answers, the switch to its network, a move of the mouse, and a frame while the map is dragged. One server, one browser, about a minute.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { type Browser, type CDPSession, chromium, type Page } from '@playwright/test';
import type { ClustersAnswer, FieldAnswer } from '../../graph/index.ts';

const runs = 3;
const main = resolve('dist/cli/main.js');

export interface PageCost {
  readonly what: string;
  /** The median of the runs. */
  readonly ms: number;
  readonly goal: string;
}

const sizes = [
  { papers: 300, move: '5', frame: '16' },
  { papers: 1000, move: '8', frame: '16' },
  { papers: 3000, move: '20', frame: '16' },
] as const;

/** Gives each row as soon as it is measured. Starts a server and a browser, and ends both. */
export async function* pageCosts(): AsyncGenerator<PageCost> {
  const home = mkdtempSync(join(tmpdir(), 'stemma-bench-web-'));
  let server: ChildProcess | undefined;
  let browser: Browser | undefined;
  try {
    await ended(start(['ingest', '--bundled'], home));
    server = start(['serve', '--port', '0'], home);
    const url = await addressOf(server);
    // The subjects are worked out once; the page asks for them with the field.
    await (await fetch(`${url}api/clusters?stubs=true`)).arrayBuffer();
    browser = await chromium.launch({
      executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
      args: ['--disable-gpu', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])],
    });
    await answering(browser, url);
    const starts: number[] = [];
    for (let run = 0; run < runs; run++) starts.push(await answering(browser, url));
    yield { what: 'page answers, 300 papers', ms: median(starts), goal: '400' };
    const switches: number[] = [];
    for (let run = 0; run < runs; run++) switches.push(await switchingToNetwork(browser, url));
    yield { what: 'network of 300 papers, laid out and drawn', ms: median(switches), goal: '1000' };
    const network = await mouseCosts(browser, `${url}?view=network&`, 300);
    yield { what: 'one mouse move over this network', ms: network.move, goal: '16' };
    yield { what: 'a frame while dragging it', ms: network.frame, goal: '16' };
    yield { what: 'a frame while scrolling a list of 5000 papers', ms: await scrolling(browser, url), goal: '16' };
    for (const { papers, ...goals } of sizes) {
      const { move, frame } = await mouseCosts(browser, `${url}?`, papers);
      yield { what: `one mouse move over ${papers} papers`, ms: move, goal: goals.move };
      yield { what: `a frame while dragging ${papers} papers`, ms: frame, goal: goals.frame };
    }
  } finally {
    await browser?.close();
    server?.kill('SIGTERM');
    if (server !== undefined) await closed(server);
    rmSync(home, { recursive: true, force: true });
  }
}

/** From the request for the page until its map is drawn and the main thread takes the next task. */
async function answering(browser: Browser, url: string): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  try {
    const client = await page.context().newCDPSession(page);
    await client.send('Performance.enable', { timeDomain: 'threadTicks' });
    const before = await taskSeconds(client);
    await page.goto(url, { waitUntil: 'commit' });
    await drawn(page);
    await page.evaluate(() => new Promise<void>((done) => requestAnimationFrame(() => setTimeout(done))));
    return ((await taskSeconds(client)) - before) * 1000;
  } finally {
    await page.close();
  }
}

/** From the click on Network until it is drawn, with loading and compiling the layout's code. */
async function switchingToNetwork(browser: Browser, url: string): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  try {
    await page.goto(url);
    await drawn(page);
    const client = await page.context().newCDPSession(page);
    await client.send('Performance.enable', { timeDomain: 'threadTicks' });
    const before = await taskSeconds(client);
    await page.getByRole('link', { name: 'Network' }).click();
    await page.locator('.map[data-drawn*="network"]').waitFor({ timeout: 60_000 });
    await page.evaluate(() => new Promise<void>((done) => requestAnimationFrame(() => setTimeout(done))));
    return ((await taskSeconds(client)) - before) * 1000;
  } finally {
    await page.close();
  }
}

/** Scrolls the list of all papers to its end, 600 pixels a frame; the mean CPU of a frame, with drawing the new rows. */
async function scrolling(browser: Browser, url: string): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  try {
    await withPapers(page, 5000);
    await page.goto(`${url}?list=`);
    await page.locator('.paper-list li').first().waitFor({ timeout: 60_000 });
    const client = await page.context().newCDPSession(page);
    await client.send('Performance.enable', { timeDomain: 'threadTicks' });
    const before = await taskSeconds(client);
    const frames = await page.locator('.column').evaluate(async (list) => {
      let count = 0;
      for (; list.scrollTop + list.clientHeight < list.scrollHeight - 1; count++) {
        list.scrollTop += 600;
        await new Promise(requestAnimationFrame);
      }
      return count;
    });
    return (((await taskSeconds(client)) - before) * 1000) / frames;
  } finally {
    await page.close();
  }
}

/** @param url ends where a parameter can follow */
async function mouseCosts(browser: Browser, url: string, papers: number) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  try {
    await withPapers(page, papers);
    await page.goto(`${url}papers=${papers}`);
    await drawn(page);
    const [pointed, dragged]: [number[], number[]] = [[], []];
    for (let run = 0; run <= runs; run++) {
      pointed.push(await onePass(page));
      dragged.push(await oneDrag(page));
    }
    // The first is the warm-up: what is drawn is cached then.
    return { move: median(pointed.slice(1)), frame: median(dragged.slice(1)) };
  } finally {
    await page.close();
  }
}

/** Gives the page so many papers, whatever the graph has: its own ones, and copies of them in other years. */
async function withPapers(page: Page, wanted: number): Promise<void> {
  await page.route('**/api/field?**', async (route) => {
    const response = await route.fetch();
    const answer = (await response.json()) as FieldAnswer;
    const papers = [...answer.papers];
    const citations = [...answer.citations];
    for (let copy = 1; papers.length < wanted; copy++) {
      const rename = (id: string) => `${id}#${copy}`;
      for (const { paper, listed } of answer.papers.slice(0, wanted - papers.length)) {
        const year = paper.year === null ? null : paper.year - (copy % 5);
        papers.push({ listed, paper: { ...paper, id: rename(paper.id), year } });
      }
      for (const { citing, cited, ...rest } of answer.citations) {
        citations.push({ ...rest, citing: rename(citing), cited: rename(cited) });
      }
    }
    await route.fulfill({ json: { ...answer, papers, citations } });
  });
  await page.route('**/api/clusters?**', async (route) => {
    const answer = (await (await route.fetch()).json()) as ClustersAnswer;
    const copies = Array.from({ length: Math.ceil(wanted / 300) }, (_, at) => at + 1);
    const clusters = answer.clusters.map((cluster) => ({
      ...cluster,
      members: cluster.members.flatMap((id) => [id, ...copies.map((copy) => `${id}#${copy}`)]),
    }));
    await route.fulfill({ json: { ...answer, clusters } });
  });
}

/** Over the whole map in steps; CPU of the main thread for each. */
async function onePass(page: Page): Promise<number> {
  const client = await page.context().newCDPSession(page);
  await client.send('Performance.enable', { timeDomain: 'threadTicks' });
  const before = await taskSeconds(client);
  for (let move = 0; move < moves; move++) await page.mouse.move(400 + move * 16, 200 + (move % 12) * 50);
  const after = await taskSeconds(client);
  await client.detach();
  return ((after - before) * 1000) / moves;
}

const moves = 60;

/** There and back with the mouse; CPU of the main thread over the frames that were drawn meanwhile. */
async function oneDrag(page: Page): Promise<number> {
  const client = await page.context().newCDPSession(page);
  await client.send('Performance.enable', { timeDomain: 'threadTicks' });
  await page.evaluate(() => {
    const counter = globalThis as unknown as { frames: number };
    counter.frames = 0;
    const count = () => {
      counter.frames++;
      requestAnimationFrame(count);
    };
    if (!('counting' in globalThis)) requestAnimationFrame(count);
    Object.assign(globalThis, { counting: true });
  });
  await page.mouse.move(900, 500);
  await page.mouse.down();
  const before = await taskSeconds(client);
  const framesBefore = await page.evaluate(() => (globalThis as unknown as { frames: number }).frames);
  for (let move = 0; move < moves; move++) {
    const along = move < moves / 2 ? move : moves - move;
    await page.mouse.move(900 + along * 8, 500 + along * 3);
  }
  const after = await taskSeconds(client);
  const framesAfter = await page.evaluate(() => (globalThis as unknown as { frames: number }).frames);
  await page.mouse.up();
  await client.detach();
  return ((after - before) * 1000) / Math.max(1, framesAfter - framesBefore);
}

async function taskSeconds(client: CDPSession): Promise<number> {
  const { metrics } = await client.send('Performance.getMetrics');
  return metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0;
}

async function drawn(page: Page): Promise<void> {
  await page.locator('.map[data-ready="true"][data-drawn]').waitFor({ timeout: 60_000 });
}

function start(args: readonly string[], home: string): ChildProcess {
  const env = { PATH: process.env.PATH ?? '', STEMMA_HOME: home, STEMMA_OFFLINE: '1' };
  return spawn(process.execPath, [main, ...args], { cwd: home, env, stdio: ['ignore', 'pipe', 'ignore'] });
}

/** Lines that stay open are no failure. */
async function ended(child: ChildProcess): Promise<void> {
  child.stdout?.resume();
  const code = await closed(child);
  if (code !== 0 && code !== 3) throw new Error(`stemma ended with ${code}`);
}

function closed(child: ChildProcess): Promise<number | null> {
  if (child.exitCode !== null) return Promise.resolve(child.exitCode);
  return new Promise((done) => child.once('close', done));
}

function addressOf(child: ChildProcess): Promise<string> {
  return new Promise((done, fail) => {
    let text = '';
    child.stdout?.setEncoding('utf8').on('data', (chunk: string) => {
      text += chunk;
      const address = /http:\/\/\S+\//.exec(text);
      if (address !== null) done(address[0]);
    });
    child.once('close', (code) => fail(new Error(`stemma serve ended with ${code}`)));
  });
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)]!;
}
