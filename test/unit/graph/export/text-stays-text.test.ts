import { expect, it } from 'vitest';
import { checkAsMarkdown } from '../../../../cli/text/check-markdown.ts';
import { checkAsSarif } from '../../../../cli/text/check-sarif.ts';
import { exportPapers } from '../../../../graph/export/export-papers.ts';
import { planMarkdown } from '../../../../graph/export/plan-markdown.ts';
import { planNotes } from '../../../../graph/export/plan-notes.ts';
import { readListText } from '../../../../ingest/read/read-list-text.ts';
import { storedPaper } from './sample-papers.ts';

function planOf(...titles) {
  const papers = titles.map((title) => ({
    paper: storedPaper({ id: title, title }),
    hours: 1,
    why: '',
    needs: [],
    companions: [],
  }));
  return { goal: { text: 'Tides' }, hours: 1, stages: [{ title: 'First', papers }], weeks: [], left: [] };
}

it('names notes so that every file system takes them', () => {
  const [, ...names] = planNotes(planOf('ก'.repeat(100), 'CON', 'aux. verbs', 'Consensus')).keys();
  expect(names).toEqual([`${'ก'.repeat(73)}.md`, 'CON_.md', 'aux_. verbs.md', 'Consensus.md']);
});

it('writes no formula, comment or HTML into notes and plans', () => {
  const plan = planOf('$a$ %%b%% <img>');
  const bodies = [...planNotes(plan).values()].map((note) => note.split('\n---\n')[1]);
  for (const text of [...bodies, planMarkdown(plan)]) expect(text).not.toMatch(/(?<!\\)(?:\$|%%|<)/);
  expect(bodies[1]).toContain(String.raw`# \$a\$ \%\%b\%\% \<img\>`);
});

it('escapes paths in SARIF, and terminal escapes in the Markdown of a check', () => {
  const findings = [
    { line: 1, kind: 'repeated', certainty: 'certain', subject: '\u001b[2J', reason: '', proposal: null },
  ];
  const file = {
    online: { requests: {}, missing: [] },
    unchecked: [],
    notLookedUp: 0,
    summary: { confirmed: 1, differing: 0, notFound: 0, notChecked: 0 },
    uncheckedEntries: [],
    accepted: 0,
    path: 'lists/C#-papers?.md',
    findings,
    since: null,
    patch: '-\u001b[2J',
  };
  expect(JSON.stringify(checkAsSarif(file))).toContain('"lists/C%23-papers%3F.md"');
  expect(checkAsMarkdown(file)).not.toContain('\u001b');
});

it('reads a CSV export back unchanged', () => {
  const titles = ['-80 degrees storage', '\'=quoted\' cells, and "more"', "'Tis the tide", '@home with List<T>'];
  const authors = [
    { name: 'Ana Ruiz Molina', family: 'Ruiz Molina' },
    { name: 'Coast Guard Norway', isOrganization: true },
    { name: 'Bo Lind' },
  ];
  const csv = exportPapers(
    titles.map((title, at) => storedPaper({ id: String(at), title, authors })),
    'csv',
  );
  const records = readListText(csv, { name: 'a.csv' }).items.map(({ mentions }) => mentions[0].record);
  expect(records).toMatchObject(titles.map((title) => ({ title, authors })));
});
