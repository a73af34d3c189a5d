/**
 * A server, posted lists, decisions and other commands, with SIGTERM and `kill -9` at random moments: whatever was answered
 * is there afterwards, and the file is whole. `STEMMA_KILL_ROUNDS` sets how often.
 */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { Connection } from '../../graph/sqlite/connection.ts';
import { chanceOf } from '../standin/seeded.ts';
import { runCli, servedAt, startCli } from '../support/run-cli.ts';
import { seed } from '../support/seed.ts';
import { temporaryFolder } from '../support/temporary-store.ts';

const rounds = Number(process.env.STEMMA_KILL_ROUNDS ?? 3);
const stepsInRound = 8;
const names = ['C++', 'C#', 'Papers of 2023', 'Papers of 2024'];

interface Decision {
  readonly list: string;
  readonly text: string;
  readonly status: string;
}

/** One home folder with its server, and what was answered there. */
class Round {
  readonly #home: string;
  readonly #seed: number;
  #drawn = 0;
  /** Entries that each list must have, by its title. Lists only grow, so that an edition without an answer may count or not. */
  readonly #lists = new Map<string, Set<string>>();
  readonly #decisions: Decision[] = [];
  readonly #touched = new Set<string>();
  readonly #others: Promise<unknown>[] = [];
  readonly log: string[] = [];
  #server: ChildProcess | undefined;
  #url = '';
  #count = 0;

  constructor(home: string, seed: number) {
    this.#home = home;
    this.#seed = seed;
  }

  async run(): Promise<void> {
    await this.#ingestFile();
    await this.#start();
    const steps = [this.#post, this.#post, this.#decide, this.#decide, this.#decide, this.#ingestBeside, this.#restart];
    for (let step = 0; step < stepsInRound; step++) {
      await this.#pick(steps).call(this);
      await wait(this.#random() * 1_500);
    }
    await this.#stop();
    await Promise.all(this.#others);
    expect(this.#integrity(), this.log.join('\n')).toEqual([['ok']]);
    await this.#start();
    await this.#idle();
    for (const [title, texts] of this.#lists) {
      const found = (await this.#entriesOf(title)).map(({ text }) => text);
      expect(found, `${title}\n${this.log.join('\n')}`).toEqual(expect.arrayContaining([...texts]));
    }
    for (const { list, text, status } of this.#decisions) {
      const entry = (await this.#entriesOf(list)).find((one) => one.text === text);
      const told = `${list}: ${text}\n${this.log.join('\n')}`;
      expect({ status: entry?.status, decidedBy: entry?.decidedBy }, told).toEqual({ status, decidedBy: 'person' });
    }
    await this.#stop('SIGTERM');
  }

  #random(): number {
    return chanceOf(this.#seed, this.#drawn++);
  }

  #pick<T>(items: readonly T[]): T {
    return items[Math.floor(this.#random() * items.length)]!;
  }

  async #start(): Promise<void> {
    this.#server = startCli(['serve', '--port', '0'], { home: this.#home });
    this.#url = await servedAt(this.#server);
  }

  async #stop(signal = this.#pick(['SIGTERM', 'SIGKILL'] as const)): Promise<void> {
    this.log.push(signal);
    const closed = once(this.#server!, 'close');
    this.#server!.kill(signal);
    await closed;
  }

  async #restart(): Promise<void> {
    await this.#stop();
    await this.#start();
  }

  /** The answer, or undefined when the server went before it came. */
  async #send(path: string, body: object): Promise<unknown> {
    const headers = { 'Content-Type': 'application/json' };
    const sent = fetch(this.#url + path, { method: 'POST', headers, body: JSON.stringify(body) });
    const answer = sent.then((response) => (response.ok ? response.json() : undefined)).catch(() => undefined);
    if (this.#random() < 0.25) {
      await wait(this.#random() * 60);
      await this.#restart();
    }
    return answer;
  }

  #edition(title: string): Set<string> {
    const known = this.#lists.get(title) ?? new Set();
    return new Set([...known, `A title that nobody knows, number ${++this.#count}`, 'Paxos Made Simple']);
  }

  async #post(): Promise<void> {
    const name = this.#pick(names);
    const texts = this.#edition(name);
    const answer = await this.#send('api/lists', { name, text: [...texts].map((text) => `- ${text}\n`).join('') });
    this.log.push(`post ${name}, ${texts.size} entries: ${answer === undefined ? 'no answer' : 'answered'}`);
    if (answer !== undefined) this.#lists.set(name, texts);
  }

  async #decide(): Promise<void> {
    const lists = (await (await fetch(`${this.#url}api/lists`)).json()).items as { id: string; title: string }[];
    const { id, title } = this.#pick(lists);
    const open = (await this.#entriesOf(title)).filter(({ text }) => !this.#touched.has(`${title}\n${text}`));
    if (open.length === 0) return;
    const { key, text } = this.#pick(open);
    this.#touched.add(`${title}\n${text}`);
    // The second one names a work that may not be there yet, and then takes a merge.
    const [said, status] = this.#pick([
      [{ notAPaper: true }, 'not-a-paper'],
      [{ papers: [`10.1000/${++this.#count}`] }, 'matched'],
    ] as const);
    const answer = await this.#send(`api/lists/${id}/decisions`, { key, ...said });
    this.log.push(`decide ${title}, "${text}": ${answer === undefined ? 'no answer' : status}`);
    if (answer !== undefined) this.#decisions.push({ list: title, text, status });
  }

  async #ingestFile(): Promise<void> {
    const texts = this.#edition('beside');
    await writeFile(join(this.#home, 'beside.txt'), [...texts].map((text) => `${text}\n`).join(''));
    const { code, stderr } = await runCli(['ingest', 'beside.txt'], { home: this.#home });
    expect(code, `${stderr}\n${this.log.join('\n')}`).toBe(0);
    this.#lists.set('beside', texts);
  }

  /** Another process that ingests, to its end or not. */
  async #ingestBeside(): Promise<void> {
    this.log.push('ingest beside');
    if (this.#random() < 0.5) {
      await this.#ingestFile();
      return;
    }
    const child = startCli(['ingest', 'beside.txt'], { home: this.#home });
    this.#others.push(once(child, 'close'));
    setTimeout(() => child.kill('SIGKILL'), this.#random() * 6_000);
  }

  async #entriesOf(title: string): Promise<{ key: string; text: string; status: string; decidedBy: string }[]> {
    const { items } = await (await fetch(`${this.#url}api/lists`)).json();
    const id = items.find((list: { title: string }) => list.title === title)?.id;
    return id === undefined ? [] : (await (await fetch(`${this.#url}api/lists/${id}`)).json()).items;
  }

  /** Until all that the server was asked for is done. */
  async #idle(): Promise<void> {
    for (;;) {
      const { running } = await (await fetch(`${this.#url}api/jobs`)).json();
      const failed = running.filter(({ status }: { status: string }) => status === 'failed');
      expect(failed, this.log.join('\n')).toEqual([]);
      if (running.every(({ status }: { status: string }) => status === 'done')) return;
      await wait(200);
    }
  }

  #integrity(): unknown {
    const connection = new Connection(join(this.#home, 'stemma.db'));
    try {
      return connection.all('PRAGMA integrity_check');
    } finally {
      connection.close();
    }
  }

  end(): void {
    this.#server?.kill('SIGKILL');
  }
}

describe('a server that is stopped and killed among others', () => {
  it(`loses nothing that was answered, and leaves the file whole (${rounds} random rounds, seed ${seed})`, {
    timeout: 120_000 + rounds * 300_000,
  }, async () => {
    for (let round = 0; round < rounds; round++) {
      const current = new Round(await temporaryFolder(), seed + round);
      try {
        await current.run();
      } finally {
        current.end();
      }
    }
  });
});
