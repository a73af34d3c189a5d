/** The command line, HTTP, MCP and the library give the same answer to the same question. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { openStemma } from '../../app/index.ts';
import { questionNames, questions } from '../../graph/catalog/questions.ts';
import { NODE_OPTIONS, runCli, servedAt, startCli } from '../support/run-cli.ts';

const inputs = {
  lineage: { of: 'Paxos', depth: 60, limit: 7, from: 2000 },
  tree: { of: 'Raft', direction: 'ancestors', depth: 'all', limit: 600 },
  prerequisites: { of: 'Raft', limit: 4, related: 2 },
  plan: { of: 'Raft', weeks: 2, hours: 4.5 },
  'most-cited': { of: 'consensus', limit: 4, sort: 'year' },
  path: { from: 'Paxos', to: 'Raft', limit: 2 },
  'main-path': { from: 'Paxos', to: 'Raft', routes: 2, weights: 'splc' },
  story: { of: 'Paxos', limit: 5 },
  compare: { of: 'Paxos', and: 'Raft', limit: 2 },
  systems: { of: 'Raft' },
  authors: { of: 'consensus', limit: 3 },
  topics: { resolution: 1.5, smallest: 2 },
  similar: { of: 'Raft', limit: 3 },
};

const folder = mkdtempSync(join(tmpdir(), 'stemma-one-answer-'));
const home = join(folder, 'stemma-data');
const client = new Client({ name: 'test', version: '1' });
const open = {};

// The example of the manual makes the graph.
beforeAll(async () => {
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(resolve('.'), join(folder, 'node_modules', 'stemma'), 'junction');
  symlinkSync(resolve('docs'), join(folder, 'docs'), 'junction');
  writeFileSync(join(folder, 'example.mjs'), /```js(.*?)```/s.exec(readFileSync('docs/library.md', 'utf8'))[1]);
  const env = { NODE_OPTIONS, STEMMA_HOME: home, STEMMA_OFFLINE: '1' };
  open.example = await promisify(execFile)(process.execPath, ['example.mjs'], { cwd: folder, env });
  open.stemma = await openStemma({ home, offline: true });
  open.server = startCli(['serve', '--port', '0'], { home });
  open.url = await servedAt(open.server);
  await client.connect(new StdioClientTransport({ command: process.execPath, args: ['dist/cli/main.js', 'mcp'], env }));
});

afterAll(async () => {
  await Promise.all([client.close(), open.stemma?.close(), open.server?.kill() && once(open.server, 'close')]);
  rmSync(folder, { recursive: true });
});

it('runs the example of the manual', () => {
  expect(open.example.stdout).toMatch(/^What builds on Paxos\?/);
  expect(open.example.stdout.match(/^@\w+\{/gm)).toHaveLength(3);
});

it.each(questionNames)('%s has one answer', async (name) => {
  const { http, command, tool } = questions[name];
  const given = Object.entries(inputs[name]);
  const { ambiguous = [], ...answer } = JSON.parse(JSON.stringify(await open.stemma.query(name, inputs[name])));
  const args = given.flatMap(([key, value]) => (command.arguments.includes(key) ? [value] : [`--${key}`, `${value}`]));
  const { stdout, stderr } = await runCli([name, ...args, '--json'], { home });
  expect(JSON.parse(stdout)).toEqual(answer);
  expect(ambiguous.map(({ message }) => message)).toEqual(
    stderr.split('\n').filter((line) => line.includes('may also mean')),
  );
  const response = await fetch(new URL(`${http.split('?')[0]}?${new URLSearchParams(given)}`, open.url));
  expect(await response.json()).toEqual(answer);
  const named = Object.fromEntries(given.map(([key, value]) => [tool?.names?.[key] ?? key, value]));
  expect((await client.callTool({ name, arguments: named })).structuredContent.answer).toEqual(answer);
});

it('takes a topic for the same papers by name and in words, and accounts for those that a tree leaves out', async () => {
  const { question, answer } = await open.stemma.ask('what does consensus build on');
  const tree = await open.stemma.query('tree', { of: 'consensus', direction: 'ancestors' });
  const total = ({ truncated, papers }) => truncated?.total ?? papers.length;
  expect(tree.query.ids).toEqual(answer.query.ids);
  expect(total(tree) + tree.inPassing).toBe(total(answer));
  expect((await open.stemma.ask(question)).answer).toEqual(answer);
});

it('rejects invalid calls of the library with a code', async () => {
  const { stemma } = open;
  for (const call of [
    () => stemma.query('tree', { of: 'Raft', depth: 0 }),
    () => stemma.query('none', {}),
    () => stemma.ingest([]),
    () => stemma.export({}),
    () => stemma.ingest({ name: 'no-text.bib' }),
    () => stemma.ingest('@book{tufte, title = {Envisioning Information}, year = 1990}'),
    () => stemma.ingest('- Paxos Made Simple\n- Paxos Made Live'),
    () => stemma.search(' '),
    () => stemma.check('reading-list', { only: ['typos'] }),
  ]) {
    await expect(call()).rejects.toMatchObject({ name: 'StemmaError', code: 'bad-input' });
  }
});

it('says which meaning of a name it took, and answers for another one', async () => {
  const stemma = await openStemma({ home: join(folder, 'namesakes'), offline: true });
  onTestFinished(stemma.close);
  const text = `@article{a, title = {Orchid: Growing Plants Indoors}, author = {Ames, Ann}, year = 2001}
    @article{b, title = {Orchid: A Compiler for Arrays}, author = {Bell, Bo}, year = 2015}`;
  await stemma.ingest({ name: 'two.bib', text });
  const { ambiguous, root } = await stemma.query('similar', { of: 'Orchid' });
  expect(ambiguous).toMatchObject([{ name: 'Orchid', taken: { papers: [root.id] } }]);
  const other = await stemma.ask({ ask: 'similar', of: ambiguous[0].others[0] });
  expect([other.kind, root.year + other.answer.root.year]).toEqual(['similar', 2001 + 2015]);
  expect(await stemma.query('similar', { of: root.id })).not.toHaveProperty('ambiguous');
});

it('replaces a text by the next of its name, and checks it as text or by its id', async () => {
  const stages = [];
  const stemma = await openStemma({
    home: join(folder, 'texts'),
    offline: true,
    onProgress: ({ stage }) => stages.push(stage),
  });
  onTestFinished(stemma.close);
  const line = '- Lamport: Paxos Made Simple. 2001\n';
  await stemma.ingest({ name: 'mine.md', text: line });
  expect(stages).toContain('merge');
  await stemma.check({ name: 'mine.md', text: line + line });
  expect(await stemma.lists()).toMatchObject([{ entries: 1 }]);
  const checked = await stemma.check({ name: 'mine.md', text: line + line }, { only: ['repeated'], keep: true });
  expect(checked.findings).toMatchObject([{ kind: 'repeated', line: 2 }]);
  expect(await stemma.lists()).toMatchObject([{ id: checked.list.id, entries: 2 }]);
  expect((await stemma.check(checked.list.id, { only: ['repeated'] })).findings).toEqual(checked.findings);
  await expect(stemma.check('no-such-list')).rejects.toMatchObject({ code: 'not-found' });
});
