import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { parse } from 'yaml';
import { sourceNames } from '../../../ingest/sources/source-names.ts';
import { NODE_OPTIONS } from '../../support/run-cli.ts';
import { temporaryFolder } from '../../support/temporary-store.ts';
import { nastyServer } from '../ingest/sources/http/nasty-server.ts';

const script = fileURLToPath(new URL('../../../.github/actions/check-list/check-list.mjs', import.meta.url));

/** Says what it was called with, as `stemma check` says what it found. */
const command = `import { readFileSync } from 'node:fs';
const [, , ...args] = process.argv;
const since = args.indexOf('--since');
const former = since < 0 ? 'nothing' : readFileSync(args[since + 1], 'utf8');
console.log(\`### README.md: \${process.env.FOUND}\\n\\n\${args.filter((arg, at) => at !== since + 1 || since < 0).join(' ')} against \${former}\`);
process.exitCode = process.env.FOUND.includes('partly') ? 3 : process.env.FOUND.startsWith('nothing') ? 0 : 1;`;

let server: Server;
let comments: { id: number; body: string }[];
let home: string;

beforeEach(async () => {
  home = await temporaryFolder();
  comments = [{ id: 1, body: 'Nice list!' }];
  server = createServer((request, response) => {
    let sent = '';
    request.on('data', (part) => {
      sent += part;
    });
    request.on('end', () => {
      const { method, url = '' } = request;
      const body = sent === '' ? '' : (JSON.parse(sent) as { body: string }).body;
      if (method === 'POST') comments.push({ id: comments.length + 1, body });
      if (method === 'PATCH') comments.find(({ id }) => url.endsWith(`/${id}`))!.body = body;
      response.end(url.includes('/contents/README.md?ref=abc') ? 'the former list' : JSON.stringify(comments));
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  writeFileSync(join(home, 'stemma.mjs'), command);
  writeFileSync(join(home, 'event.json'), JSON.stringify({ pull_request: { number: 7, base: { sha: 'abc' } } }));
});
afterEach(() => server.close());

function run(found: string, fail = 'false', more = {}): Promise<number | null> {
  const env = {
    NODE_OPTIONS,
    PATH: process.env.PATH,
    FOUND: found,
    FAIL: fail,
    ONLY: 'retracted dead-link',
    STEMMA: join(home, 'stemma.mjs'),
    GITHUB_API_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    GITHUB_REPOSITORY: 'somebody/list',
    GITHUB_EVENT_PATH: join(home, 'event.json'),
    GITHUB_OUTPUT: join(home, 'output'),
    ...more,
  };
  const child = spawn(process.execPath, [script], { cwd: home, env, stdio: 'ignore' });
  return new Promise((resolve) => child.once('exit', resolve));
}

it('comments once on a pull request with what it changes, and brings the comment up to date', async () => {
  expect(await run('nothing new found')).toBe(0);
  expect(comments).toHaveLength(1);
  expect(await run('2 new findings', 'true')).toBe(1);
  expect(comments[1]?.body).toBe(
    '<!-- stemma check README.md -->\n### README.md: 2 new findings\n\ncheck README.md --since --only retracted dead-link --format md against the former list\n',
  );
  expect(await run('nothing new found, 2 mended')).toBe(0);
  expect(comments).toHaveLength(2);
  expect(comments[1]?.body).toContain('2 mended');
  expect(readFileSync(join(home, 'output'), 'utf8')).toBe(
    [0, 2, 0].map((count) => `findings=${count}\ncomplete=true\n`).join(''),
  );
});

it('passes when only some hosts did not answer, and says that the check is incomplete', async () => {
  expect(await run('nothing new found (partly checked)', 'true')).toBe(0);
  expect(readFileSync(join(home, 'output'), 'utf8')).toContain('complete=false');
});

it('fails when no host answered the real command', async () => {
  const closed = await nastyServer();
  await closed.close();
  writeFileSync(join(home, 'README.md'), '# Papers\n\n- [Replicated logs](https://doi.org/10.1234/1)\n');
  const env = {
    ...Object.fromEntries(sourceNames.map((name) => [`STEMMA_${name.toUpperCase()}_URL`, closed.url])),
    STEMMA: fileURLToPath(new URL('../../../dist/cli/main.js', import.meta.url)),
    STEMMA_HOME: home,
    STEMMA_OPENALEX_KEY: '',
    GITHUB_EVENT_PATH: '',
    GITHUB_STEP_SUMMARY: join(home, 'summary'),
  };
  expect(await run('', 'true', env)).toBe(1);
  expect(readFileSync(join(home, 'summary'), 'utf8')).toMatch(/^### README.md: not checked \(no host answered\)/);
});

it('has an input for everything that the step reads', () => {
  const action = parse(readFileSync(join(script, '../action.yml'), 'utf8')) as {
    inputs: object;
    runs: { steps: { id?: string; env?: Record<string, string> }[] };
  };
  const env = action.runs.steps.find(({ id }) => id === 'check')!.env!;
  const used = Object.values(env).flatMap((value) => /inputs\.([\w-]+)/.exec(value)?.[1] ?? []);
  expect(used.sort()).toEqual(Object.keys(action.inputs).sort());
});
