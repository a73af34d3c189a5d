import fc from 'fast-check';
import type { Heading, ListItem, Nodes } from 'mdast';
import { toString as plainText } from 'mdast-util-to-string';
import remarkGfm from 'remark-gfm';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { describe, expect, it } from 'vitest';
import { planCalendar } from '../../../../graph/export/plan-calendar.ts';
import { planMarkdown } from '../../../../graph/export/plan-markdown.ts';
import { planNotes } from '../../../../graph/export/plan-notes.ts';
import type { Paper, Plan } from '../../../../graph/index.ts';
import { storedPaper } from './sample-papers.ts';

type Planned = Plan['stages'][number]['papers'][number];

function planned(id: string, hours: number, more: Partial<Paper> = {}, own: Partial<Planned> = {}): Planned {
  const { shortNames: _, ...fields } = storedPaper({ id, title: `Title of ${id}` });
  const paper: Paper = { ...fields, counts: { references: 0, citations: 0 }, ...more };
  return { paper, hours, why: `Why ${id}.`, needs: [], companions: [], parent: null, takes: null, ...own };
}

function planOf(papers: readonly Planned[], weeks: readonly (readonly string[])[]): Plan {
  return {
    goal: { text: 'Raft', kind: 'paper', papers: ['raft'] },
    hours: papers.reduce((sum, { hours }) => sum + hours, 0),
    stages: [{ title: 'Consensus', papers }],
    weeks: weeks.map((ids) => ({ papers: ids, hours: 1 })),
    basis: [],
    left: [],
    completeness: { papersWithReferences: 0, papers: papers.length },
  };
}

const thursday = new Date(2026, 11, 17, 9);
const monday = new Date(2026, 11, 21, 9);

/** Properties of each entry, after RFC 5545, 3.1 (unfolding) and 3.3.11 (text). */
function entriesOf(calendar: string): Record<string, string>[] {
  const lines = calendar.replace(/\r\n[ \t]/g, '').split('\r\n');
  return lines
    .join('\n')
    .split('BEGIN:VEVENT\n')
    .slice(1)
    .map((entry) =>
      Object.fromEntries(
        entry
          .slice(0, entry.indexOf('END:VEVENT'))
          .trimEnd()
          .split('\n')
          .map((line) => {
            const [name = ''] = line.split(/[;:]/, 1);
            const value = line.slice(line.indexOf(':') + 1);
            return [name, value.replace(/\\(.)/g, (_, char) => (/n/i.test(char) ? '\n' : char))];
          }),
      ),
    );
}

describe('a plan as a calendar', () => {
  it('spreads the papers of a week over its days by their hours, from the next Monday on', () => {
    const plan = planOf([planned('a', 2), planned('b', 5), planned('c', 3)], [['a', 'b'], ['c']]);
    const days = (now: Date) => entriesOf(planCalendar(plan, now)).map(({ DTSTART, DTEND }) => `${DTSTART} ${DTEND}`);
    expect(days(thursday)).toEqual(['20261221 20261223', '20261223 20261228', '20261228 20270104']);
    expect(days(monday)).toEqual(days(thursday));
  });

  it('gives a paper a week when the plan has no weeks', () => {
    const entries = entriesOf(planCalendar(planOf([planned('a', 2), planned('b', 5)], []), thursday));
    expect(entries.map(({ DTSTART }) => DTSTART)).toEqual(['20261221', '20261228']);
  });

  it('keeps every word, in lines of at most 75 octets, whatever titles and reasons hold', () => {
    const words = fc.string({ unit: 'grapheme', maxLength: 120 }).map((text) => `x${text.replace(/\p{Cc}/gu, '')}`);
    fc.assert(
      fc.property(words, words, (title, why) => {
        const calendar = planCalendar(planOf([planned('a', 1, { title }, { why })], []), thursday);
        for (const line of calendar.split('\r\n')) expect(Buffer.byteLength(line)).toBeLessThanOrEqual(75);
        const [entry] = entriesOf(calendar);
        expect(entry).toMatchObject({ SUMMARY: `${title} (Lovelace 2000), 1 h`, DESCRIPTION: why });
      }),
      { numRuns: 50 },
    );
  });
});

describe('a plan as Markdown', () => {
  const parse = (text: string) => unified().use(remarkParse).use(remarkGfm).parse(text);
  const itemsOf = (node: Nodes): ListItem[] =>
    node.type === 'listItem' ? [node] : 'children' in node ? node.children.flatMap(itemsOf) : [];

  it('has an unchecked box for each paper under the heading of its stage, with its week, reason and address', () => {
    const plan = planOf([planned('a', 2, { read: ['https://example.org/a.pdf'] }), planned('b', 1.5)], [['a'], ['b']]);
    const root = parse(planMarkdown(plan));
    const headings = root.children.filter((node): node is Heading => node.type === 'heading');
    expect(headings.map((heading) => plainText(heading))).toEqual(['Raft: a reading plan', 'Consensus']);
    expect(itemsOf(root).map((item) => [item.checked, ...item.children.map((part) => plainText(part))])).toEqual([
      [false, 'Title of a (Lovelace 2000), week 1, 2 hours', 'Why a.'],
      [false, 'Title of b (Lovelace 2000), week 2, 1.5 hours', 'Why b.'],
    ]);
    expect(planMarkdown(plan)).toContain('(https://example.org/a.pdf)');
  });

  it('shows titles as they are, whatever Markdown or HTML would make of them', () => {
    const title = '<script>alert(1)</script> *a* [b](javascript:c) `d` _e_ &lt; # f | ~~g~~ \\h';
    const root = parse(planMarkdown(planOf([planned('a', 1, { title, read: ['javascript:x'] })], [])));
    const [first] = itemsOf(root)[0]!.children;
    expect(first).toMatchObject({ children: [{ type: 'text', value: `${title} (Lovelace 2000), 1 hour` }] });
  });
});

describe('a plan as notes', () => {
  it('has a note for each paper whatever it is called, with links that lead somewhere, both ways', () => {
    const odd = [
      'A/B: "C" <d>|#^[e]',
      'A/B: "C" <d>|#^[e]',
      '分布式 系统',
      '...',
      '',
      `Long ${'title '.repeat(60)}`,
      'Raft reading plan',
    ];
    const papers = odd.map((title, at) =>
      planned(String(at), 1, { title }, { needs: at === 0 ? [] : [String(at - 1)] }),
    );
    const notes = planNotes(planOf(papers, [['0', '1']]));
    expect(notes.size).toBe(odd.length + 1);
    const [[planName, plan] = ['', ''], ...others] = [...notes];
    expect(new Set([...notes.keys()].map((name) => name.toLowerCase())).size).toBe(notes.size);
    for (const name of notes.keys()) expect(name).toMatch(/^[^\\/:*?"<>|#^[\]\n]{1,103}\.md$/);
    const linked = (text: string) =>
      [...text.matchAll(/\[\[([^\]|]+)(?:\|[^\]|]+)?\]\]/g)].map(([, name]) => `${name}.md`);
    expect(linked(plan)).toEqual(others.map(([name]) => name));
    expect(plan.match(/^- \[ \] \[\[/gm)).toHaveLength(odd.length);
    for (const [, text] of others) {
      expect(linked(text)).toContain(planName);
      for (const name of linked(text)) expect([...notes.keys()]).toContain(name);
    }
    expect(linked(others[1]![1])).toEqual([others[0]![0], others[2]![0], planName]);
  });
});
