/** Runs each ingest of the server in a process of its own, so that the server keeps answering and survives a crash. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Config } from '../../app/config.ts';
import { StemmaError } from '../../graph/index.ts';
import type { IngestEvent } from '../../ingest/index.ts';
import type { IngestTask, RunTask } from '../../server/index.ts';
import { exitCodes } from './exit-codes.ts';

/** A process that has not stopped after this time is killed. */
const patienceMs = 20_000;

/** In megabytes: an ingest into a graph of a million papers takes a third of this. */
const mostMemory = 2000;

/** @param main the program's own file */
export function runInProcess(config: Config, main: string): RunTask {
  const { root, workspace, store } = config;
  const env = { STEMMA_HOME: root.home, STEMMA_STORE: root.store ?? root.library, STEMMA_WORKSPACE: workspace ?? '' };
  const ownStore = store === null || config.home === root.home ? [] : ['--store', store];
  return (task, { onEvent, signal }) =>
    new Promise((resolve, reject) => {
      const child = spawn(
        process.execPath,
        [`--max-old-space-size=${mostMemory}`, main, ...argumentsOf(task).toSpliced(1, 0, ...ownStore)],
        {
          env: { ...process.env, ...env },
          stdio: ['ignore', 'pipe', 'pipe'],
        },
      );
      const stop = () => {
        child.kill('SIGTERM');
        setTimeout(() => child.kill('SIGKILL'), patienceMs).unref();
      };
      signal.addEventListener('abort', stop, { once: true });
      let report: unknown = null;
      const said: string[] = [];
      createInterface({ input: child.stdout }).on('line', (line) => {
        report = parsed(line) ?? report;
      });
      createInterface({ input: child.stderr }).on('line', (line) => {
        const event = parsed(line);
        if (isEvent(event)) onEvent(event);
        else if (line.trim() !== '') said.push(line.trim().replace(/^stemma: /, ''));
      });
      child.once('error', reject);
      child.once('close', (code, killedBy) => {
        signal.removeEventListener('abort', stop);
        if (killedBy !== null && !signal.aborted) {
          const message = `The ingest was ended (${killedBy}): it may take ${mostMemory} MB of memory.`;
          reject(new StemmaError('too-large', message, { hint: 'Split the list into several files.' }));
          return;
        }
        for (const message of said) onEvent({ type: 'note', level: 'warning', message });
        if (code === exitCodes.done || code === exitCodes.partsMissing) resolve(report);
        else reject(new StemmaError('internal', asSentences(said) || `The ingest ended with ${code}.`));
      });
      if (signal.aborted) stop();
    });
}

function argumentsOf(task: IngestTask): string[] {
  if (task.kind === 'decisions') return ['review', task.list, '--apply', '--json'];
  if (task.kind === 'remove') return ['lists', 'remove', ...(task.prune ? ['--prune'] : []), '--', task.list];
  if (task.kind === 'pdf') return ['expand', '--json', '--pdfs', '--', task.paper];
  if (task.kind === 'titles') return ['fetch-titles', '--json', ...task.papers.map((id) => `--ids=${id}`)];
  if (task.kind === 'update') return ['update', '--json', ...(task.zotero ? [] : ['--no-zotero'])];
  if (task.kind === 'demo') return ['demo', task.action, '--json'];
  if (task.kind === 'expand') {
    const references = task.references ? ['--references'] : [];
    return ['expand', '--json', '--citations', String(task.citations), ...references, '--', task.paper];
  }
  return ['ingest', '--posted', task.path, '--json'];
}

function asSentences(lines: readonly string[]): string {
  return lines.map((line) => (/[.!?]$/.test(line) ? line : `${line}.`)).join(' ');
}

function parsed(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

function isEvent(value: unknown): value is IngestEvent {
  return typeof value === 'object' && value !== null && 'type' in value && typeof value.type === 'string';
}
