/**
 * Runs every command that the documentation shows, and compares what it prints. After a change of the answers,
 * `STEMMA_WRITE_DOCS=1 npx vitest run test/docs` writes the new ones into the pages: read them.
 */
import { execFile } from 'node:child_process';
import { chmod, cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { addDemo, NODE_OPTIONS } from '../support/run-cli.ts';
import { temporaryFolder } from '../support/temporary-store.ts';
import { consoleBlocks, firstLines, shown, toolCalls } from './console-blocks.ts';

const docs = fileURLToPath(new URL('../../docs', import.meta.url));
const main = fileURLToPath(new URL('../../dist/cli/main.js', import.meta.url));
const pages = (await readdir(docs)).filter((file) => file.endsWith('.md'));
const scratch = await mkdtemp(join(tmpdir(), 'stemma-docs-'));
const [home, demo] = [join(scratch, 'home'), join(scratch, 'demo')];

beforeAll(async () => {
  await mkdir(home);
  await addDemo(home);
  await cp(home, demo, { recursive: true });
}, 300_000);

afterAll(() => rm(scratch, { recursive: true }));

/** Always in the same folder: a snapshot is valid for one path only, and making another takes seconds. */
async function resetHome(): Promise<void> {
  await rm(home, { recursive: true });
  await cp(demo, home, { recursive: true });
}

for (const page of pages) {
  it(`${page} shows what its commands print`, { timeout: 300_000 }, async () => {
    const written = await readFile(join(docs, page), 'utf8');
    let run: Awaited<ReturnType<typeof terminal>> | undefined;
    let text = written;
    let moved = 0;
    for (const { start, end, commands, lines } of consoleBlocks(written)) {
      run ??= await terminal();
      let block = '';
      for (const command of commands) block += shown(command, await run(command), lines);
      text = text.slice(0, start + moved) + block + text.slice(end + moved);
      moved += block.length - (end - start);
    }
    if (process.env.STEMMA_WRITE_DOCS === '1') await writeFile(join(docs, page), text);
    else expect(written).toBe(text);
  });
}

it('assistant.md shows what the tools answer to the official client', { timeout: 300_000 }, async () => {
  const page = join(docs, 'assistant.md');
  const written = await readFile(page, 'utf8');
  await resetHome();
  const client = new Client({ name: 'test', version: '1' });
  const env = { PATH: process.env.PATH ?? '', NODE_OPTIONS, STEMMA_HOME: home };
  await client.connect(new StdioClientTransport({ command: process.execPath, args: [main, 'mcp'], env }));
  let text = written;
  const calls = toolCalls(written);
  expect(calls).toHaveLength(5);
  for (const { start, end, name, input, lines } of calls.reverse()) {
    const { content } = await client.callTool({ name, arguments: input });
    const answer = content.map((part) => (part.type === 'text' ? part.text : '')).join('\n');
    text = text.slice(0, start) + firstLines(answer, lines) + text.slice(end);
  }
  await client.close();
  if (process.env.STEMMA_WRITE_DOCS === '1') await writeFile(page, text);
  else expect(written).toBe(text);
});

/** A folder as a reader has it after the first steps; @returns what a command prints there, both streams together. */
async function terminal(): Promise<(command: string) => Promise<string>> {
  const folder = await temporaryFolder();
  await resetHome();
  await cp(join(docs, 'examples'), join(folder, 'docs', 'examples'), { recursive: true });
  await mkdir(join(folder, 'bin'));
  const program = join(folder, 'bin', 'stemma');
  await writeFile(program, `#!/bin/sh\nexec "${process.execPath}" "${main}" "$@"\n`);
  await chmod(program, 0o755);
  const env = {
    PATH: `${join(folder, 'bin')}:${process.env.PATH}`,
    NODE_OPTIONS,
    STEMMA_HOME: home,
    STEMMA_OFFLINE: '1',
  };
  return (command) =>
    new Promise((resolve) => {
      execFile('sh', ['-c', `(${command}) 2>&1`], { cwd: folder, env }, (_, output) =>
        // A terminal shows bars in place of these lines, and the pages neither.
        resolve(
          output
            .replace(/^[A-Z][a-z ]+: done\n/gm, '')
            .replaceAll(home, '~/.local/share/stemma')
            .replaceAll(folder, '.'),
        ),
      );
    });
}
