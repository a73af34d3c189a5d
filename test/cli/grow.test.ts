import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { expect, it, onTestFinished } from 'vitest';
import { buildCorpus } from '../standin/corpus/corpus.ts';
import { fieldCorpus } from '../standin/corpus/field.ts';
import { transport } from '../standin/corpus/made-up-topic.ts';
import { madeUpCiters, madeUpWork } from '../standin/corpus/made-up-works.ts';
import { startStandin } from '../standin/start-standin.ts';
import { NODE_OPTIONS, runCli } from '../support/run-cli.ts';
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
