/**
 * Files as people bring them, each with the commands to run and the right values. In `cases.jsonl`, a case has `files` and
 * `steps`, or `either` of several rows of steps. People, titles, PMIDs and DOIs under 10.4321 are made up.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { StemmaError } from '../../graph/model/errors.ts';
import { homeWith } from '../released/releases.ts';
import { describeCorpus } from '../support/corpus.ts';

const fold = (text = '') =>
  text
    .replace(/<\/?(?:i|b|em|sub|sup|span)\b[^>]*>/g, '')
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

/** Patterns are written as for Python, with their flags inside. */
function pattern(written: string): RegExp {
  const flags = /\(\?([ims]+)[):]/.exec(written)?.[1];
  return new RegExp(written.replace(/^\(\?[ims]+\)|(?<=\(\?)[ims]+(?=:)/g, ''), flags);
}

function expectPapers({ count, papers = [] }, items) {
  if (count !== undefined) expect(items).toHaveLength(count);
  for (const { title, ...wanted } of papers) {
    const item = items.find((one) => fold(one.title) === fold(title));
    expect(item, title).toBeDefined();
    const surname = (name) =>
      [name.literal, name['dropping-particle'], name['non-dropping-particle'], name.family].filter(Boolean).join(' ');
    const year = item.issued?.['date-parts'][0][0] ?? null;
    expect({ doi: item.DOI?.toLowerCase() ?? null, year, surnames: (item.author ?? []).map(surname) }).toMatchObject(
      wanted,
    );
  }
}

function expectOutput(step, stdout: string, home: string, keys: Map<string, string>) {
  for (const written of step.has ?? []) expect(stdout).toMatch(pattern(written));
  for (const written of step.lacks ?? []) expect(stdout).not.toMatch(pattern(written));
  if ('count' in step || 'papers' in step) expectPapers(step, JSON.parse(stdout));
  if (step.cites) {
    const pairs = new Set(parse(stdout, { columns: true }).map(({ citing, cited }) => `${citing} ${cited}`));
    const found = step.cites.filter(([citing, cited]) => pairs.has(`doi:${citing} doi:${cited}`));
    expect(found.length).toBeGreaterThanOrEqual(step.least ?? step.cites.length);
  }
  if (step.keys) {
    for (const [, key, title] of stdout.matchAll(/^@\w+\{([^,\n]+),.*?^\s*title\s*=([^\n]*)/gms)) {
      expect(key).toBe(keys.get(fold(title)) ?? key);
      keys.set(fold(title), key);
    }
    expect([keys.size > 0, new Set(keys.values()).size]).toEqual([true, keys.size]);
  }
  if (step.notes) {
    const notes = readdirSync(join(home, 'vault'), { recursive: true }).filter((name) => name.endsWith('.md'));
    expect(notes.length).toBeGreaterThanOrEqual(step.notes);
    expect(notes.filter((name) => /^(?:con|prn|aux|nul|com\d|lpt\d)\./i.test(basename(name)))).toEqual([]);
  }
}

async function runSteps(folder: string, files: string[], steps): Promise<void> {
  const { home, stemma } = await homeWith(
    Object.fromEntries(files.map((name) => [basename(name), readFileSync(join(folder, name))])),
  );
  const keys = new Map();
  for (const step of steps) {
    const { stdout, stderr, status } = await stemma(...step.run).catch((error) => {
      if (!(error instanceof StemmaError)) throw error;
      return { stdout: '', stderr: `${error.message} ${error.hint}`, status: 1 };
    });
    const said = files.reduce((text, name) => text.replaceAll(basename(name), 'FILE'), stdout + stderr);
    const isAllowed = (step.exit ?? [0]).includes(status);
    const excuse = isAllowed ? step.or_warned : step.or_refused;
    if (excuse !== undefined && pattern(excuse).test(said)) return;
    expect(isAllowed, said).toBe(true);
    if (step.save) writeFileSync(join(home, step.save), stdout);
    expectOutput(step, stdout, home, keys);
  }
}

const casesIn = (folder: string) =>
  readFileSync(join(folder, 'cases.jsonl'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

async function runCase(folder: string, { files, steps, either = [steps] }): Promise<void> {
  const run = (row) => () => runSteps(folder, files, row);
  await either.slice(1).reduce((tried, row) => tried.catch(run(row)), run(either[0])());
}

describe('files that people bring', () => {
  const folder = join(import.meta.dirname, '../fixtures/brought');
  it.each(casesIn(folder))('$id: $right', (one) => runCase(folder, one));
});

describeCorpus('more such files', (path) => {
  it.each(['brought', 'brought-2'])('all cases of %s hold', async (name) => {
    const failed = [];
    // A `.env` file would set variables of this process. The tests of settings cover it.
    for (const one of casesIn(path(name)).filter(({ files }) => !files.some((file) => file.endsWith('.env'))))
      await runCase(path(name), one).catch((error) => failed.push(`${one.id}: ${error.message.slice(0, 200)}`));
    expect(failed).toEqual([]);
  });
});
