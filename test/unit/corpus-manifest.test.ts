/** The manifest of the benchmarks' data, and the command that assembles it. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { assemble, parseManifest } from '../bench/corpus/assemble.ts';
import { scoreList } from '../bench/lists/score.ts';

it('pins each file once, and has the data of every right answer', () => {
  const rows = parseManifest(readFileSync('test/bench/corpus/manifest.tsv', 'utf8'));
  const files = rows.map(({ file }) => file);
  const named = (gold: string) =>
    readFileSync(`test/bench/${gold}`, 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
  const needed = new Set([
    ...named('lists/gold.jsonl').map(({ file }) => `many-lists/${file}`),
    ...named('foundations/canon.jsonl').map(({ field }) => `foundations/${field}/`),
  ]);
  expect(new Set(files).size).toBe(files.length);
  expect(rows.filter(({ commit }) => !/^[0-9a-f]{40}$/.test(commit))).toEqual([]);
  expect([...needed].filter((start) => !files.some((file) => file.startsWith(start)))).toEqual([]);
});

it('takes files as they were at their commit, and goes on when a repository is gone', () => {
  const host = mkdtempSync(join(tmpdir(), 'stemma-manifest-'));
  onTestFinished(() => rmSync(host, { recursive: true }));
  const [cwd, corpus] = [join(host, 'owner', 'lists'), join(host, 'corpus')];
  const settings = ['user.name=Test', 'user.email=test@example.org', 'commit.gpgsign=false'].flatMap((each) => [
    '-c',
    each,
  ]);
  const git = (...args: string[]) =>
    execFileSync('git', [...settings, ...args], { cwd, stdio: 'pipe' })
      .toString()
      .trim();
  mkdirSync(cwd, { recursive: true });
  git('init');
  for (const text of ['one\ntwo\nthree\nfour\n', 'rewritten\n']) {
    writeFileSync(join(cwd, 'my list.md'), text);
    git('add', '.');
    git('commit', '-m', 'Edit');
  }
  const source = { repository: 'owner/lists', commit: git('rev-parse', 'HEAD~'), path: 'my list.md', conversion: '' };
  const rows = [
    { ...source, file: 'a/gone.md', repository: 'owner/gone' },
    { ...source, file: 'a/part.md', conversion: 'lines 2-3' },
  ];
  expect(assemble(rows, corpus, () => {}, pathToFileURL(host).href)).toEqual(['a/gone.md']);
  expect(readdirSync(join(corpus, 'a'))).toEqual(['part.md']);
  expect(readFileSync(join(corpus, 'a/part.md'), 'utf8')).toBe('two\nthree\n');
});

it('counts a title with a short name as read, one with a year as missed, and a label as no paper', () => {
  const gold = [
    { file: 'a.md', line: 1, title: 'Growing Plants Indoors', arxiv: '2001.00001' },
    { file: 'a.md', line: 2, title: 'A Compiler for Arrays', doi: '10.1000/b' },
  ];
  const read = [
    { line: 1, title: 'ORCHID: growing plants indoors', arxiv: '2001.00001v2' },
    { line: 2, title: 'A Compiler for Arrays (2015)' },
    { line: 2, title: '[pdf]' },
  ];
  expect(scoreList(gold, read)).toMatchObject({ titles: 0.5, ids: 0.5, phantoms: 1 });
});
