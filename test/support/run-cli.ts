/** Runs the compiled `stemma` command in a process of its own, with a home folder of its own. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

const main = fileURLToPath(new URL('../../dist/cli/main.js', import.meta.url));
/** Inherited by the processes that a command starts. */
export const NODE_OPTIONS = `--import=${new URL('./loopback-only.mjs', import.meta.url)}`;

export interface CliResult {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface CliOptions {
  readonly home: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly input?: string | Uint8Array;
  readonly cwd?: string;
}

export function startCli(args: readonly string[], { home, env = {}, cwd }: CliOptions): ChildProcess {
  const { PATH = '', HOME = '' } = process.env;
  return spawn(process.execPath, [main, ...args], {
    cwd: cwd ?? home,
    env: { PATH, HOME, NODE_OPTIONS, STEMMA_HOME: home, STEMMA_OFFLINE: '1', ...env },
    stdio: ['pipe', 'pipe', 'pipe'],
  });
}

export function runCli(args: readonly string[], options: CliOptions): Promise<CliResult> {
  const child = startCli(args, options);
  const output = { stdout: '', stderr: '' };
  child.stdout!.setEncoding('utf8').on('data', (text: string) => (output.stdout += text));
  child.stderr!.setEncoding('utf8').on('data', (text: string) => (output.stderr += text));
  // A program that ends before it has read its input closes the pipe; that is its right.
  child.stdin!.on('error', () => undefined).end(options.input ?? '');
  return new Promise((resolve, reject) => {
    child.on('error', reject).on('close', (code, signal) => resolve({ code, signal, ...output }));
  });
}

/** Waits for the address that `start` and `serve` print. */
export function servedAt(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let text = '';
    child.stdout!.setEncoding('utf8').on('data', (chunk: string) => {
      text += chunk;
      const address = /http:\/\/\S+\//.exec(text);
      if (address !== null) resolve(address[0]);
    });
    child.on('close', (code) => reject(new Error(`ended with ${code} before it served: ${text}`)));
  });
}

/** Fills an empty home as a first start does: with the demo that `npm run build` prepared, or else by ingesting it. */
export async function addDemo(home: string): Promise<void> {
  const server = startCli(['start', '--port', '0'], { home });
  server.stderr!.resume();
  await servedAt(server);
  server.kill('SIGTERM');
  const [code, signal] = await once(server, 'close');
  if (code !== 0) throw new Error(`The first start ended with ${code ?? signal}.`);
}
