import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { expect, it, onTestFinished } from 'vitest';
import { buildCorpus } from '../standin/corpus/corpus.ts';
import { fieldCorpus } from '../standin/corpus/field.ts';
import { transport } from '../standin/corpus/made-up-topic.ts';
import { madeUpCiters, madeUpWork } from '../standin/corpus/made-up-works.ts';
import { startStandin } from '../standin/start-standin.ts';
import { NODE_OPTIONS, runCli, servedAt, startCli } from '../support/run-cli.ts';
import { temporaryFolder } from '../support/temporary-store.ts';

const title = 'Editing genomes with CRISPR/Cas systems';

async function assistant(env) {
  const client = new Client({ name: 'test', version: '1' });
  await client.connect(new StdioClientTransport({ command: process.execPath, args: ['dist/cli/main.js', 'mcp'], env }));
  onTestFinished(() => client.close());
  return async (name, input) => (await client.callTool({ name, arguments: input })).structuredContent;
}

it('an assistant fetches a topic into an empty home, and plans it', async () => {
  const mock = await startStandin({ corpus: buildCorpus(transport), holes: false, crowding: 0 });
  onTestFinished(mock.close);
  const call = await assistant({
    ...mock.env,
    STEMMA_OFFLINE: '0',
    STEMMA_HOME: await temporaryFolder(),
    NODE_OPTIONS,
  });
  expect(JSON.stringify(await call('plan', { of: 'optimal transport' }))).toContain('fetch_topic');
  expect(mock.log).toEqual([]);
  expect(await call('fetch_topic', { topic: 'optimal transport' })).toMatchObject({ status: 'answered' });
  expect(JSON.stringify(await call('plan', { of: 'optimal transport' }))).toContain(transport[0].title);
});

it('a title starts a graph, which an assistant and the command line then grow', async () => {
  const corpus = fieldCorpus([madeUpWork(2, 2012, [], { display_name: title }), ...madeUpCiters(2, 9)]);
  const [home, mock] = [await temporaryFolder(), await startStandin({ corpus, holes: false, crowding: 0 })];
  onTestFinished(mock.close);
  const env = { ...mock.env, STEMMA_OFFLINE: '0', STEMMA_HOME: home, NODE_OPTIONS };
  const stemma = (...args) => runCli([...args, '--sources', 'openalex'], { home, env });
  expect((await stemma('ingest', title, '--citations', '0')).stdout).toContain('The graph now has 1 paper ');
  expect((await stemma('ingest', 'my reading list.md')).stderr).toContain('There is no file my reading list.md');

  const call = await assistant(env);
  expect(await call('tree', { of: title })).toMatchObject({
    status: 'not-known',
    why: '0 of 9 citing papers are here. `expand` fetches more.',
  });
  expect((await call('expand', { paper: title, citations: 3 })).status).toBe('answered');
  expect((await call('tree', { of: title })).why).toContain('3 of 9 citing papers are here.');

  const expanded = await stemma('expand', '10.9999/2');
  expect(expanded).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('Added 6 citing papers. 9 citing papers are here; the sources count no more.'),
  });
});

it("fetches just an answer's missing titles: by its command, as an assistant and over HTTP", async () => {
  const names = ['Holm', 'Vik', 'Lund', 'Berg'];
  const works = names.map((name, at) =>
    madeUpWork(at + 1, 1990, [], { authorships: [{ author: { display_name: `Mia ${name}` } }] }),
  );
  const [home, mock] = [await temporaryFolder(), await startStandin({ corpus: fieldCorpus(works), holes: false })];
  onTestFinished(mock.close);
  const cited = names.map((name, at) => `${name} M, 1990, OIKOS, V${at + 1}, P1, DOI 10.9999/${at + 1}`);
  const record = (name, lines) => `PT J\nTI ${name}\nPY 2020\nCR ${lines.join('\n   ')}\nER\n`;
  await writeFile(join(home, 'wos.txt'), record('Counting eels', cited.slice(0, 2)) + record('Crabs', cited.slice(2)));
  await runCli(['ingest', 'wos.txt'], { home });
  const env = { ...mock.env, STEMMA_OFFLINE: '0', STEMMA_HOME: home, NODE_OPTIONS };

  const { stderr } = await runCli(['plan', 'Counting eels'], { home });
  const command = /stemma (fetch-titles .*)/
    .exec(stderr)[1]
    .match(/"[^"]+"|\S+/g)
    .map((word) => word.replaceAll('"', ''));
  expect((await runCli(command, { home, env })).stdout).toContain('Found the records of 2 of 2');
  expect(await runCli(['plan', 'Counting eels'], { home })).toMatchObject({
    stderr: '',
    stdout: expect.stringContaining(works[0].display_name),
  });

  const call = await assistant(env);
  expect((await call('fetch_titles', { papers: ['Lund 1990'] })).answer.titles).toEqual({ asked: 1, found: 1 });

  const server = startCli(['serve', '--port', '0'], { home, env });
  onTestFinished(() => new Promise((resolve) => server.once('close', resolve).kill()));
  const url = await servedAt(server);
  const body = JSON.stringify({ ids: ['10.9999/3', '10.9999/4'] });
  const posted = await fetch(`${url}api/fetch-titles`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body,
  });
  const events = await (await fetch(`${url}api/jobs/${(await posted.json()).id}/events`)).text();
  expect(events).toContain('"titles":{"asked":1,"found":1}');
});
