import { Client, InMemoryTransport } from '@modelcontextprotocol/client';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createMcpServer } from '../../../../cli/mcp/mcp-server.ts';
import type { Outcome } from '../../../../cli/mcp/outcome.ts';
import { type Engine, openEngine } from '../../../../graph/index.ts';
import { bundledField } from '../../../support/bundled-field.ts';

/** The official client: it checks each result against the schema that the tool states. */
describe('stemma mcp', () => {
  let engine: Engine;
  let client: Client;
  beforeAll(async () => {
    engine = openEngine({ store: await bundledField() });
    const [near, far] = InMemoryTransport.createLinkedPair();
    await createMcpServer(engine, '1.2.3').connect(far);
    client = new Client({ name: 'test', version: '1' });
    await client.connect(near);
  });
  afterAll(async () => {
    await client.close();
    await engine.close();
  });

  async function call(name: string, input: Record<string, unknown>) {
    const { structuredContent, content, isError } = await client.callTool({ name, arguments: input });
    const [first] = content;
    expect(isError ?? false).toBe(false);
    return { ...(structuredContent as unknown as Outcome), text: first?.type === 'text' ? first.text : '' };
  }

  it('has a tool for each question, each with the schema of its answer', async () => {
    const { tools } = await client.listTools();
    expect(tools.map(({ name }) => name).sort()).toEqual([
      'ask',
      'authors',
      'compare',
      'compare-lists',
      'export',
      'lineage',
      'main-path',
      'most-cited',
      'path',
      'plan',
      'prerequisites',
      'search',
      'similar',
      'story',
      'systems',
      'topics',
      'tree',
    ]);
    for (const { outputSchema } of tools) expect(outputSchema?.properties).toHaveProperty('status');
  });

  it.each<readonly [string, Record<string, unknown>, RegExp]>([
    ['search', { query: 'paxos' }, /The Part-Time Parliament/],
    ['lineage', { of: 'Paxos', from: 2010 }, /Zab: .*\n +cites Paxos/],
    ['prerequisites', { of: 'Raft' }, /Parliament|Paxos/],
    ['plan', { of: 'Raft', weeks: 4, hours: 5 }, /Week 1/i],
    ['plan', { of: 'consensus' }, /Paxos Made Simple/],
    ['path', { older: 'Paxos', newer: 'Raft' }, /→/],
    ['compare', { first: 'Paxos', second: 'Raft' }, /Both rest on/],
    ['ask', { question: 'papers like Raft' }, /Which papers are like Raft\?/],
    ['export', { papers: ['Raft'] }, /@\w+\{ongaro2014/],
  ])('answers %s with words and with data', async (name, input, words) => {
    const { status, answer, text } = await call(name, input);
    expect(status).toBe('answered');
    expect(answer).toBeTypeOf('object');
    expect(text).toMatch(words);
  });

  it('tells what is not in the graph from what the graph cannot tell', async () => {
    expect(await call('search', { query: 'zebra crossings' })).toMatchObject({ status: 'none-in-this-graph' });
    expect(await call('lineage', { of: 'Paxos', from: 2090 })).toMatchObject({ status: 'none-in-this-graph' });
    const unheard = await call('prerequisites', { of: 'zebra crossings in Carthage' });
    expect(unheard).toMatchObject({ status: 'not-known' });
    expect(unheard.text).toContain('zebra crossings in Carthage');
    expect(await call('ask', { question: 'is raft fast' })).toMatchObject({ status: 'not-known' });
  });
});
