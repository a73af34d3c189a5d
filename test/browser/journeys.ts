/** The twelve journeys for which people come, on any field. One step is one thing chosen or one text given. */
import { type Download, expect, type Locator, type Page } from '@playwright/test';
import { clocks, column, panel, paxos, raft, ready, row, rows, tray, yearsOfRows } from './support.ts';

export interface NamedPaper {
  readonly id: string;
  /** Finds it in the search box. */
  readonly typed: string;
  readonly label: string;
}

/** The papers and names with which a field is walked. */
export interface Field {
  readonly name: string;
  readonly root: NamedPaper;
  readonly minDescendants: number;
  readonly goal: NamedPaper;
  readonly ends: readonly [NamedPaper, NamedPaper];
  readonly pathSays: string | RegExp;
  /** The title of a reading list with an unclear line. */
  readonly list: string;
  /** Two titles that the graph has. */
  readonly lines: string;
}

export const demo: Field = {
  name: 'demo',
  root: { id: paxos, typed: 'paxos', label: 'Paxos' },
  minDescendants: 50,
  goal: { id: raft, typed: 'raft', label: 'Raft' },
  ends: [
    { id: clocks, typed: 'lamport clocks', label: 'Lamport clocks' },
    { id: 'doi:10.1145/2491245', typed: 'spanner', label: 'Spanner' },
  ],
  pathSays: 'Spanner does not cite Lamport clocks itself.',
  list: 'Distributed systems',
  lines: 'Paxos Made Simple\nThe Chubby lock service for loosely-coupled distributed systems\n',
};

/** What a hand can do, whichever tool is in it. Each call is one step. */
export interface Hand {
  choose(what: Locator): Promise<void>;
  /** Clicks a paper in the picture, or names it in the search box. */
  find(paper: NamedPaper): Promise<void>;
  select(paper: string): Promise<void>;
  /** Gives a list: as a file, or typed. */
  give(lines: string): Promise<void>;
}

export interface Journey {
  readonly name: string;
  /** It needs the mock server, or a second workspace. */
  readonly needsCopy?: true;
  walk(hand: Hand, page: Page, field: Field): Promise<void>;
  /** What the person wanted is there. */
  arrive(page: Page, field: Field, saved: readonly Download[]): Promise<void>;
}

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first();
const heading = (page: Page, name: string | RegExp) => column(page).getByRole('heading', { name });
const largestCluster = (page: Page) => column(page).locator('button.subject').first();

async function openTree(hand: Hand, page: Page, { root }: Field): Promise<void> {
  await hand.find(root);
  await hand.choose(button(page, /^What builds on it: all/));
}

/** Those that change the graph come last. */
export const journeys: readonly Journey[] = [
  {
    name: 'what builds on a paper',
    walk: openTree,
    async arrive(page, { root, minDescendants }) {
      await expect(heading(page, `What builds on ${root.label}`)).toBeFocused();
      expect(await rows(page).count()).toBeGreaterThan(minDescendants);
    },
  },
  {
    name: 'what to read first, as a plan',
    async walk(hand, page, { goal }) {
      await hand.find(goal);
      await hand.choose(button(page, 'What to read before it'));
    },
    async arrive(page) {
      await expect(heading(page, /^Study plan for/)).toBeFocused();
      await expect(column(page)).toContainText(/0 of \d+ papers read/);
    },
  },
  {
    name: 'how one paper led to another',
    async walk(hand, page, { ends: [older, newer] }) {
      await hand.find(older);
      await hand.choose(button(page, 'Compare it with another'));
      await expect(page.getByRole('textbox', { name: 'The second paper or topic' })).toBeFocused();
      await hand.find(newer);
      await hand.choose(button(page, 'How one led to the other'));
    },
    async arrive(page, { pathSays }) {
      await expect(heading(page, /^How did/)).toBeFocused();
      await expect(column(page)).toContainText(pathSays);
    },
  },
  {
    name: 'the clusters, and all papers of one',
    walk: (hand, page) => hand.choose(largestCluster(page)),
    async arrive(page) {
      const { clusters } = await (await page.request.get(new URL('/api/clusters?stubs=true', page.url()).href)).json();
      const [{ terms, keyPapers, recorded }] = clusters;
      await expect(heading(page, terms[0])).toBeFocused();
      await expect(rows(page).first()).toHaveAttribute('data-paper', keyPapers[0].id);
      expect(recorded).toBeGreaterThan(60);
      await expect(column(page)).toContainText(`${recorded} papers.`);
    },
  },
  {
    name: 'the main line of the field',
    walk: (hand, page) => hand.choose(button(page, 'How the field developed')),
    async arrive(page) {
      await expect(heading(page, /^How did.*develop/)).toBeFocused();
      const years = await yearsOfRows(page);
      expect(years).not.toContain(Number.NaN);
      expect(years.length).toBeGreaterThan(5);
      expect(years).toEqual(years.toSorted((a, b) => a - b));
      await expect(page.locator('.drawing [data-paper]')).toHaveCount(years.length);
    },
  },
  {
    name: 'the BibTeX of a selection',
    async walk(hand, page) {
      await hand.choose(largestCluster(page));
      await expect(rows(page).first()).toBeVisible();
      for (const at of [0, 2]) await hand.select((await rows(page).nth(at).getAttribute('data-paper'))!);
      await hand.choose(tray(page).getByRole('button', { name: 'Download BibTeX' }));
    },
    async arrive(page, _, saved) {
      await expect(tray(page)).toContainText('2 selected');
      expect(saved.map((file) => file.suggestedFilename())).toEqual(['stemma.bib']);
    },
  },
  {
    name: 'a picture of what is shown',
    async walk(hand, page) {
      await hand.choose(button(page, 'Share'));
      await hand.choose(button(page, /^Picture/));
    },
    async arrive(_page, _field, saved) {
      expect(saved.map((file) => file.suggestedFilename())).toEqual([expect.stringMatching(/png$/)]);
    },
  },
  {
    name: 'what was read already',
    async walk(hand, page, { goal }) {
      await hand.find(goal);
      await hand.choose(button(page, 'Mark as read'));
      await hand.choose(panel(page).getByRole('button', { name: 'Close the paper' }));
      await hand.choose(button(page, '1 paper that you have read'));
    },
    async arrive(page, { goal }) {
      await expect(rows(page)).toHaveCount(1);
      await expect(row(page, goal.id)).toBeVisible();
    },
  },
  {
    name: 'another workspace',
    needsCopy: true,
    async walk(hand, page) {
      await hand.choose(button(page, 'Workspaces: default'));
      await hand.choose(page.getByRole('link', { name: 'second' }));
    },
    async arrive(page) {
      await expect(button(page, 'Workspaces: second')).toBeVisible();
      await expect(page.getByText('No papers yet.')).toBeVisible();
    },
  },
  {
    name: 'why a line was not found, and what it means',
    async walk(hand, page, { list }) {
      await hand.choose(button(page, `Reading list: ${list}`));
      await expect(page.getByText('a similar title is known; is it meant?').first()).toBeVisible();
      const review = button(page, /^Review \d+ lines?$/);
      const open = /\d+/.exec((await review.textContent())!)![0];
      await hand.choose(review);
      await expect(heading(page, new RegExp(`^${open} to review`))).toBeVisible();
      // After the last open line the picture follows, and its title replaces the announcement.
      await page.locator('p.unseen[role=status]').evaluate((status) => {
        const keep = () =>
          status.setAttribute('data-announced', `${status.getAttribute('data-announced')} ${status.textContent}`);
        new MutationObserver(keep).observe(status, { subtree: true, childList: true, characterData: true });
      });
      await hand.choose(button(page, /^That is it/));
    },
    arrive: (page) => expect(page.locator('p.unseen[role=status]')).toHaveAttribute('data-announced', / Matched: /),
  },
  {
    name: 'more papers around one',
    needsCopy: true,
    async walk(hand, page, field) {
      await openTree(hand, page, field);
      await expect(heading(page, /^What builds on/)).toBeFocused();
      await hand.choose(button(page, 'Fetch more'));
    },
    arrive: (page) => expect(column(page).getByText(/^Added \d+ citing papers/)).toBeVisible(),
  },
  {
    name: 'a list of my own',
    async walk(hand, page, { lines }) {
      await hand.choose(button(page, 'Add papers'));
      await expect(page.getByRole('textbox', { name: /^Titles, references/ })).toBeFocused();
      await hand.give(lines);
    },
    async arrive(page, field) {
      // Beside the demo they get a workspace of their own.
      if (field === demo) await expect(page).toHaveURL(/\/w\//);
      await expect(field === demo ? page.getByText(/^\d+ papers/).first() : heading(page, /^2 found/)).toBeVisible();
      await ready(page);
    },
  },
];
