/**
 * Schemathesis reads the OpenAPI description of a running server and makes up requests for every route, valid and invalid:
 * no answer is a fault of the server, and each has the status, type and shape that the description promises.
 * It needs `pip install schemathesis`. `STEMMA_API_SECONDS=150` makes up 5,000 requests.
 */
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, it } from 'vitest';
import { startZotero } from '../standin/zotero.ts';
import { servedAt, startCli } from '../support/run-cli.ts';
import { seed } from '../support/seed.ts';

const seconds = Number(process.env.STEMMA_API_SECONDS ?? 30);
const checks = [
  'not_a_server_error',
  'status_code_conformance',
  'content_type_conformance',
  'response_schema_conformance',
  'negative_data_rejection',
  'unsupported_method',
  'allow_header_conformance',
];
const home = mkdtempSync(join(tmpdir(), 'stemma-requests-'));
const zotero = await startZotero();
const server = startCli(['start', '--port', '0'], {
  home,
  env: { ...zotero.env, STEMMA_RATE_LIMIT: '1000000', LOG_LEVEL: 'silent' },
});

afterAll(async () => {
  const ended = new Promise((resolve) => server.once('close', resolve));
  server.kill('SIGTERM');
  await Promise.all([ended, zotero.close()]);
  rmSync(home, { recursive: true, force: true });
});

it(
  'every made-up request gets an answer as it is described',
  async () => {
    const description = `${await servedAt(server)}api/openapi.json`;
    const { code, said } = await schemathesis('run', description, '--checks', checks.join(','));
    console.info(/\d+ generated.*/.exec(said)?.[0]);
    expect(said).toMatch(/\d{3,} generated/);
    expect(code, said).toBe(0);
  },
  (seconds + 300) * 1000,
);

function schemathesis(...args: readonly string[]): Promise<{ readonly code: number | null; readonly said: string }> {
  const config = fileURLToPath(new URL('schemathesis.toml', import.meta.url));
  const bounds = [
    '--phases',
    'coverage,fuzzing',
    '--max-time',
    String(seconds),
    '--seed',
    String(seed),
    '--no-shrink',
    '--request-timeout',
    '120',
  ];
  const tool = spawn(
    'schemathesis',
    ['--config-file', config, '--no-color', ...args, ...bounds, '--continue-on-failure'],
    {
      cwd: home,
    },
  );
  let said = '';
  for (const output of [tool.stdout, tool.stderr]) {
    // A request of megabytes is shown whole.
    output.setEncoding('utf8').on('data', (text: string) => (said += text.replace(/\S{500,}/g, '…')));
  }
  return new Promise((resolve, reject) => {
    tool.on('error', reject).on('close', (code) => resolve({ code, said }));
  });
}
