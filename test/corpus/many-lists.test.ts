/** Real lists of many fields and layouts, scored by the corpus's own script. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readListText } from '../../ingest/read/read-list-text.ts';
import { describeCorpus } from '../support/corpus.ts';

describeCorpus('lists of many layouts', (path) => {
  it('give their titles and identifiers, and few papers that are none', () => {
    const files = readdirSync(path('many-lists')).filter((file) => file.endsWith('.md'));
    const papers = files.flatMap((file) =>
      readListText(readFileSync(path('many-lists', file), 'utf8'), { name: file }).items.flatMap(
        ({ line, kind, mentions }) =>
          mentions.map(({ title, identifiers }) => JSON.stringify({ file, line, kind, title, ...identifiers })),
      ),
    );
    const folder = mkdtempSync(join(tmpdir(), 'stemma-lists-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const read = join(folder, 'read.jsonl');
    writeFileSync(read, papers.join('\n'));
    const report = execFileSync('python3', [path('many-lists', 'score.py'), path('many-lists'), read], {
      encoding: 'utf8',
    });
    const summary = report.trim().split('\n').at(-1)!;
    console.log(summary);
    const figure = (name: string) => Number(new RegExp(` ${name}=(\\S+)`).exec(summary)?.[1]);
    expect(figure('titles')).toBeGreaterThanOrEqual(0.95);
    expect(figure('ids')).toBeGreaterThanOrEqual(0.99);
    expect(figure('under80')).toBeLessThanOrEqual(3);
    expect(figure('phantoms_per_list')).toBeLessThanOrEqual(1);
  }, 300_000);
});
