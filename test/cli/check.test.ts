import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { beforeAll, expect, it } from 'vitest';
import { NODE_OPTIONS, runCli } from '../support/run-cli.ts';
import { temporaryFolder, temporaryFolderForAll } from '../support/temporary-store.ts';

const line = '- [In Search of an Understandable Consensus Algorithm](https://raft.github.io/raft.pdf)';
let home: string;

beforeAll(async () => {
  home = await temporaryFolderForAll();
  await writeFile(join(home, 'list.md'), `# Mine\n\n## Papers\n\n${line}\n${line}\n`);
});

it('stemma check prints a patch or SARIF, and exits with 1 when something was found', async () => {
  const patch = await runCli(['check', 'list.md', '--offline', '--patch', '--keep'], { home });
  expect(patch.code).toBe(1);
  expect(patch.stdout).toBe(`--- a/list.md\n+++ b/list.md\n@@ -3,4 +3,3 @@\n ## Papers\n \n ${line}\n-${line}\n`);
  expect(patch.stderr).toContain('list.md:6: repeated: ');
  const sarif = await runCli(['check', 'list.md', '--offline', '--format', 'sarif'], { home });
  const { version, runs } = JSON.parse(sarif.stdout) as {
    version: string;
    runs: { tool: { driver: { rules: { id: string }[] } }; results: { ruleId: string; locations: object[] }[] }[];
  };
  expect(version).toBe('2.1.0');
  const [result] = runs[0]!.results;
  expect(runs[0]!.tool.driver.rules.map(({ id }) => id)).toContain(result!.ruleId);
  expect(result!.locations).toEqual([
    { physicalLocation: { artifactLocation: { uri: 'list.md' }, region: { startLine: 6 } } },
  ]);
});

it('stemma check --accept writes what is found beside the list, and does not report it again', async () => {
  const folder = await temporaryFolder();
  await writeFile(join(folder, 'list.md'), `# Mine\n\n## Papers\n\n${line}\n${line}\n`);
  const accepted = await runCli(['check', 'list.md', '--offline', '--accept'], { home: folder });
  expect([accepted.code, accepted.stdout]).toEqual([0, expect.stringContaining('1 finding accepted in')]);
  const decisions = JSON.parse(await readFile(join(folder, 'list.md.stemma.json'), 'utf8')) as { accepted: object };
  expect(Object.keys(decisions.accepted)).toEqual([expect.stringMatching(/^repeated In Search of/)]);
  const again = await runCli(['check', 'list.md', '--offline'], { home: folder });
  expect([again.code, again.stdout]).toEqual([
    0,
    '2 entries: 2 confirmed, 0 differing, 0 not found, 0 not checked.\nMine: nothing found.\n',
  ]);
  expect(again.stderr).toContain('1 finding left out, as accepted before.');
});

it('stemma check changes no export, and never says "nothing found" of what it could not check', async () => {
  const bib = `@inproceedings{pbft, title={Practical Byzantine Fault Tolerance}, author={Castro, M. and Liskov, B.},
    booktitle={OSDI}, year=1999, doi={10.1145/279227.279229}}\n`;
  await writeFile(join(home, 'wrong.bib'), bib);
  await writeFile(join(home, 'unknown.bib'), '@article{x, title={Zebra Crossings in Carthage}, author={Berg, A.}}\n');
  const exported = async () => (await runCli(['export', '--all'], { home })).stdout;
  const before = await exported();
  const wrong = await runCli(['check', 'wrong.bib', '--offline', '--only', 'other-paper'], { home });
  expect([wrong.code, wrong.stdout]).toEqual([1, expect.stringContaining('leads to "The Part-Time Parliament"')]);
  const unknown = await runCli(['check', 'unknown.bib', '--offline'], { home });
  expect([unknown.code, unknown.stdout]).toEqual([0, expect.stringMatching(/1 not checked.*no entry could be/s)]);
  expect(await exported()).toBe(before);
  expect(before).toContain('@inproceedings{ongaro2014search');
});

it('stemma mcp serves the same graph, and checks references, on standard input and output', async () => {
  const client = new Client({ name: 'test', version: '1' });
  const main = join(import.meta.dirname, '../../dist/cli/main.js');
  const env = { PATH: process.env.PATH ?? '', NODE_OPTIONS, STEMMA_HOME: home, STEMMA_OFFLINE: '1' };
  await client.connect(new StdioClientTransport({ command: process.execPath, args: [main, 'mcp'], env, cwd: home }));
  const { structuredContent } = await client.callTool({
    name: 'search',
    arguments: { query: 'understandable consensus' },
  });
  expect(structuredContent).toMatchObject({ status: 'answered', answer: { items: [{ shortName: 'Raft' }] } });
  const text = 'J. Smith and A. Jones. In search of an understandable consensus algorithm. In USENIX ATC, 2014.';
  expect((await client.callTool({ name: 'check', arguments: { text } })).structuredContent).toMatchObject({
    status: 'answered',
    answer: { findings: [{ kind: 'wrong-authors', line: 1 }], summary: { differing: 1 } },
  });
  await client.close();
});
