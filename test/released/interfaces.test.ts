/** Programs that were written for a release keep working. */
import { Client, InMemoryTransport } from '@modelcontextprotocol/client';
import request from 'supertest';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readConfig } from '../../app/config.ts';
import { addGrowthTools } from '../../cli/mcp/growth-tools.ts';
import { createMcpServer } from '../../cli/mcp/mcp-server.ts';
import { createProgram } from '../../cli/program/program.ts';
import { testServer } from '../api/test-server.ts';
import { fixture, homeWith, releases } from './releases.ts';
import { apiFacts, breaks, helpFacts, missing, shapeOf, toolFacts } from './shapes.mjs';

/** Where two releases contradict each other, the later one holds. `docs/upgrading.md` tells users of these. */
const superseded = {
  '88d1ac1': [
    'GET /api/papers/{id}/prerequisites .limit default 20',
    // The same stream, whose events are described now.
    'GET /api/jobs/{job}/events 200 text/event-stream : string',
    // Left out only by a server without a library.
    'GET /api/lists/{list}/review 200 application/json .items[].entry.evidence required',
    'POST /api/lists/{list}/decisions 200 application/json .changed[].entry.evidence required',
    'GET /api/lists/{list} 200 application/json .items[].evidence required',
    'GET /api/papers/{id} 200 application/json .versions required',
  ],
};

function flagsOf(command, name = 'stemma') {
  for (const option of command.options) option.hideHelp(false);
  const inner = command.commands.flatMap((one) =>
    [one.name(), ...one.aliases()].flatMap((word) => flagsOf(one, `${name} ${word}`)),
  );
  return [...helpFacts(name, command.helpInformation()), ...inner];
}

describe.each(releases)('of release %s', (release) => {
  const { flags, settings, tools, script } = fixture(release, 'cli');

  it('every route, parameter and answer field is still there', async () => {
    const { body } = await request((await testServer()).app).get('/api/openapi.json');
    expect(breaks(apiFacts(fixture(release, 'openapi')), apiFacts(body))).toEqual(superseded[release] ?? []);
  });

  it('every command, flag and setting is still there', () => {
    expect(missing(flags, flagsOf(createProgram('0')))).toEqual([]);
    expect(readConfig(Object.fromEntries(settings.map((name) => [name, '']))).unknown).toEqual([]);
  });

  if (tools.length > 0) {
    it('every MCP tool is still there', async () => {
      const [near, far] = InMemoryTransport.createLinkedPair();
      const { engine } = await testServer();
      const server = createMcpServer(engine, '0');
      // The tools are only listed, so they need no settings and no stores.
      addGrowthTools(server, engine, {}, {});
      await server.connect(far);
      const client = new Client({ name: 'test', version: '1' });
      await client.connect(near);
      onTestFinished(() => client.close());
      expect(breaks(toolFacts(tools), toolFacts((await client.listTools()).tools))).toEqual([]);
    });
  }

  it('a script gets the same exit codes and JSON fields', { timeout: 180_000 }, async () => {
    const { stemma } = await homeWith(fixture(release, 'sqlite').files);
    const faults = [];
    for (const { line, status, shape } of script) {
      const result = await stemma(line).catch((error) => ({ status: error.message }));
      const gone = result.status === status ? missing(shape, shapeOf(result.stdout)) : [`ended with ${result.status}`];
      faults.push(...gone.map((fact) => `${line}: ${fact}`));
    }
    expect(faults).toEqual([]);
  });
});

it('reports a removed field, a tighter bound, a changed default and a new required input, but no addition', () => {
  const facts = (inputSchema, properties) => toolFacts([{ name: 't', inputSchema, outputSchema: { properties } }]);
  const before = facts({ properties: { depth: { maximum: 9, default: 2 } } }, { a: { type: 'string' } });
  const wider = facts({ properties: { depth: { maximum: 10, default: 2 }, b: {} } }, { a: { type: 'string' }, b: {} });
  const narrower = facts({ properties: { depth: { maximum: 8, default: 3 } }, required: ['depth'] }, {});
  expect(breaks(before, wider)).toEqual([]);
  expect(breaks(before, narrower)).toEqual([
    't.depth default 2',
    't result.a',
    'now: t.depth required',
    'now: t.depth maximum 8',
  ]);
});
