/** The bundled field on a server of its own, and what is asked of it. */
import { type ChildProcess, spawn } from 'node:child_process';
import { Agent, request } from 'node:http';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

export interface Served {
  ask(address: string, body?: object): Promise<{ readonly status: number; readonly ms: number; readonly text: string }>;
  json<T>(address: string, body?: object): Promise<T>;
  /** What the server's process has taken so far. */
  process(): Promise<{ readonly cpuMs: number; readonly rss: number }>;
  /** Ingests a list of made-up titles, and waits for it. */
  ingest(number: number, isOver: () => boolean): Promise<void>;
  stop(): Promise<void>;
}

/** @param command `serve` takes the graph that is there, without the bundled field */
export async function serveField(home: string, command: 'start' | 'serve' = 'start'): Promise<Served> {
  const child = spawn(process.execPath, [resolve('dist/cli/main.js'), command, '--port', '0'], {
    env: { ...process.env, STEMMA_HOME: home, STEMMA_OFFLINE: '1', STEMMA_RATE_LIMIT: '1000000', LOG_LEVEL: 'info' },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  child.stderr.resume();
  const url = await addressOf(child);
  const agent = new Agent({ keepAlive: true });
  const ask: Served['ask'] = (address, body) =>
    new Promise((settle) => {
      const begin = performance.now();
      const headers = { 'Accept-Encoding': 'gzip', 'Content-Type': 'application/json' };
      const asked = request(new URL(address, url), {
        agent,
        headers: body === undefined ? {} : headers,
        method: body === undefined ? 'GET' : 'POST',
      });
      asked.on('response', (response) => {
        const parts: Buffer[] = [];
        response.on('data', (part: Buffer) => parts.push(part));
        const end = () =>
          settle({
            status: response.statusCode ?? 0,
            ms: performance.now() - begin,
            text: Buffer.concat(parts).toString(),
          });
        response.on('end', end).on('error', end);
      });
      asked.on('error', () => settle({ status: 0, ms: performance.now() - begin, text: '' }));
      asked.end(body === undefined ? undefined : JSON.stringify(body));
    });
  const json = async <T>(address: string, body?: object) => JSON.parse((await ask(address, body)).text) as T;
  return {
    ask,
    json,
    process: async () => {
      const { text } = await ask('/metrics');
      const value = (name: string) => Number(new RegExp(`^${name} (\\S+)$`, 'm').exec(text)?.[1]);
      return { cpuMs: value('process_cpu_seconds_total') * 1000, rss: value('process_resident_memory_bytes') };
    },
    ingest: async (number, isOver) => {
      const lines = Array.from(
        { length: 50 },
        (_, at) => `- Notes on quorums, volume ${number}, part ${at}. A. Writer, 2001`,
      );
      const { id } = await json<{ id: string }>('/api/lists', {
        name: `list ${number}.md`,
        text: `# List\n\n${lines.join('\n')}`,
      });
      while (!isOver()) {
        const { status } = await json<{ status: string }>(`/api/jobs/${id}`);
        if (status !== 'waiting' && status !== 'running') return;
        await sleep(500);
      }
    },
    stop: async () => {
      agent.destroy();
      const ended = new Promise((done) => child.once('close', done));
      child.kill('SIGTERM');
      await ended;
    },
  };
}

function addressOf(child: ChildProcess): Promise<string> {
  return new Promise((settle, reject) => {
    let said = '';
    child.stdout!.on('data', (text) => {
      said += text;
      const url = /at (http:\S+)/.exec(said)?.[1];
      if (url !== undefined) settle(url);
    });
    child.once('close', (code) => reject(new Error(`The server ended with ${code} before it served.`)));
  });
}
